package node_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/testdata/nodetest"
	"github.com/lifegraph-os/lgos-sim/node/testdata/poll"
)

// TestTablesFromOutside checks the access that tests of other packages have to the node's requests and kinds.
func TestTablesFromOutside(t *testing.T) {
	extended, plain := node.New(node.Config{}), node.New(node.Config{})
	if err := nodetest.Install(extended, poll.Module()); err != nil {
		t.Fatal(err)
	}
	shipped := nodetest.Requests(plain)
	for _, name := range []string{"sign_in", "send_message", "graph_set", "view_across", "consent"} {
		if !slices.Contains(shipped, name) {
			t.Errorf("the router lacks %s", name)
		}
	}
	want := slices.Sorted(slices.Values(append([]string{"cast_vote", "view_poll"}, shipped...)))
	if got := nodetest.Requests(extended); !slices.Equal(got, want) {
		t.Errorf("with the poll, the requests are %v, want %v", got, want)
	}
	if err := nodetest.Install(extended, poll.Module()); err == nil {
		t.Error("the poll was installed twice")
	}
	if !slices.Contains(nodetest.Kinds(), op.SendMessage) {
		t.Errorf("the kinds %v lack %s", nodetest.Kinds(), op.SendMessage)
	}
}
