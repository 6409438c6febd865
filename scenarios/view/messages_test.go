package view

import (
	"bytes"
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sentBytes replays a host alone, and returns the packets that it sent, in order.
func sentBytes(t *testing.T, v *Viewer, h sim.HostID) (packets [][]byte) {
	s := &hostReplay{host: h, player: sim.NewPlayer(v.newProcess(h)), index: v.index}
	for f := range v.navigate().fromStep(h, 1) {
		if err := s.replayInput(f); err != nil {
			t.Fatal(err)
		}
		for i, e := range s.effects {
			if send, ok := e.(*step.Send); ok && (f.cut < 0 || i < f.cut) {
				packets = append(packets, send.Bytes)
			}
		}
	}
	return packets
}

// isCopy reports whether a packet has the bytes that were sent, but for the one bit that corruption flips.
func isCopy(received, sent []byte) bool {
	flipped := 0
	for i := range min(len(received), len(sent)) {
		flipped += bits.OnesCount8(received[i] ^ sent[i])
	}
	return len(received) == len(sent) && flipped <= 1
}

// checkMessages verifies that each packet links to an earlier step that sends its bytes to its receiver when replayed.
// It returns how many packets link to no step.
func checkMessages(t *testing.T, v *Viewer) (unlinked int) {
	r, sent := v.navigate(), map[sim.HostID][][]byte{}
	for h := sim.HostID(1); int(h) <= v.run.Nodes; h++ {
		sent[h] = sentBytes(t, v, h)
		if got, want := len(r.track(h).arrived), len(sent[h]); got != want {
			t.Fatalf("host %d: %d sends are recorded, want %d", h, got, want)
		}
	}
	for h := range sent {
		for f := range r.fromStep(h, 1) {
			b := r.bytes(f)
			if f.origin == 0 {
				unlinked += min(len(b), 1)
				continue
			}
			_, s := r.findSend(f.Key.Src, f.origin)
			if !isCopy(b, sent[f.Key.Src][f.origin-1]) || s.to != h || s.at > f.Key.At {
				t.Fatalf("host %d, step %d at %v links to %+v, which is another packet", h, f.n, f.Key.At, s)
			}
		}
	}
	if r.err != nil {
		t.Fatal(r.err)
	}
	return unlinked
}

func TestEveryPacketLinksToItsSending(t *testing.T) {
	if n := checkMessages(t, deaf(t)); n > 0 {
		t.Errorf("%d packets link to no step", n)
	}
}

// TestPacketAtBothEnds follows the sends of a host's steps to their arrivals, and those back.
func TestPacketAtBothEnds(t *testing.T) {
	v, followed, lost := deaf(t), 0, 0
	for f := range v.navigate().fromTime(2, 1900*time.Millisecond) {
		if f.Key.At > 2800*time.Millisecond {
			break
		}
		for _, e := range ask[momentResponse](t, v, "/api/moment", "host", "2", "n", fmt.Sprint(f.n)).Host.Effects {
			if e.Packet == nil {
				continue
			}
			if e.Packet.Lost {
				lost++
				continue
			}
			to := e.Packet.To
			got := ask[momentResponse](t, v, "/api/moment", "host", fmt.Sprint(to.Host), "event", to.Key).Host.Packet
			got.Waits = "" // only the receiving step says that
			if fmt.Sprint(*got) != fmt.Sprint(*e.Packet) || got.From != refOf(f) {
				t.Fatalf("step %d sends %+v, which arrives as %+v", f.n, *e.Packet, *got)
			}
			followed++
		}
	}
	if followed == 0 || lost == 0 {
		t.Errorf("%d packets arrive and %d are lost, want both around the partition", followed, lost)
	}
}

func formatFields(fields []field) string {
	var lines []string
	for _, f := range fields {
		var values []string
		for _, value := range f.Values {
			values = append(values, value.plain())
		}
		if f.More > 0 {
			values = append(values, fmt.Sprint("+", f.More))
		}
		lines = append(lines, f.Name+": "+strings.Join(values, " | "))
	}
	return strings.Join(lines, "; ")
}

func TestDecode(t *testing.T) {
	v := deaf(t)
	space := v.stage.Spaces[0].ID
	encode := func(f wire.Frame) []byte { return wire.Append(nil, wire.Newest, f) }
	long := encode(&wire.Answer{Number: 7, IDs: make(wire.IDs, 32*3000)})
	fragments := wire.Fragments(long)
	for _, c := range []struct {
		bytes []byte
		want  string
	}{
		{encode(&wire.Shuffle{Space: space, Reply: true, Peers: []step.Addr{4, 2}}), "space: project; reply: true; path: ; peers: host 4 | host 2"},
		{encode(&wire.Progress{Session: wire.Session{Space: space, Number: 9}, State: wire.Done}), "space: project; number: 9; state: done; cells: 0"},
		{encode(&wire.IHave{Ops: []wire.Mention{{ID: wire.ShortID{0xab}, Hops: 2}}}), "ops: id ab0000000000, hops 2"},
		{encode(&wire.Push{Ops: [][]byte{[]byte("rubbish")}}), "ops: invalid operation of 7 B (malformed"},
		{encode(&wire.Direct{Topic: []byte("call"), Body: []byte{0xa1, 0x61, 'a', 1}}), `topic: call; body: {"a": 1}`},
		{encode(&wire.Graft{})[:9], "error: wire: frame truncated; bytes: 0394"},
		{nil, "error: wire: frame truncated"},
		{lastFrame(fragments[:1]), "fragment: answer fragment 1/2"},
		{lastFrame(fragments[1:]), "fragment: answer fragment 2/2"},
		{lastFrame(fragments), "000000000000 | +2960"},
	} {
		if got := formatFields(v.decode(c.bytes)); !strings.Contains(got, c.want) {
			t.Errorf("decoded as %.200q, want %q", got, c.want)
		}
	}
}

// TestDecodeEveryClass decodes a frame of each class whose lists have one item, because reflection fails only at run time.
func TestDecodeEveryClass(t *testing.T) {
	v := deaf(t)
	for class := range uint8(wire.Classes) {
		name := wire.ClassName(class)
		if name == "" || class == wire.ClassNone {
			continue
		}
		decoded := false
		for _, tag := range [][]byte{{0, class}, {wire.V2, 64 + class}, {wire.V3, 128 + class}, {wire.V4, 128 + class}} {
			fields := v.decode(append(tag, bytes.Repeat([]byte{1}, 16<<10)...))
			decoded = decoded || fields[0].Name != "error" && fields[0].Name != "fragment"
		}
		if !decoded {
			t.Errorf("no %s frame is decoded", name)
		}
	}
}

// TestLanes compares the messages of an interval with all those of the run.
func TestLanes(t *testing.T) {
	const from, to = 1990 * time.Millisecond, 2950 * time.Millisecond
	v, want := deaf(t), map[message]bool{}
	r, hosts := v.navigate(), []sim.HostID{1, 2, 3, 4}
	for _, h := range hosts {
		for f := range r.fromStep(h, 1) {
			for i := range f.sends {
				m := r.sent(f, &f.sends[i])
				if slices.Contains(hosts, f.sends[i].to) && m.From.At <= int64(to) && max(m.To.At, m.Sent) >= int64(from) {
					want[m] = true
				}
			}
		}
	}
	params := []string{"hosts", "1,2,3,4", "from", from.String(), "to", to.String()}
	a := ask[lanesResponse](t, v, "/api/lanes", params...)
	if len(a.Messages) != len(want) || len(want) < 20 || slices.ContainsFunc(a.Messages, func(m message) bool { return !want[m] }) {
		t.Errorf("the diagram has %d messages, want the run's %d", len(a.Messages), len(want))
	}
	maps.DeleteFunc(want, func(m message, _ bool) bool { return m.Kind != "push" })
	if got := ask[lanesResponse](t, v, "/api/lanes", append(params, "kind", "push")...).Messages; len(got) != len(want) || len(got) == 0 {
		t.Errorf("the diagram has %d pushes, want %d", len(got), len(want))
	}
	if len(a.Signings) == 0 {
		t.Error("no host signs")
	}
	crash := v.run.Faults[slices.IndexFunc(v.run.Faults, func(f faultResponse) bool { return f.Kind == "tab-crash" })]
	down := ask[lanesResponse](t, v, "/api/lanes", "hosts", "1,2,3,4,5", "from", "2s", "to", "9s").Down
	if len(down) != 1 || fmt.Sprint(down[0].Host) != crash.Hosts || down[0].From != crash.Begin || down[0].To != crash.End {
		t.Errorf("the downtimes are %+v, want that of %+v", down, crash)
	}
	if a := ask[lanesResponse](t, canary(t), "/api/lanes", "hosts", "1,2,3,4,5,6,7,8,9,10,11,12", "from", "0s", "to", "1h"); !a.TooMany || len(a.Messages) > 0 {
		t.Errorf("the whole canary has %d messages, want too many", len(a.Messages))
	}
}

// TestReceivedFragments decodes a long frame at its last fragment, with other packets before and between the fragments.
func TestReceivedFragments(t *testing.T) {
	x, err := newIndex()
	if err != nil {
		t.Fatal(err)
	}
	defer x.close()
	x.begin(1)
	fragments := wire.Fragments(wire.Append(nil, wire.Newest, &wire.Answer{Number: 7, IDs: make(wire.IDs, 32*3000)}))
	graft := wire.Append(nil, wire.Newest, &wire.Graft{})
	for _, in := range []step.Input{
		&step.Boot{Life: 1},
		&step.Packet{Conn: 1, Channel: step.Reliable, Bytes: graft},
		&step.Packet{Conn: 1, Channel: step.Reliable, Bytes: fragments[0]},
		&step.Packet{Conn: 2, Channel: step.Reliable, Bytes: graft},
		&step.Packet{Conn: 1, Channel: step.Unreliable, Bytes: graft},
		&step.Packet{Conn: 1, Channel: step.Reliable, Bytes: fragments[1]},
	} {
		x.Input(1, &sim.Taken{In: in})
	}
	if err := x.finish(); err != nil {
		t.Fatal(err)
	}
	v := newViewer(x, nil, 0)
	v.stage = &scenarios.Stage{}
	r := v.navigate()
	for n, want := range map[uint32]string{3: "fragment: answer fragment 1/2", 6: "number: 7; "} {
		if p := v.receivedPacket(r, r.frame(1, n)); p.Kind != "answer" || !strings.HasPrefix(formatFields(p.Fields), want) {
			t.Errorf("step %d receives a %s with %.80q, want %q", n, p.Kind, formatFields(p.Fields), want)
		}
	}
}
