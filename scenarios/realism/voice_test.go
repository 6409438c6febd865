package realism

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// talk is a stream of unreliable frames, beside files on the reliable channel of the same connection. Rates are unlimited.
type talk struct {
	frames, bytes int
	every         time.Duration

	file       int // bytes; 0 is none
	fileEvery  int // a file follows each frame whose number is a multiple of this
	fileChunks int // messages of a file

	rtt  time.Duration
	loss float64
}

// voice is 120 bytes every 20 ms for 20 s, beside a file every 5 s.
func voice(file int, rtt time.Duration, loss float64) talk {
	return talk{frames: 1000, bytes: 120, every: 20 * ms, file: file, fileEvery: 250, fileChunks: 1, rtt: rtt, loss: loss}
}

// heartbeats is 80 bytes every second for 30 s, beside a file every 10 s, over a round trip of 3 s.
func heartbeats(file int, loss float64) talk {
	return talk{frames: 30, bytes: 80, every: time.Second, file: file, fileEvery: 10, fileChunks: 1, rtt: 3 * time.Second, loss: loss}
}

func (x talk) String() string {
	return fmt.Sprintf("%3d B every %4v beside %d × %2d KiB, %5v, %v %% loss", x.bytes, x.every, x.fileChunks, x.file/x.fileChunks>>10, x.rtt, 100*x.loss)
}

// sendFrame sends the frame with a number, and the file that follows it.
func (x talk) sendFrame(n int, send func(step.Channel, []byte)) {
	frame := make([]byte, x.bytes)
	binary.BigEndian.PutUint32(frame, uint32(n))
	send(step.Unreliable, frame)
	if x.file == 0 || n%x.fileEvery != 0 {
		return
	}
	for range x.fileChunks {
		send(step.Reliable, make([]byte, x.file/x.fileChunks))
	}
}

// waitOf returns how much longer than the latency a frame took, which arrived some time after the first was sent.
func (x talk) waitOf(frame []byte, arrived time.Duration) time.Duration {
	return arrived - time.Duration(binary.BigEndian.Uint32(frame))*x.every - x.rtt/2
}

// lateAfter is the wait from which a frame counts as late.
const lateAfter = 150 * ms

// lateness sums up some runs of a talk.
type lateness struct {
	percent float64       // of the frames that arrived, those that were late
	longest time.Duration // the median of each run's longest wait
}

func (l lateness) String() string {
	return fmt.Sprintf("%2.0f %% %3.1f s", l.percent, l.longest.Seconds())
}

// agrees reports whether two shares of late frames are within a factor of two, or within 5 points.
func (l lateness) agrees(o lateness) bool {
	return math.Abs(l.percent-o.percent) <= 5 || l.percent <= 2*o.percent && o.percent <= 2*l.percent
}

// latenessOf sums up the waits of some runs, at the network seeds from 1.
func latenessOf(runs int, waitsAt func(luck uint64) []time.Duration) lateness {
	var late, all float64
	var longest []time.Duration
	for luck := range uint64(runs) {
		waits := waitsAt(luck + 1)
		for _, wait := range waits {
			if wait > lateAfter {
				late++
			}
		}
		all += float64(len(waits))
		longest = append(longest, slices.Max(waits))
	}
	slices.Sort(longest)
	return lateness{100 * late / all, longest[runs/2]}
}

// talker is either end of a talk in the model.
type talker struct {
	talk
	speaks bool
	conn   step.Conn
	sent   int
	waits  []time.Duration
}

func (*talker) Inspect(string) []byte { return nil }

func (p *talker) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		if p.speaks {
			p.conn = out.Dial(sim.AddrOf(callee))
			out.SetTimer(0, sendAt)
		}
	case *step.Timer:
		p.sendFrame(p.sent, func(ch step.Channel, b []byte) { out.Send(p.conn, ch, b) })
		if p.sent++; p.sent < p.frames {
			out.SetTimer(0, p.every)
		}
	case *step.Packet:
		if in.Channel == step.Unreliable {
			p.waits = append(p.waits, p.waitOf(in.Bytes, now.Mono-sendAt))
		}
	}
}

// simulate runs a talk in the model that a call describes, and returns the waits of the frames that arrived.
func (x talk) simulate(t *testing.T, c call, links sim.LinkObserver) []time.Duration {
	c.rtt, c.loss, c.congestion = x.rtt, x.loss, netsim.DCSCTP
	listener := &talker{talk: x}
	cfg := c.config(&talker{talk: x, speaks: true}, listener)
	cfg.WebRTC, cfg.Links = nil, links
	if r := must(sim.New(cfg)).Run(); r.Broke != "" || len(listener.waits) < x.frames/2 {
		t.Fatalf("%v, network seed %d: %d frames arrived. %s", x, c.luck, len(listener.waits), r.Broke)
	}
	return listener.waits
}

// inModel returns the lateness of a talk with a shared window.
func (x talk) inModel(t *testing.T, packets bool, native ...netsim.HostID) lateness {
	return latenessOf(15, func(luck uint64) []time.Duration {
		return x.simulate(t, call{luck: luck, packets: packets, sharedWindow: true, native: netsim.Hosts(native...)}, nil)
	})
}

// TestVoiceBesideChromium compares both granularities with bare data channels of Chromium 156. It ran once for each line, through
// a proxy on loopback, on a busy machine. Only packets are held to the lines on heartbeats: there, the first timeout is
// shorter than the round trip, and messages have no needless timeouts.
func TestVoiceBesideChromium(t *testing.T) {
	for _, row := range []struct {
		talk
		chromium lateness
	}{
		{voice(0, 240*ms, 0.02), lateness{0, 100 * ms}},
		{voice(64<<10, 240*ms, 0), lateness{3, 400 * ms}},
		{voice(64<<10, 100*ms, 0.02), lateness{11, 600 * ms}},
		{voice(64<<10, 240*ms, 0.02), lateness{51, 2900 * ms}},
		{heartbeats(0, 0), lateness{0, 30 * ms}},
		{heartbeats(8<<10, 0), lateness{23, 5000 * ms}},
		{heartbeats(8<<10, 0.05), lateness{41, 7000 * ms}},
	} {
		messages, packets := row.inModel(t, false), row.inModel(t, true)
		t.Logf("%v: Chromium %v, messages %v, packets %v", row.talk, row.chromium, messages, packets)
		isVoice := row.every < time.Second
		if !packets.agrees(row.chromium) || isVoice && !messages.agrees(row.chromium) {
			t.Errorf("%v: the shares of late frames are not within a factor of two, nor within 5 points", row.talk)
		}
	}
}

// ackCounter sums the acknowledgements on the callee's uplink.
type ackCounter struct{ bytes int }

func (*ackCounter) Start(*sim.Config)        {}
func (*ackCounter) FaultActed(time.Duration) {}
func (*ackCounter) Sent(sim.LinkMessage)     {}
func (*ackCounter) Lost(sim.PacketLoss)      {}
func (*ackCounter) Ended(sim.ConnEnd)        {}

func (a *ackCounter) Passed(p sim.LinkPassage) {
	if p.Ack && !p.Downlink && p.From == callee {
		a.bytes += p.Size + p.Header
	}
}

// TestAcknowledgementsOfVoice compares with the 17 to 31 kbit/s that voice alone brought back in Chromium 156. The model adds
// the headers of IPv6, which make an acknowledgement a quarter longer than those of IPv4.
func TestAcknowledgementsOfVoice(t *testing.T) {
	for _, packets := range []bool{false, true} {
		for _, loss := range []float64{0, 0.02} {
			x, acks := voice(0, 240*ms, loss), &ackCounter{}
			x.simulate(t, call{uplink: 1e8, packets: packets, sharedWindow: true}, acks)
			rate := 8e-3 * float64(acks.bytes) / (time.Duration(x.frames) * x.every).Seconds()
			t.Logf("%v, packets %v: %.0f kbit/s", x, packets, rate)
			if rate < 17 || rate > 31*1.5 {
				t.Errorf("%v, packets %v: the acknowledgements take %.0f kbit/s", x, packets, rate)
			}
		}
	}
}
