package gossip

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func TestHoldsFollowsTheLastAdvertisement(t *testing.T) {
	names := []string{"a", "parent", "child", "b"}
	s := newSupplier(names...)
	s.side.overlay.Link(2).Peer = 1
	want := func(what string, c step.Conn, want string) {
		t.Helper()
		var held []string
		for _, name := range names {
			if e, _ := s.log.Get(s.ops[name].ID); s.reconciler.Holds(s.side.overlay.Link(c), e) {
				held = append(held, name)
			}
		}
		if got := strings.Join(held, " "); got != want {
			t.Errorf("%s: the peer holds %q, want %q", what, got, want)
		}
	}
	want("at first", 1, "")
	s.take(1, &wire.Frontier{Space: s.log.ID, Count: 4, Heads: wire.IDsOf(s.ops["L1"].ID, s.ops["child"].ID)})
	want("an unknown and a known head", 1, "parent child")
	want("on the peer's other link", 2, "")
	s.take(1, &wire.Frontier{Space: s.log.ID, Count: uint32(s.log.Count()), Digest: s.log.HeadsDigest()})
	want("the same digest", 1, "a parent child b")
	s.take(1, &wire.Frontier{Space: s.log.ID, Count: 2, Heads: wire.IDsOf(s.ops["a"].ID)})
	want("fewer operations than before", 1, "a")
	s.take(2, &wire.Pull{Session: s.session(), Count: 2, Heads: wire.IDsOf(s.ops["b"].ID)})
	want("a pull", 2, "b")
}
