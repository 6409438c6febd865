package overlay

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Signaling is what static hosting tells a node of the servers (NET-2).
type Signaling struct {
	Services []step.Addr // of signaling; any one that both ends reach is enough
	Servers  []step.Addr // peers with a public address, which are dialled without an offer
	Address
}

// Signaler is the Dialer of a browser. It stays registered with all services and sends each offer through all of them. Where
// none brings an answer it tries its neighbours, who pass the offer on if they have a link to whom it is for.
type Signaler struct {
	servers     []step.Addr
	address     Address
	fingerprint [32]byte // of this life's certificate
	lines       []line
	offers      []offer               // that wait for their answers
	answered    map[step.Conn]answers // by the line of a service; under 0 what neighbours carried
	period      time.Duration         // when it ends
	now         time.Duration
	overlay     *Overlay
	learn       func(op.SpaceID, ...step.Addr)
	random      *rand.Rand
	frame       wire.Holder
}

// answers are the offers of this period, by whom they are charged to. Each service has its own, which it could fill with old ones.
type answers map[step.Addr][]step.Describe

// line is the connection to one service.
type line struct {
	service step.Addr
	conn    step.Conn // 0 while it waits to dial
	up      bool
	wait    time.Duration // before the last dial; 0 once the service has spoken
}

type offer struct {
	conn step.Conn
	*wire.Signal
	detour time.Duration // when neighbours are tried
	asked  []step.Conn   // lines that it took, and whose services have not denied knowing the peer
}

const (
	renewal     = 10 * time.Second // of a registration, which also finds out a service that has forgotten it
	detourWait  = 2 * time.Second  // for an answer through the services, before neighbours are tried
	maxCarriers = 32               // of them
	redialMin   = 500 * time.Millisecond
	redialMax   = 4 * time.Second

	// In a period of renewal so many offers of each of so many peers are answered: each holds a place in the browser for a while.
	answersEach = 8
	answeredMax = 256

	// A neighbour is carried answeredMax signals at once, then one so often: it would hang up on the carrier of a flood.
	carryEvery = renewal / answeredMax

	lineTimer  = step.TimerID('S') << 56 // plus the line's place
	offerTimer = lineTimer | 1<<32
	never      = time.Duration(math.MaxInt64)
)

// NewSignaler makes a signaler that calls learn with the holders of a space that services tell of.
func NewSignaler(cfg Signaling, random *rand.Rand, learn func(op.SpaceID, ...step.Addr)) *Signaler {
	s := &Signaler{servers: cfg.Servers, address: cfg.Address, random: random, learn: learn}
	for i := range s.fingerprint {
		s.fingerprint[i] = byte(random.Uint32())
	}
	for _, service := range cfg.Services {
		s.lines = append(s.lines, line{service: service})
	}
	return s
}

// Start dials the services for an overlay, before that dials anybody.
func (s *Signaler) Start(o *Overlay, out *step.Effects) {
	s.overlay = o
	for i := range s.lines {
		s.renew(i, out)
	}
}

// Dial asks for a connection, and offers it to the peer.
func (s *Signaler) Dial(peer step.Addr, out *step.Effects) step.Conn {
	o := offer{conn: out.Dial(peer)}
	if slices.Contains(s.servers, peer) {
		return o.conn
	}
	o.Signal = s.describe(&wire.Signal{Peer: peer, Type: step.Offer, Session: o.conn}, nil, out)
	for _, l := range s.lines {
		if l.up {
			o.ask(l.conn, out)
			o.detour = s.now + detourWait
		}
	}
	s.offers = append(s.offers, o)
	s.detour(out)
	return o.conn
}

// Close ends a connection, or withdraws its offer.
func (s *Signaler) Close(c step.Conn, out *step.Effects) {
	s.settle(c)
	out.Close(c)
}

// Step must see every input first. It tells whether that was its own: one of its timers, or about a service.
func (s *Signaler) Step(now time.Duration, in step.Input, out *step.Effects) (own bool) {
	if s.now = now; now >= s.period {
		s.answered, s.period = map[step.Conn]answers{}, now+renewal
	}
	i := -1
	switch in := in.(type) {
	case *step.Timer:
		if in.ID == offerTimer {
			s.detour(out)
			return true
		}
		if n := in.ID - lineTimer; n < step.TimerID(len(s.lines)) {
			i = int(n)
			s.renew(i, out)
		}
	case *step.ConnUp:
		if i = s.line(in.Conn); i >= 0 {
			s.lines[i].up = true
			s.renew(i, out)
			for k := range s.offers {
				s.offers[k].ask(in.Conn, out)
			}
		}
	case *step.ConnDown:
		s.settle(in.Conn)
		if i = s.line(in.Conn); i >= 0 {
			l := &s.lines[i]
			l.conn, l.up, l.wait = 0, false, min(max(2*l.wait, redialMin), redialMax)
			// Half of the wait is drawn, so that a service which comes back is not dialled by all at once.
			out.SetTimer(lineTimer+step.TimerID(i), l.wait-time.Duration(s.random.Int64N(int64(l.wait/2))))
		}
	case *step.Packet:
		if i = s.line(in.Conn); i >= 0 {
			s.lines[i].wait = 0
			s.served(in, out)
		}
	}
	return i >= 0
}

// Carry takes a neighbour's signal: one that it carried here, or one to pass on, which goes no further than that.
func (s *Signaler) Carry(from *Link, f *wire.Signal, out *step.Effects) {
	if f.Carried {
		if s.take(f, 0, from.Peer, out) { // a neighbour could make up any number of senders
			s.overlay.Send(from, step.Reliable, s.answer(f, out), out)
		}
		return
	}
	links := s.overlay.Links()
	i := slices.IndexFunc(links, func(l *Link) bool { return l.Peer == f.Peer && carries(l) })
	if i >= 0 && links[i].signals.take(s.overlay.now, carryEvery, answeredMax) {
		f.Carried, f.Peer = true, from.Peer
		s.overlay.Send(links[i], step.Reliable, f, out)
	}
}

// detour hands neighbours the offers that have waited long enough, and sets the timer for the next.
func (s *Signaler) detour(out *step.Effects) {
	next := never
	for i := range s.offers {
		o := &s.offers[i]
		if o.detour <= s.now {
			o.detour = never
			carriers := slices.DeleteFunc(slices.Clone(s.overlay.Links()), func(l *Link) bool { return !carries(l) })
			s.overlay.Broadcast(carriers[:min(len(carriers), maxCarriers)], step.Reliable, o.Signal, out)
		}
		next = min(next, o.detour)
	}
	if next != never {
		out.SetTimer(offerTimer, next-s.now)
	}
}

// renew dials a service, or registers with it.
func (s *Signaler) renew(i int, out *step.Effects) {
	l := &s.lines[i]
	if !l.up {
		l.conn = out.Dial(l.service)
		return
	}
	var f wire.Register
	spaces := s.overlay.cfg.Spaces
	for _, space := range spaces[:min(len(spaces), wire.MaxRegistered)] {
		f.Spaces = append(f.Spaces, space)
	}
	tellService(l.conn, &f, out)
	out.SetTimer(lineTimer+step.TimerID(i), renewal)
}

// served takes what a service sends, and ignores what is no signaling.
func (s *Signaler) served(in *step.Packet, out *step.Effects) {
	switch f, _ := wire.Decode(wire.V3, in.Bytes, &s.frame); f := f.(type) {
	case *wire.Registered:
		s.learn(f.Space, f.Peers...)
	case *wire.Signal:
		if s.take(f, in.Conn, f.Peer, out) {
			tellService(in.Conn, s.answer(f, out), out)
		}
	}
}

// take hands the browser a description that came over a line, or by a neighbour where that is 0. It tells whether an answer is to go back there.
func (s *Signaler) take(f *wire.Signal, over step.Conn, charged step.Addr, out *step.Effects) (answer bool) {
	if f.Type == step.Offer {
		if s.answered[over] == nil {
			s.answered[over] = answers{}
		}
		d, answered := step.Describe{Peer: f.Peer, Session: f.Session}, s.answered[over]
		again := slices.Contains(answered[charged], d)
		if !again && (len(answered[charged]) == answersEach || len(answered) == answeredMax) || !s.authentic(f, out) {
			return false
		}
		if !again {
			answered[charged] = append(answered[charged], d)
		}
		out.Describe(step.Offer, f.Peer, f.Session)
		return true
	}
	if o := s.offer(f.Session); o != nil && o.Peer == f.Peer && (f.Type == step.Answer && s.authentic(f, out) || f.Type == step.Rollback && o.denied(over)) {
		out.Describe(f.Type, f.Peer, f.Session)
		s.settle(f.Session)
	}
	return false
}

func (s *Signaler) line(c step.Conn) int {
	return slices.IndexFunc(s.lines, func(l line) bool { return l.conn == c })
}

func (s *Signaler) offer(c step.Conn) *offer {
	if i := slices.IndexFunc(s.offers, func(o offer) bool { return o.conn == c }); i >= 0 {
		return &s.offers[i]
	}
	return nil
}

func (s *Signaler) settle(c step.Conn) {
	s.offers = slices.DeleteFunc(s.offers, func(o offer) bool { return o.conn == c })
}

func (o *offer) ask(line step.Conn, out *step.Effects) {
	o.asked = append(o.asked, line)
	tellService(line, o.Signal, out)
}

// denied takes a service's word that it does not know the peer, and tells whether it was the last that might.
func (o *offer) denied(line step.Conn) bool {
	before := len(o.asked)
	o.asked = slices.DeleteFunc(o.asked, func(c step.Conn) bool { return c == line })
	return before > 0 && len(o.asked) == 0
}

func tellService(c step.Conn, f wire.Frame, out *step.Effects) {
	out.Send(c, step.Reliable, wire.Append(nil, wire.V3, f))
}

func carries(l *Link) bool { return l.Version >= wire.V3 && l.Roomy() }
