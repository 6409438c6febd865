// Package signaling checks connection setup through signaling services and relays.
package signaling

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Classes of the frames of signaling.
const (
	signalFrame = iota + 40
	registerFrame
	registeredFrame
)

// Checker judges that services carry session descriptions faithfully, and nothing else, and keep nothing (NET-2); that no
// browser is given a description that did not come, or in an honest peer's name one that is not hers (SEC-4); and that nodes find back to their services, neither hastily nor late.
type Checker struct {
	report.Builder
	truth truth.Index
	hosts []signaler                         // by host
	made  map[decode.SessionDescription]bool // by honest hosts

	setups                                                []time.Duration
	offers, served, detoured, rescued, named, due, forged int
}

// signaler is a host's part in signaling, in its present life.
type signaler struct {
	peers  map[step.Conn]sim.HostID
	dialed map[step.Conn]time.Duration // when, of those that it dialled
	lines  []redial                    // by service
	last   decode.Signal               // what the packet that it handles says,
	from   sim.HostID                  // and who sent it

	clients map[sim.HostID]*registration // of a service; nil at other hosts
}

type redial struct{ lost, wait time.Duration }

type registration struct {
	conn   step.Conn
	heard  time.Duration
	spaces []decode.Key
}

func New(t *truth.Truth) *Checker {
	return &Checker{Builder: report.Builder{CheckerName: "signaling"}, truth: truth.Index{Truth: t}, made: map[decode.SessionDescription]bool{}, hosts: make([]signaler, len(t.Hosts)+1)}
}

// Name implements sim.Checker.
func (s *Checker) Name() string { return s.CheckerName }

// Sample implements sim.Checker.
func (s *Checker) Sample(time.Duration, sim.View) {}

// Wants implements sim.Checker.
func (s *Checker) Wants() sim.Kinds {
	return sim.OnBoot | sim.OnDial | sim.OnDescribe | sim.OnConnUp | sim.OnConnDown | sim.OnClose | sim.OnPacket | sim.OnSend | sim.OnCommit | sim.OnRun
}

// Observe implements sim.Checker.
func (s *Checker) Observe(e *sim.Event) {
	h, serves := &s.hosts[e.Host], truth.IsHonestService(&s.truth.Signals, e.Host)
	if !serves && !s.truth.Host(e.Host).Honest {
		return
	}
	switch e.Kind {
	case sim.OnPacket:
		s.took(e, h, e.Input.(*step.Packet))
	case sim.OnSend:
		s.sent(e, h, e.Effect.(*step.Send))
	case sim.OnBoot:
		*h = signaler{peers: map[step.Conn]sim.HostID{}, dialed: map[step.Conn]time.Duration{}, lines: make([]redial, len(s.truth.Signals.Services))}
		if serves {
			h.clients = map[sim.HostID]*registration{}
		}
	case sim.OnDial:
		s.dials(e, h, e.Effect.(*step.Dial))
	case sim.OnDescribe:
		if d, l := e.Effect.(*step.Describe), &h.last; *d != (step.Describe{Type: l.Kind, Peer: sim.AddrOf(l.Peer), Session: l.Session}) {
			s.Fail(e.Key.At, e.ID(), "host %d gave its browser the %v of host %d that nobody had brought", e.Host, d.Type, d.Peer)
		} else if s.impersonates(e.Host, l) {
			s.Fail(e.Key.At, e.ID(), "host %d gave its browser as the %v of host %d one with another's fingerprint, which host %d brought: he sits in the middle", e.Host, d.Type, d.Peer, h.from)
		} else if d.Type == step.Answer && s.line(h, h.from) == nil {
			s.rescued++
		}
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		if h.peers[in.Conn] = sim.HostOf(in.Peer); serves {
			h.clients[sim.HostOf(in.Peer)] = &registration{conn: in.Conn, heard: e.Key.At}
		} else if at, ok := h.dialed[in.Conn]; ok {
			s.setups = append(s.setups, e.Key.At-at)
		}
	case sim.OnConnDown:
		s.parts(e, h, e.Input.(*step.ConnDown).Conn)
	case sim.OnClose:
		s.parts(e, h, e.Effect.(*step.Close).Conn)
	case sim.OnCommit, sim.OnRun:
		if serves {
			s.Fail(e.Key.At, e.ID(), "signaling service %d stores or computes; it is to do neither (NET-2)", e.Host)
		}
	}
}

// impersonates tells whether a host was brought a description in the name of an honest peer that never made it.
func (s *Checker) impersonates(to sim.HostID, x *decode.Signal) bool {
	return x.Carried && x.Kind != step.Rollback && s.truth.Host(x.Peer).Honest && !s.made[x.Description(x.Peer, to)]
}

// line is how a host stands with a service; nil for any other peer.
func (s *Checker) line(h *signaler, peer sim.HostID) *redial {
	if i := slices.Index(s.truth.Signals.Services, peer); i >= 0 {
		return &h.lines[i]
	}
	return nil
}

func (s *Checker) took(e *sim.Event, h *signaler, in *step.Packet) {
	class, f := decode.OpenV3Frame(in.Bytes)
	if h.last.Peer = 0; class < signalFrame || class > registeredFrame {
		return
	}
	if h.from = h.peers[in.Conn]; class == signalFrame {
		if h.last = f.Signal(); s.impersonates(e.Host, &h.last) {
			s.forged++
		}
	}
	if l := s.line(h, h.from); l != nil {
		l.wait = 0
	}
	if c := h.clients[h.from]; c != nil {
		if c.heard = e.Key.At; class == registerFrame && c.spaces == nil {
			for n := f.Number(0); n > 0 && len(f.Rest) >= 32; n-- {
				c.spaces = append(c.spaces, decode.Key(f.Take(32)))
			}
		}
	}
}

func (s *Checker) sent(e *sim.Event, h *signaler, out *step.Send) {
	class, f := decode.OpenV3Frame(out.Bytes)
	switch to, serves := h.peers[out.Conn], h.clients != nil; {
	case class == signalFrame:
		if x := f.Signal(); x.Carried || serves {
			s.carries(e, h, x, to)
		} else {
			s.made[x.Description(e.Host, x.Peer)] = true
		}
	case serves && class == registeredFrame:
		s.introduces(e, h, f, to)
	case serves || class != registerFrame && s.line(h, to) != nil:
		s.Fail(e.Key.At, e.ID(), "host %d sent host %d %d bytes that are no signaling; a service is to carry nothing else (NET-2)", e.Host, to, len(out.Bytes))
	}
}

// carries judges that a service or a neighbour passes on what it was just given, to whom that is for, in its sender's name.
func (s *Checker) carries(e *sim.Event, h *signaler, x decode.Signal, to sim.HostID) {
	switch l := &h.last; {
	case x.Kind == step.Rollback && l.Kind == step.Offer && to == h.from && x.Peer == l.Peer && h.clients[x.Peer] == nil:
	case to != l.Peer || x.Peer != h.from || x.Kind != l.Kind || x.Session != l.Session || !bytes.Equal(x.Sdp, l.Sdp):
		s.Fail(e.Key.At, e.ID(), "host %d was given host %d's %v for host %d, and handed host %d what it calls host %d's %v", e.Host, h.from, l.Kind, l.Peer, to, x.Peer, x.Kind)
	case h.clients != nil:
		s.served++
	default:
		s.detoured++
	}
}

// introduces judges that a service names only other clients that it has now, and who said that they hold the space.
func (s *Checker) introduces(e *sim.Event, h *signaler, f decode.Frame, to sim.HostID) {
	var space decode.Key
	copy(space[:], f.Take(32))
	for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
		s.named++
		peer := sim.HostID(f.Number(0))
		if c := h.clients[peer]; c == nil || peer == to || !slices.Contains(c.spaces, space) {
			s.Fail(e.Key.At, e.ID(), "signaling service %d told host %d of host %d, which is no other client of it in space %x", e.Host, to, peer, space[:4])
		}
	}
}

// dials judges the wait before a service is dialled again.
func (s *Checker) dials(e *sim.Event, h *signaler, d *step.Dial) {
	at := e.Key.At
	h.peers[d.Conn] = sim.HostOf(d.Peer)
	switch l := s.line(h, sim.HostOf(d.Peer)); {
	case l == nil:
		s.offers++
		h.dialed[d.Conn] = at
	case l.wait > 0:
		if s.due++; at < l.lost+l.wait/2 || at > l.lost+l.wait+truth.TimerSlack && !s.truth.Backgrounded(e.Host, l.lost, at) {
			s.Fail(at, e.ID(), "host %d dialled signaling service %d again after %v; it was to wait %v to %v", e.Host, d.Peer, at-l.lost, l.wait/2, l.wait)
		}
	}
}

// parts takes in that a connection is gone, and judges that a service keeps an honest client for its lease.
func (s *Checker) parts(e *sim.Event, h *signaler, conn step.Conn) {
	at, peer, f := e.Key.At, h.peers[conn], &s.truth.Signals
	delete(h.peers, conn)
	delete(h.dialed, conn)
	if l := s.line(h, peer); l != nil {
		l.lost, l.wait = at, min(max(2*l.wait, f.RedialMin), f.RedialMax)
	}
	if c := h.clients[peer]; c != nil && c.conn == conn {
		delete(h.clients, peer)
		if e.Kind == sim.OnClose && at < c.heard+f.Lease && s.truth.Host(peer).Honest {
			s.Fail(at, e.ID(), "signaling service %d shut host %d out %v after it last spoke; the lease is %v", e.Host, peer, at-c.heard, f.Lease)
		}
	}
}

// Verdict implements sim.Checker. Once all has settled, every honest host keeps up its registration with each service.
func (s *Checker) Verdict(end sim.End) sim.Verdict {
	settled := end.At >= s.truth.Calm+s.truth.Settle()
	n := &s.truth.Net
	quiet := s.truth.Signals.Renewal + truth.TimerSlack + n.Latency + time.Duration(truth.MaxResends(n, 1))*n.RTO
	for _, service := range s.truth.Signals.Services {
		for h := sim.HostID(1); settled && truth.IsHonestService(&s.truth.Signals, service) && end.View.Up(service) && int(h) < len(s.hosts); h++ {
			if c := s.hosts[service].clients[h]; s.truth.Host(h).Honest && end.View.Up(h) && (c == nil || end.At > c.heard+quiet) {
				s.Fail(end.At, "", "host %d has not registered with signaling service %d in the last %v of the calm", h, service, quiet)
			}
		}
	}
	s.Checked = s.served + s.detoured
	s.Percentiles("connection set-up", s.setups, s.offers)
	s.Metric("answers brought by neighbours", float64(s.rescued), "")
	return s.Build(end, report.Counts(s.served, "descriptions carried by services", s.detoured, "by neighbours", s.named, "holders named", s.due, "redials", s.forged, "forged ones refused"))
}
