package realism

import (
	"net"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/sctp"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/realism/internal/pionnet"
)

// overPion runs a talk between two of pion's SCTP associations, and returns the waits of the frames that arrived. It leaves out
// the peer connections, which have no setting for interleaving.
func (x talk) overPion(t *testing.T, luck uint64, interleaving bool) (waits []time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		c := call{rtt: x.rtt, loss: x.loss, luck: luck}
		in := pionnet.New(c.links())
		socket := func(from, to netsim.HostID) sctp.AssociationOption {
			at := func(h netsim.HostID) *net.UDPAddr {
				return net.UDPAddrFromAddrPort(netip.AddrPortFrom(pionnet.PublicIP(h), 5000))
			}
			return sctp.WithNetConn(must(in.Host(from).DialUDP("udp4", at(from), at(to))))
		}
		log, mode := sctp.WithLoggerFactory(quiet()), sctp.WithEnableInterleaving(interleaving)
		near, far := socket(caller, callee), socket(callee, caller)
		accepted := make(chan *sctp.Association)
		go func() { accepted <- must(sctp.ServerWithOptions(far, log, mode)) }()
		a := must(sctp.ClientWithOptions(near, log, mode))
		b := <-accepted
		open := func(of *sctp.Association, ch step.Channel) *sctp.Stream {
			return must(of.OpenStream(uint16(ch), sctp.PayloadTypeWebRTCBinary))
		}
		streams := map[step.Channel]*sctp.Stream{step.Reliable: open(a, step.Reliable), step.Unreliable: open(a, step.Unreliable)}
		streams[step.Unreliable].SetReliabilityParams(true, sctp.ReliabilityTypeRexmit, 0)
		in.Change(c.addLoss)
		began := time.Now()
		go readAll(open(b, step.Reliable), func([]byte) {})
		go readAll(open(b, step.Unreliable), func(frame []byte) { waits = append(waits, x.waitOf(frame, time.Since(began))) })
		for n := range x.frames {
			x.sendFrame(n, func(ch step.Channel, b []byte) { must(streams[ch].Write(b)) })
			<-time.After(x.every)
		}
		<-time.After(timeout)
		a.Close()
		b.Close()
		<-time.After(timeout) // the clock stops with the test, so let pion's last timers expire
	})
	return waits
}

// readAll passes on a stream's messages until it ends.
func readAll(s *sctp.Stream, take func([]byte)) {
	for buf := make([]byte, 64<<10); ; {
		n, err := s.Read(buf)
		if err != nil {
			return
		}
		take(buf[:n])
	}
}

// TestVoiceBesidePion compares the model of a server with pion, whose peer does not interleave messages (RFC 8260). Under loss the
// model has about twice as many late frames, so only the bound on its kindness is as strict as for Chromium. Two pions agree to
// interleave, which the model leaves out.
func TestVoiceBesidePion(t *testing.T) {
	slow.Skip(t)
	inParts := voice(64<<10, 240*ms, 0.02)
	inParts.fileChunks = 16
	for _, x := range []talk{voice(0, 240*ms, 0.02), voice(64<<10, 240*ms, 0), voice(64<<10, 100*ms, 0.02), voice(64<<10, 240*ms, 0.02), inParts} {
		real := latenessOf(15, func(luck uint64) []time.Duration { return x.overPion(t, luck, false) })
		interleaved := latenessOf(3, func(luck uint64) []time.Duration { return x.overPion(t, luck, true) })
		messages, packets := x.inModel(t, false, caller, callee), x.inModel(t, true, caller, callee)
		t.Logf("%v: pion %v, interleaved %v, messages %v, packets %v", x, real, interleaved, messages, packets)
		for _, model := range []lateness{messages, packets} {
			isSomewhatHarsher := model.percent > real.percent && model.percent <= 3*real.percent+5
			if !model.agrees(real) && !isSomewhatHarsher {
				t.Errorf("%v: the model has %v, and pion %v", x, model, real)
			}
		}
	}
}
