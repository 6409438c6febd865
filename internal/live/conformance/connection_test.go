package conformance

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func connectionCases() []testCase {
	return []testCase{
		{name: "connect", run: connectAndNumber},
		{name: "send-before-open", run: sendBeforeOpen},
		{name: "message-order", run: messageOrder},
		{name: "message-size", run: messageSize},
		{name: "credit", run: credit},
		{name: "overflow", run: overflow},
		{name: "close-with-queued-data", run: closeWithQueuedData},
		{name: "no-input-after-close", run: noInputAfterClose},
		{name: "unanswered-offer", run: unansweredOffer, slow: true},
		{name: "dead-peer", run: deadPeer, slow: true},
	}
}

const (
	maxMessage = 256 << 10
	moment     = 300 * time.Millisecond // long enough for a wrong input to arrive over loopback
)

func send(c step.Conn, b []byte) step.Effect {
	return &step.Send{Conn: c, Channel: step.Reliable, Bytes: b}
}

func sendUnreliably(c step.Conn, b []byte) step.Effect {
	return &step.Send{Conn: c, Channel: step.Unreliable, Bytes: b}
}

func packet(c step.Conn, b []byte) string { return format(&step.Packet{Conn: c, Bytes: b}) }

// dial starts a connection, with further effects in the same step, and returns its offer.
func (h *host) dial(c step.Conn, peer step.Addr, also ...step.Effect) *step.Described {
	h.t.Helper()
	h.do(append(effects{&step.Dial{Conn: c, Peer: peer, Negotiate: true}}, also...)...)
	return h.description(step.Offer, peer, c)
}

func (h *host) description(t step.SDPType, peer step.Addr, session step.Conn) *step.Described {
	h.t.Helper()
	d := take[*step.Described](h)
	if d.Type != t || d.Peer != peer || d.Session != session || d.SDP == "" {
		h.t.Fatalf("host %d: want the %v %d for %d, got %+v", h.addr, t, session, peer, d)
	}
	return d
}

// describe passes a description to its recipient, as signaling would.
func describe(from, to *host, d *step.Described) {
	to.do(&step.Describe{Type: d.Type, Peer: from.addr, Session: d.Session, SDP: d.SDP})
}

// connect boots both hosts and opens connection 1 between them. The effects follow the Dial in its step.
func (f *fixture) connect(also ...step.Effect) (a, b *host) {
	f.Helper()
	a, b = f.boot(first), f.boot(second)
	describe(a, b, a.dial(1, second, also...))
	describe(b, a, b.description(step.Answer, first, 1))
	a.expect("up 1 to 3")
	b.expect("up 1 from 2")
	return a, b
}

// sendAll sends messages of SendCredit bytes in one step, then emits further effects. It returns the expected packets.
func (h *host) sendAll(size int, also ...step.Effect) (packets []string) {
	var list effects
	for i := range size / step.SendCredit {
		b := noise(byte(i), step.SendCredit)
		list, packets = append(list, send(1, b)), append(packets, packet(1, b))
	}
	h.do(append(list, also...)...)
	return packets
}

// expectAfterCredit is expect for one input, which any number of Drained may precede.
func (h *host) expectAfterCredit(want string) {
	h.t.Helper()
	got := format(h.input())
	for got == "drained 1" {
		got = format(h.input())
	}
	if got != want {
		h.t.Fatalf("host %d: want %q, got %q", h.addr, want, got)
	}
}

// connectAndNumber checks a rollback, a repeated offer, the numbering of an accepted connection, and both channels.
func connectAndNumber(f *fixture) {
	a, b := f.boot(first), f.boot(second)
	b.dial(1, first)
	b.do(&step.Describe{Type: step.Rollback, Peer: first, Session: 1})
	b.expect("down 1: timed out")

	offer := a.dial(1, second)
	describe(a, b, offer)
	answer := b.description(step.Answer, first, 1)
	describe(a, b, offer)
	if again := b.description(step.Answer, first, 1); again.SDP != answer.SDP {
		f.Fatalf("a repeated offer got another answer:\n%s\n%s", answer.SDP, again.SDP)
	}
	describe(b, a, answer)
	a.expect("up 1 to 3")
	b.expect("up 2 from 2")

	a.do(send(1, []byte("ping")))
	b.expect("packet 2 reliable: ping")
	b.do(slices.Repeat(effects{sendUnreliably(2, []byte("pong"))}, 5)...) // one of them will arrive
	a.expect("packet 1 unreliable: pong")
}

func sendBeforeOpen(f *fixture) {
	_, b := f.connect(send(1, []byte("one")), sendUnreliably(1, []byte("dropped")), send(1, []byte("two")))
	b.expect("packet 1 reliable: one", "packet 1 reliable: two")
	b.expectSilence(moment)
}

// messageOrder mixes empty messages, small ones and ones of many packets.
func messageOrder(f *fixture) {
	a, b := f.connect()
	var list effects
	var want []string
	for i := range 100 {
		message := noise(byte(i), []int{20_000, 0, 40, 1_500, 40}[i%5])
		list, want = append(list, send(1, message)), append(want, packet(1, message))
	}
	a.do(list...)
	b.expect(want...)
}

func messageSize(f *fixture) {
	a, b := f.connect()
	largest := noise(1, maxMessage)
	a.do(send(1, largest))
	b.expect(packet(1, largest))
	a.do(send(1, noise(2, maxMessage+1)), send(1, []byte("must not overtake it")))
	a.expectAfterCredit("down 1: overflow")
	b.expect("down 1: closed")
}

// credit checks that both channels count, that a remainder is carried over, and that no further Drained comes.
func credit(f *fixture) {
	a, _ := f.connect()
	a.do(send(1, noise(1, step.SendCredit-1)))
	a.expectSilence(moment)
	a.do(sendUnreliably(1, []byte{0}))
	a.expect("drained 1")
	a.do(send(1, noise(2, 2*step.SendCredit+100)), send(1, noise(3, step.SendCredit)))
	a.expect("drained 1", "drained 1", "drained 1")
	a.expectSilence(moment)
}

// overflow allows the peer any prefix of the messages within the limit.
func overflow(f *fixture) {
	a, b := f.connect()
	packets := a.sendAll(2 * step.SendLimit)
	a.expectAfterCredit("down 1: overflow")
	for i := 0; ; i++ {
		got := format(b.input())
		if got == "down 1: closed" {
			break
		}
		if i == len(packets)-1 || got != packets[i] {
			f.Fatalf("after %d messages: want the next one or the close, got %q", i, got)
		}
	}
	a.expectSilence(moment)
}

func closeWithQueuedData(f *fixture) {
	a, b := f.connect()
	b.expect(a.sendAll(step.SendLimit, &step.Close{Conn: 1}, send(1, []byte("too late")))...)
	b.expect("down 1: closed")
	a.expectSilence(moment)
}

// noInputAfterClose closes a connection at the first of many packets.
func noInputAfterClose(f *fixture) {
	a, b := f.connect()
	b.run(script{{}, {&step.Close{Conn: 1}}})
	a.do(slices.Repeat(effects{send(1, []byte("again"))}, 50)...)
	b.expect("packet 1 reliable: again")
	a.expect("down 1: closed")
	a.do(send(1, []byte("closed")), send(7, []byte("unknown")), &step.Close{Conn: 1}, &step.Close{Conn: 7})
	a.expectSilence(moment)
	b.expectSilence(moment)
}

func unansweredOffer(f *fixture) {
	a := f.boot(first)
	a.dial(1, second, &step.SetTimer{ID: 1, After: 8 * time.Second})
	a.expect("timer 1", "down 1: timed out")
}

// deadPeer checks that only a timeout reveals a crash: on an idle connection, and on one that keeps sending to a host that
// has booted again. The timer starts before the crash, so a slow machine cannot make it late.
func deadPeer(f *fixture) {
	a, b := f.connect()
	describe(a, b, a.dial(2, second))
	describe(b, a, b.description(step.Answer, first, 2))
	a.expect("up 2 to 3")
	b.expect("up 2 from 2")

	a.do(&step.SetTimer{ID: 1, After: 10 * time.Second})
	b.kill()
	b = f.boot(second)
	a.do(send(1, []byte("anyone there?")))
	a.expect("timer 1")
	a.expectBoth("down 1: timed out", "down 2: timed out")
	b.expectSilence(moment)
}
