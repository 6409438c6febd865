package compat_test

import (
	"bytes"
	"encoding/hex"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/compat"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// In the fixture, host 4 runs release 1, host 6 is Byzantine, and the others run release 2.
const (
	oldHost       = 4
	byzantineHost = 6
)

// network adds connections and readings of frames to the fixture. A connection has the number of its peer.
type network struct {
	*checktest.Fixture
	oldReading, newReading map[string]any
}

func newNetwork(t *testing.T, change func(*truth.Truth)) *network {
	checkers := func(t *truth.Truth) []sim.Checker { return []sim.Checker{compat.New(all.NewHistory(t))} }
	n := &network{Fixture: checktest.New(t, checkers, change)}
	n.oldReading = heads(map[string]any{"Count": 7, "Heads": nil})
	n.newReading = heads(map[string]any{"Count": 7, "Heads": []byte{}, "Added": true})
	for _, pair := range [][2]sim.HostID{{1, oldHost}, {oldHost, 1}, {1, 2}, {oldHost, byzantineHost}} {
		n.connect(pair[0], pair[1])
		n.packet(pair[0], pair[1], step.Reliable, []byte{0, 1, 1, 2, 0, 0})
		n.Note(pair[0], step.Note{Kind: step.NoteVersion, Peer: sim.AddrOf(pair[1]), N: 1})
	}
	return n
}

func heads(fields map[string]any) map[string]any {
	return map[string]any{"Class": "heads", "Fields": fields}
}

func (n *network) connect(h, peer sim.HostID) {
	n.Event(h, sim.OnConnUp, &step.ConnUp{Conn: step.Conn(peer), Peer: sim.AddrOf(peer)}, nil)
}

func (n *network) packet(h, from sim.HostID, channel step.Channel, b []byte) {
	n.Event(h, sim.OnPacket, &step.Packet{Conn: step.Conn(from), Channel: channel, Bytes: b}, nil)
}

// drop plays a frame that its receiver drops.
func (n *network) drop(h, from sim.HostID, channel step.Channel, size int64) {
	n.packet(h, from, channel, []byte{1, 3, 0})
	n.Note(h, step.Note{Kind: step.NoteDropped, Peer: sim.AddrOf(from), Text: "wire: frame truncated", N: size})
}

// refuse plays bytes that a host refuses as an operation.
func (n *network) refuse(h, from sim.HostID, reason string, b []byte) {
	n.packet(h, from, step.Reliable, []byte{1, 2})
	n.Note(h, step.Note{Kind: step.NoteRefused, Peer: sim.AddrOf(from), Text: reason, Data: b})
}

// reaction plays an operation of schema 2 that reaches all hosts but one.
func (n *network) reaction(except sim.HostID) *optest.Op {
	n.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == except }
	n.Signers[2].Schema = 2
	defer func() { n.Skip, n.Signers[2].Schema = nil, 1 }()
	return n.Say(3, "add_reaction", "add_reaction", nil, []any{0, "badge"})
}

// relay plays an operation that host 1 gets from the old host.
func (n *network) relay(w *optest.Op) {
	n.packet(1, oldHost, step.Reliable, []byte{1, 2})
	n.Apply(1, w)
}

// Inspect implements sim.View.
func (n *network) Inspect(h sim.HostID, query string) []byte {
	arg, isFrame := strings.CutPrefix(query, step.InspectFrame+" ")
	reading := n.newReading
	switch frame, _ := hex.DecodeString(arg); {
	case !isFrame:
		return n.Fixture.Inspect(h, query)
	case len(frame) == 2 && frame[1] == 4:
		reading = map[string]any{"Class": "want", "Error": "wire: frame truncated"}
	case h == oldHost:
		reading = n.oldReading
	}
	return append([]byte{step.InspectLayout}, decode.Encode(reading)...)
}

func (n *network) verdict() sim.Verdict {
	return n.Checkers[0].Verdict(sim.End{At: n.Truth.Calm + 2*n.Truth.Settle(), View: n})
}

// twist replaces some bytes in a host's answers to a query.
func (n *network) twist(h sim.HostID, query, from, to string) {
	n.Peers[h-1].Twist[query] = func(b []byte) []byte { return bytes.Replace(b, []byte(from), []byte(to), 1) }
}

// TestProperties plays each incompatibility alone, and the harmless events that resemble it.
func TestProperties(t *testing.T) {
	for _, c := range []struct {
		name, says string // a run passes if says is empty
		play       func(n *network)
	}{
		{"no common protocol", "common-protocol: release 2 speaks only protocol 2 and release 1 only protocol 1", func(n *network) {
			n.packet(1, oldHost, step.Reliable, []byte{0, 1, 1, 1, 0, 0})
			n.Note(1, step.Note{Kind: step.NoteIncompatible, Peer: oldHost, Data: []byte{1, 1, 2, 2}})
		}},
		{"a frame is not decoded", "decodable-frames: release 1 cannot decode release 2's heads frames (frame truncated)", func(n *network) {
			n.drop(oldHost, 1, step.Reliable, 3)
		}},
		{"a frame is not wanted", "", func(n *network) { n.drop(oldHost, 1, step.Reliable, 0) }},
		{"a frame within a release", "", func(n *network) { n.drop(1, 2, step.Reliable, 3) }},
		{"a Byzantine frame", "", func(n *network) { n.drop(oldHost, byzantineHost, step.Reliable, 3) }},
		{"a frame before the handshake", "", func(n *network) {
			n.connect(oldHost, 2)
			n.drop(oldHost, 2, step.Unreliable, 3)
		}},
		{"a frame is dropped silently", "cannot decode release 2's heads frames (list too long)", func(n *network) {
			n.oldReading = map[string]any{"Class": "heads", "Error": "wire: list too long"}
		}},
		{"a field is misread", "misreads the field Count of release 1's heads frames (want 8, got 7)", func(n *network) {
			n.oldReading = heads(map[string]any{"Count": 8})
		}},
		{"a nested field is misread", "the field Ops[1].Hops of", func(n *network) {
			n.oldReading = heads(map[string]any{"Ops": []map[string]int{{"Hops": 1}, {"Hops": 2}}})
			n.newReading = heads(map[string]any{"Ops": []map[string]int{{"Hops": 1}, {"Hops": 3}}})
		}},
		{"a field has another type", "", func(n *network) { n.oldReading = heads(map[string]any{"Count": "seven"}) }},
		{"a class is mistaken", "release 1 takes release 2's heads frames for want frames", func(n *network) { n.oldReading["Class"] = "want" }},
		{"a class is renamed", "", func(n *network) { n.oldReading["Class"] = "tips" }},
		{"a pack is misread", "same-frame-meaning: release 1 reads other bytes from release 2's frames", func(n *network) {
			n.refuse(oldHost, 1, step.RefuseMalformed, []byte("noise"))
		}},

		{"an operation is refused", "same-admission: release 2 admits send_message operations that release 1 refuses (malformed)", func(n *network) {
			n.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == oldHost }
			n.refuse(oldHost, 1, step.RefuseMalformed, n.Message(3, "long").Bytes)
		}},
		{"a forged copy is refused", "", func(n *network) {
			forged := bytes.Clone(n.Message(3, "fine").Bytes)
			forged[len(forged)-1] ^= 1
			n.refuse(oldHost, byzantineHost, step.RefuseSignature, forged)
		}},
		{"an operation is invalidated", "same-invalidation: release 1 invalidates send_message operations that release 2 lets take effect", func(n *network) {
			id := n.Message(3, "void").ID
			n.Peers[oldHost-1].Twist[step.InspectVoid] = func([]byte) []byte { return id[:] }
		}},
		{"a role differs", "a guest and release 1 makes it a member", func(n *network) {
			guest := n.Signers[4].ID()
			n.twist(oldHost, step.InspectRights, string(guest[:])+string(rune(model.RoleGuest)), string(guest[:])+string(rune(model.RoleMember)))
		}},
		{"a value differs", `same-state: from the same create_channel operations, release 2 and release 1 derive different values of "name" (register) of Channel`, func(n *network) {
			n.reaction(0)
			n.twist(oldHost, step.InspectState, "plaza", "pizza")
		}},
		{"only one schema has an element", "", func(n *network) { n.reaction(0) }},
		{"a value differs within a release", "", func(n *network) { n.twist(1, step.InspectState, "plaza", "pizza") }},

		{"an unknown kind is dropped", "unknown-kept: release 1 drops add_reaction operations, which it does not know,", func(n *network) { n.reaction(oldHost) }},
		{"an unknown kind is withheld", "unknown-forwarded: release 1 never passes add_reaction operations", func(n *network) { n.reaction(1) }},
		{"one of an unknown kind is lost", "", func(n *network) {
			n.relay(n.reaction(1))
			n.reaction(1)
		}},
		{"an unknown kind is changed", "unknown-unchanged: release 1 changes add_reaction operations", func(n *network) {
			n.refuse(1, oldHost, step.RefuseMalformed, bytes.Replace(n.reaction(0).Bytes, []byte("badge"), []byte("batch"), 1))
		}},
		{"an unknown kind is not recovered", "unknown-recovered: release 1 does not read add_reaction operations", func(n *network) {
			w := n.reaction(0)
			delete(n.Peers[oldHost-1].IDs, w.ID)
			n.Boot(oldHost)
			n.packet(oldHost, 1, step.Reliable, []byte{1, 2})
			n.Apply(oldHost, w)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			n := newNetwork(t, nil)
			n.Channel(1)
			c.play(n)
			if v := n.verdict(); c.says == "" && v.Outcome != sim.Pass || c.says != "" && (v.Outcome != sim.Fail || !strings.Contains(v.Why, c.says)) {
				t.Errorf("got %v: %s\nwant %q", v.Outcome, v.Why, c.says)
			}
		})
	}
}

// TestCorruption checks that a fault that alters packets excuses only the unreliable channel.
func TestCorruption(t *testing.T) {
	for channel, want := range []sim.Outcome{step.Reliable: sim.Fail, step.Unreliable: sim.Pass} {
		n := newNetwork(t, func(t *truth.Truth) { t.Faults = []sim.Window{{Kind: "corrupt", End: time.Second}} })
		if n.drop(oldHost, 1, step.Channel(channel), 3); n.verdict().Outcome != want {
			t.Errorf("channel %d: want %v", channel, want)
		}
	}
}

// TestCounts checks that only what came from a node that does not know it counts as passed on, and the series of releases.
func TestCounts(t *testing.T) {
	n := newNetwork(t, nil)
	n.reaction(0)
	n.relay(n.reaction(1))
	n.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 1 }
	n.relay(n.Message(3, "known"))
	n.Signers[2].Spoil = func(header map[int]any) { header[13] = "later" }
	n.relay(n.Message(3, "with an unknown field"))
	n.Event(oldHost, sim.OnCrash, nil, nil)
	n.Now += time.Second
	n.Boot(oldHost)
	v := n.verdict()
	for _, want := range []sim.Metric{
		{Name: "operations of unknown kinds passed on", Value: 1}, {Name: "operations with unknown fields passed on", Value: 1},
		{Name: "unknown operations read from disk", Value: 3},
	} {
		if !slices.Contains(v.Metrics, want) {
			t.Errorf("want %v among %v", want, v.Metrics)
		}
	}
	if s := v.Series; v.Outcome != sim.Pass || len(s) != 2 || s[0].Name != "hosts up: release 1" ||
		!slices.Equal(s[0].Y, []float64{1, 0, 1, 1}) || !slices.Equal(s[1].Y, []float64{4, 4}) {
		t.Errorf("%s; series %v", v.Why, s)
	}
}

func TestApplies(t *testing.T) {
	host := func(space byte, protocol, then uint8) truth.Host {
		return truth.Host{Honest: true, Spaces: [][32]byte{{space}}, Protocol: protocol, Schema: protocol, Then: then}
	}
	byzantine := host(1, 2, 0)
	byzantine.Honest = false
	for _, c := range []struct {
		name   string
		second truth.Host
		want   bool
	}{
		{"one release", host(1, 4, 0), false}, {"two releases", host(1, 3, 0), true}, {"a rollback", host(1, 4, 3), true},
		{"another space", host(2, 3, 0), false}, {"a Byzantine host", byzantine, false},
	} {
		if got := compat.Applies(&truth.Truth{Hosts: []truth.Host{host(1, 4, 0), c.second}}); got != c.want {
			t.Errorf("%s: got %t", c.name, got)
		}
	}
}
