package overlay

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Signaling is the server configuration that a node gets from static hosting (NET-2).
type Signaling struct {
	Services []step.Addr // signaling services; any one that both ends reach is enough
	Servers  []step.Addr // peers with a public address, which are dialled without an offer
	Address

	// Negotiate makes the signals carry the driver's own session descriptions. A node sets it from release 4 on.
	Negotiate bool
}

// Signaler is the Dialer of a browser. It stays registered with all services and sends each offer through all of them.
// If none brings an answer, it falls back to its neighbours, which relay the offer if they have a link to the
// recipient.
type Signaler struct {
	ed25519   op.Ed25519
	servers   []step.Addr
	address   Address
	negotiate bool
	nonce     [nonceBytes]byte // of this boot
	services  []serviceConn
	offers    []offer                      // awaiting answers
	answered  map[step.Conn]answeredOffers // by service connection; key 0 is for offers relayed by neighbours
	answering map[sessionID]*pendingAnswers
	callers   callers       // empty without negotiate, where an offerID does not tell boots apart
	periodEnd time.Duration // when answered is next reset
	now       time.Duration
	overlay   *Overlay
	learn     func(op.SpaceID, ...step.Addr)
	random    *rand.Rand
	frame     wire.Holder
}

// serviceConn is the connection to one signaling service.
type serviceConn struct {
	service step.Addr
	conn    step.Conn // 0 while waiting to redial
	up      bool
	wait    time.Duration // the last redial delay; 0 once the service has responded
}

type offer struct {
	conn         step.Conn
	*wire.Signal               // without SDP until the driver has made the offer
	fallbackAt   time.Duration // when to try the neighbours
	asked        []step.Conn   // services it was sent through that have not reported the peer unknown
}

const (
	renewInterval = timing.SignalRenewal
	fallbackDelay = 2 * time.Second // wait for an answer through the services before trying neighbours
	maxRelays     = 32              // neighbours asked to relay one offer
	redialMin     = timing.SignalRedialMin
	redialMax     = timing.SignalRedialMax

	// Limits on the offers answered per renewInterval. Each answer occupies a connection in the browser for a while.
	maxAnswersPerPeer = limits.SignalAnswers
	maxAnsweredPeers  = limits.SignalCallers

	// Signals are relayed to a neighbour in a burst of maxAnsweredPeers, then at this interval. The neighbour would
	// disconnect a node that relayed a flood.
	relayInterval = renewInterval / maxAnsweredPeers

	serviceTimer = step.TimerID('S') << 56 // plus the service's index
	offerTimer   = serviceTimer | 1<<32
	never        = time.Duration(math.MaxInt64)
)

// NewSignaler returns a Signaler that calls learn with the replicas of a space that services introduce.
func NewSignaler(cfg Signaling, random *rand.Rand, learn func(op.SpaceID, ...step.Addr)) *Signaler {
	s := &Signaler{servers: cfg.Servers, address: cfg.Address, random: random, learn: learn, callers: callers{}}
	s.ed25519 = op.StandardEd25519{}
	s.negotiate, s.answering = cfg.Negotiate, map[sessionID]*pendingAnswers{}
	for i := range s.nonce {
		s.nonce[i] = byte(random.Uint32())
	}
	for _, service := range cfg.Services {
		s.services = append(s.services, serviceConn{service: service})
	}
	return s
}

// Start dials the services. It must be called before the overlay dials any peer.
func (s *Signaler) Start(o *Overlay, out *step.Effects) {
	s.overlay = o
	for i := range s.services {
		s.renew(i, out)
	}
}

// Dial opens a connection and, unless the peer is a server, sends it an offer as soon as there is one.
func (s *Signaler) Dial(peer step.Addr, out *step.Effects) step.Conn {
	conn := out.Dial(peer)
	if slices.Contains(s.servers, peer) {
		return conn
	}
	s.offers = append(s.offers, offer{conn: conn, Signal: &wire.Signal{Peer: peer, Type: step.Offer, Session: conn}, fallbackAt: never})
	if s.negotiate {
		out.List[len(out.List)-1].(*step.Dial).Negotiate = true
	} else {
		s.sendOffer(s.offer(conn), "", out)
	}
	return conn
}

// sendOffer signs an offer and sends it through the services or, if none is connected, through the neighbours.
func (s *Signaler) sendOffer(o *offer, sdp string, out *step.Effects) {
	if !s.sign(o.Signal, sdp, nil, out) {
		out.Describe(step.Rollback, o.Peer, o.conn)
		s.dropOffer(o.conn)
		return
	}
	o.fallbackAt = s.now
	for _, l := range s.services {
		if l.up {
			o.sendVia(l.conn, out)
			o.fallbackAt = s.now + fallbackDelay
		}
	}
	s.relayViaNeighbours(out)
}

// Close closes a connection or withdraws its offer.
func (s *Signaler) Close(c step.Conn, out *step.Effects) {
	s.dropOffer(c)
	out.Close(c)
}

// Step must see every input first. It reports whether it consumed the input: one of its timers, a local
// description, or an event on a service connection.
func (s *Signaler) Step(now time.Duration, in step.Input, out *step.Effects) (own bool) {
	if s.now = now; now >= s.periodEnd {
		s.answered, s.periodEnd = map[step.Conn]answeredOffers{}, now+renewInterval
		maps.DeleteFunc(s.answering, func(_ sessionID, p *pendingAnswers) bool { return now >= p.expires })
		s.callers.expire(now)
	}
	i := -1
	switch in := in.(type) {
	case *step.Timer:
		if in.ID == offerTimer {
			s.relayViaNeighbours(out)
			return true
		}
		if n := in.ID - serviceTimer; n < step.TimerID(len(s.services)) {
			i = int(n)
			s.renew(i, out)
		}
	case *step.Described:
		if in.Type == step.Answer {
			s.onLocalAnswer(in, out)
		} else if o := s.offer(in.Session); o != nil && o.SDP == nil && in.SDP != "" {
			s.sendOffer(o, in.SDP, out)
		}
		return true
	case *step.ConnUp:
		s.callers.onConnUp(in)
		if i = s.serviceIndex(in.Conn); i >= 0 {
			s.services[i].up = true
			s.renew(i, out)
			for k := range s.offers {
				if o := &s.offers[k]; o.SDP != nil {
					o.sendVia(in.Conn, out)
				}
			}
		}
	case *step.ConnDown:
		s.dropOffer(in.Conn)
		if i = s.serviceIndex(in.Conn); i >= 0 {
			l := &s.services[i]
			l.conn, l.up, l.wait = 0, false, min(max(2*l.wait, redialMin), redialMax)
			// Jitter half of the delay, so that a recovering service is not dialled by all nodes at once.
			out.SetTimer(serviceTimer+step.TimerID(i), l.wait-time.Duration(s.random.Int64N(int64(l.wait/2))))
		}
	case *step.Packet:
		if i = s.serviceIndex(in.Conn); i >= 0 {
			s.services[i].wait = 0
			s.onServicePacket(in, out)
		}
	}
	return i >= 0
}

// Carry handles a signal from a neighbour: either one relayed to this node, or one to relay. A signal is relayed for
// one hop only.
func (s *Signaler) Carry(from *Link, f *wire.Signal, out *step.Effects) {
	if f.Carried {
		s.onDescription(f, route{neighbour: from}, from.Peer, out) // charge the neighbour, which could invent any number of senders
		return
	}
	links := s.overlay.Links()
	i := slices.IndexFunc(links, func(l *Link) bool { return l.Peer == f.Peer && canRelay(l) })
	if i < 0 {
		return
	}
	if links[i].signals.take(s.overlay.now, relayInterval, maxAnsweredPeers) {
		f.Carried, f.Peer = true, from.Peer
		s.overlay.Send(links[i], step.Reliable, f, out)
	}
}

// relayViaNeighbours sends overdue offers to the neighbours and sets the timer for the next.
func (s *Signaler) relayViaNeighbours(out *step.Effects) {
	next := never
	for i := range s.offers {
		o := &s.offers[i]
		if o.fallbackAt <= s.now {
			o.fallbackAt = never
			relays := s.relaysTo(o.Peer)
			if len(relays) > 1 && s.overlay.isLeaf {
				relays = relays[s.random.IntN(len(relays)):][:1] // the answer is probably just queued
			}
			s.overlay.Broadcast(relays[:min(len(relays), maxRelays)], step.Reliable, o.Signal, out)
		}
		next = min(next, o.fallbackAt)
	}
	if next != never {
		out.SetTimer(offerTimer, next-s.now)
	}
}

// relaysTo returns one link to each neighbour that might relay an offer to a peer. Of two links it takes the one last
// heard, since the other may date from before the neighbour's restart.
func (s *Signaler) relaysTo(recipient step.Addr) (relays []*Link) {
	for _, l := range s.overlay.Links() {
		if !canRelay(l) || l.Peer == recipient {
			continue
		}
		i := slices.IndexFunc(relays, func(k *Link) bool { return k.Peer == l.Peer })
		if i < 0 {
			relays = append(relays, l)
		} else if l.lastHeard >= relays[i].lastHeard {
			relays[i] = l
		}
	}
	return relays
}

// renew dials a service, or registers with it if connected.
func (s *Signaler) renew(i int, out *step.Effects) {
	l := &s.services[i]
	if !l.up {
		l.conn = out.Dial(l.service)
		return
	}
	var f wire.Register
	spaces := s.overlay.cfg.Spaces
	for _, space := range spaces[:min(len(spaces), wire.MaxRegistered)] {
		f.Spaces = append(f.Spaces, space)
	}
	sendToService(l.conn, &f, out)
	out.SetTimer(serviceTimer+step.TimerID(i), renewInterval)
}

// onServicePacket handles a packet from a service, ignoring anything other than signaling.
func (s *Signaler) onServicePacket(in *step.Packet, out *step.Effects) {
	switch f, _ := wire.Decode(wire.V3, in.Bytes, &s.frame); f := f.(type) {
	case *wire.Registered:
		s.learn(f.Space, f.Peers...)
	case *wire.Signal:
		s.onDescription(f, route{service: in.Conn}, f.Peer, out)
	}
}

// onDescription passes to the browser a description that arrived from a service or a neighbour.
func (s *Signaler) onDescription(f *wire.Signal, from route, charged step.Addr, out *step.Effects) {
	if f.Type == step.Offer {
		s.onOffer(f, from, charged, out)
		return
	}
	o := s.offer(f.Session)
	if o == nil || o.SDP == nil || o.Peer != f.Peer {
		return
	}
	var sdp string
	var ok bool
	if f.Type == step.Answer {
		sdp, ok = s.verify(f, out)
	} else {
		ok = o.onUnknownPeer(from.service)
	}
	if ok {
		describe(f.Type, f.Peer, f.Session, sdp, out)
		s.dropOffer(f.Session)
	}
}

func describe(t step.SDPType, peer step.Addr, session step.Conn, sdp string, out *step.Effects) {
	out.List = append(out.List, &step.Describe{Type: t, Peer: peer, Session: session, SDP: sdp})
}

func (s *Signaler) serviceIndex(c step.Conn) int {
	return slices.IndexFunc(s.services, func(l serviceConn) bool { return l.conn == c })
}

func (s *Signaler) offer(c step.Conn) *offer {
	if i := slices.IndexFunc(s.offers, func(o offer) bool { return o.conn == c }); i >= 0 {
		return &s.offers[i]
	}
	return nil
}

func (s *Signaler) dropOffer(c step.Conn) {
	s.offers = slices.DeleteFunc(s.offers, func(o offer) bool { return o.conn == c })
}

func (o *offer) sendVia(conn step.Conn, out *step.Effects) {
	o.asked = append(o.asked, conn)
	sendToService(conn, o.Signal, out)
}

// onUnknownPeer records that a service does not know the peer, and reports whether it was the last service that might have.
func (o *offer) onUnknownPeer(conn step.Conn) bool {
	before := len(o.asked)
	o.asked = slices.DeleteFunc(o.asked, func(c step.Conn) bool { return c == conn })
	return before > 0 && len(o.asked) == 0
}

func sendToService(c step.Conn, f wire.Frame, out *step.Effects) {
	out.Send(c, step.Reliable, wire.Append(nil, wire.V3, f))
}

func canRelay(l *Link) bool { return l.Version >= wire.V3 && l.Roomy() }
