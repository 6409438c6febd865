//go:build !wasm

package live

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

type chatView struct {
	Messages []struct {
		Text string `cbor:"text"`
	} `cbor:"messages"`
}

func TestNodesConvergeThroughBeacon(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	nodes := []*native.Node{user("ann").join(t, s.URL, s.AdminToken), user("bob").join(t, s.URL, s.MemberToken)}
	channel := createChannel(t, nodes[0])
	awaitSameState(t, nodes...)

	// The messages exceed a connection's credit several times, so the late node's catch-up depends on Drained.
	const count = 100
	var writes []*native.Write
	for i := range count {
		text := fmt.Sprint(i, strings.Repeat(".", 3000))
		w, err := nodes[i%2].Write(contextOf(t), "send_message", native.Fields{"channel": channel, "text": text})
		check(t, err)
		writes = append(writes, w)
	}
	for _, w := range writes {
		check(t, w.Durable(contextOf(t)))
	}
	complete := errors.New("complete")
	err := nodes[1].Subscribe(contextOf(t), "view_chat", native.Fields{"channel": channel}, func(body []byte) error {
		var v chatView
		if err := cbor.Unmarshal(body, &v); err != nil || len(v.Messages) < count {
			return err
		}
		return complete
	})
	if err != complete {
		t.Fatalf("the subscription ended with %v", err)
	}
	awaitSameState(t, append(nodes, s.node)...)
	for _, n := range nodes {
		check(t, n.Close())
	}

	late := user("cy").join(t, s.URL, s.MemberToken)
	awaitSameState(t, late, s.node)
	var v chatView
	check(t, late.Read(contextOf(t), "view_chat", native.Fields{"channel": channel}, &v))
	if len(v.Messages) != count {
		t.Errorf("the beacon gave a late node %d messages, want %d", len(v.Messages), count)
	}
}
