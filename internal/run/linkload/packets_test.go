package linkload

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func slowPackets(queue int) netsim.Config {
	return netsim.Config{Down: 64e3, Queue: queue, Congestion: netsim.DCSCTP, Packets: true}
}

// twoBursts has hosts 2 and 3 send the same six operations at once.
func twoBursts() []burst {
	var messages [][]byte
	for n := range byte(6) {
		messages = append(messages, push(wire.Newest, operation(n, 2000)))
	}
	return []burst{reliable(2, time.Second, messages...), reliable(3, time.Second, messages...)}
}

func TestNeedlessRetransmissionsAndChecks(t *testing.T) {
	bursts := twoBursts()
	r := record(t, slowPackets(1<<20), nil, bursts...)
	u := r.Usage(Link{1, Down}, 0, runEnd)
	size := float64(6 * len(bursts[0].messages[0]))
	wantNear(t, "first copies", u.Total.Fresh, size)
	wantNear(t, "repeats", u.Total.Repeats, size)
	wantNear(t, "bytes, by the link's rate", u.Total.All(), u.Busy*runEnd.Seconds()*8000)
	if text := u.String(); !strings.Contains(text, "% duplicates") || !strings.Contains(text, "% consent checks") {
		t.Errorf("the usage is: %s", text)
	}
	for _, m := range r.Messages(3, 1, 0, runEnd) {
		parts := []time.Duration{m.InSendBuffer, m.OnUplink, m.InNetwork, m.OnDownlink}
		if m.Arrived == 0 || m.Loss != nil || slices.Min(parts) < 0 {
			t.Errorf("the way of a message is %+v", m)
		}
	}
}

func TestDownlinkDropsPackets(t *testing.T) {
	r := record(t, slowPackets(8000), nil, twoBursts()...)
	losses := r.Losses(1, 0, runEnd)
	if len(losses) == 0 || losses[0].String() != "dropped because the queue of host 1's downlink was full" || !losses[0].Retried {
		t.Fatalf("the losses are %v", losses)
	}
	if l := r.LossOf(losses[0].From, losses[0].Serial); l != nil {
		t.Errorf("a retransmitted message never arrives: %v", l)
	}
	if u := r.Usage(Link{1, Down}, 0, runEnd); u.PeakQueued > 8000 {
		t.Errorf("the queue held %d bytes", u.PeakQueued)
	}
}

// One message arrives just before a cut, which takes its acknowledgement. The next is lost with the connection.
func TestUnansweredChecks(t *testing.T) {
	cut := sim.Window{Kind: "cut", Begin: time.Second + time.Millisecond, End: time.Minute}
	r := record(t, slowPackets(1<<20), []sim.Window{cut}, reliable(2, time.Second, []byte{1}), reliable(2, 2*time.Second, []byte{2}))
	ends := r.Disconnects(2, 0, runEnd)
	const want = "'s consent checks went unanswered; the last lost packet was dropped by fault 1 (cut)"
	if len(ends) != 1 || !strings.HasSuffix(ends[0].String(), want) {
		t.Errorf("the connection ended because %v", ends)
	}
	if first, second := r.LossOf(2, 1), r.LossOf(2, 2); first != nil || second == nil {
		t.Errorf("the first message was %v, and the second %v", first, second)
	}
}
