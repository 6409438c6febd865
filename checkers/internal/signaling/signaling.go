// Package signaling checks connection setup through signaling services and relays.
package signaling

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Frame classes of the signaling protocol.
const (
	signalFrame = iota + 40
	registerFrame
	registeredFrame
)

// Checker verifies that signaling services forward session descriptions faithfully and do nothing else (NET-2), that no
// browser is given a forged description (SEC-4), and that nodes reconnect to their services neither too soon nor too late.
type Checker struct {
	report.Builder
	props   properties
	truth   truth.Index
	conns   *model.Connections
	hosts   []signaler                                  // by host
	made    map[decode.SessionDescription]time.Duration // when an honest host last sent each
	upSince map[sim.HostID]time.Duration                // of the hosts that are running

	setups                                                []delays.Sample
	offers, served, detoured, rescued, named, due, forged int
}

// signaler is a host's signaling state since its last boot.
type signaler struct {
	redials []redial      // by service
	last    decode.Signal // the signal in the packet that it is handling
	from    sim.HostID    // the sender of that packet

	pausedUntil time.Duration // when it returns to the services that it has left because its peers were late

	negotiates bool             // it has asked its browser for an offer, as from release 4 on
	described  sim.Key          // the last step in which its browser reported a description
	offered    map[offerID]bool // the authentic offers with SDP that it has received
	limited    *limitedHost     // nil until a dial fails with AtLimit

	clients  map[sim.HostID]*registration // of a service; nil at other hosts
	replaced step.Conn                    // of a service: the connection of a client that opened another in the last step
}

// redial is when a host lost a service, and its current back-off.
type redial struct{ lost, wait time.Duration }

// registration is what a service knows of a client.
type registration struct {
	conn   step.Conn
	heard  time.Duration
	spaces []decode.Key
}

// New returns the signaling checker.
func New(t *truth.Truth, conns *model.Connections) *Checker {
	s := &Checker{
		Builder: report.Builder{CheckerName: "signaling"}, truth: truth.Index{Truth: t}, conns: conns,
		made: map[decode.SessionDescription]time.Duration{}, hosts: make([]signaler, len(t.Hosts)+1),
		upSince: map[sim.HostID]time.Duration{},
	}
	s.props = report.Declare(&s.Builder, declareProperties)
	return s
}

// Wants implements sim.Checker.
func (s *Checker) Wants() sim.Kinds {
	return model.ConnEvents | sim.OnDescribe | sim.OnDescribed | sim.OnPacket | sim.OnSend | sim.OnCommit | sim.OnRun
}

// Observe implements sim.Checker.
func (s *Checker) Observe(e *sim.Event) {
	if e = s.conns.Frames.Whole(e); e == nil {
		return
	}
	change := s.conns.Record(e)
	if e.Kind == sim.OnBoot {
		s.upSince[e.Host] = e.Key.At
	}
	if e.Kind == sim.OnCrash {
		delete(s.upSince, e.Host)
		s.missSetups(e.Host, change.Ended, delays.HostDown)
		return
	}
	h, serves := &s.hosts[e.Host], truth.IsHonestService(&s.truth.Signals, e.Host)
	if !serves && !s.truth.Host(e.Host).Honest {
		return
	}
	if h.replaced != 0 && e.Index < 0 && e.Kind != sim.OnBoot {
		s.checkReplaced(e, h)
	}
	switch e.Kind {
	case sim.OnPacket:
		if serves {
			s.props.statelessService.Check() // each packet is an occasion to store or compute
		}
		s.onPacket(e, h, e.Input.(*step.Packet))
	case sim.OnSend:
		s.onSend(e, h, e.Effect.(*step.Send))
	case sim.OnBoot:
		*h = signaler{redials: make([]redial, len(s.truth.Signals.Services))}
		if h.offered = map[offerID]bool{}; serves {
			h.clients = map[sim.HostID]*registration{}
		}
	case sim.OnDial:
		s.onDial(e, h, e.Effect.(*step.Dial))
	case sim.OnDescribe:
		s.onDescribe(e, h, e.Effect.(*step.Describe))
	case sim.OnDescribed:
		h.described, h.last.Peer = e.Key, 0
	case sim.OnConnUp:
		if c := change.Opened; serves {
			if former := h.clients[c.Peer]; former != nil {
				h.replaced = former.conn
			}
			h.clients[c.Peer] = &registration{conn: c.ID, heard: e.Key.At}
		} else if s.isSetup(e.Host, c) {
			s.setups = append(s.setups, delays.Work{Host: e.Host, Begin: c.DialedAt}.EndingAt(e.Key.At))
		}
	case sim.OnConnDown:
		if serves && len(change.Ended) > 0 && e.Input.(*step.ConnDown).Reason == step.Overflow {
			s.props.noOverflow.Fail(report.On(e, e.Host, change.Ended[0].Peer),
				"host %d, a signaling service, overflowed its connection to host %d", e.Host, change.Ended[0].Peer)
		}
		s.missSetups(e.Host, change.Ended, delays.NoAnswer)
	case sim.OnClose:
		s.missSetups(e.Host, change.Ended, delays.Cancelled)
	case sim.OnCommit, sim.OnRun:
		if serves {
			s.props.statelessService.Fail(report.On(e, e.Host), "host %d, a signaling service, wrote to disk or computed", e.Host)
		}
	}
	for _, c := range change.Ended {
		s.onDisconnect(e, h, c)
	}
}

// checkReplaced checks, after the step in which a client connected again, that the service closed its former connection.
func (s *Checker) checkReplaced(e *sim.Event, h *signaler) {
	s.props.oneConnection.Check()
	if peer := s.conns.Peer(e.Host, h.replaced); peer != 0 {
		s.props.oneConnection.Fail(report.At(e.Key.At, e.Host, peer),
			"host %d, a signaling service, kept two connections from host %d", e.Host, peer)
	}
	h.replaced = 0
}

// redialState returns a host's back-off for a service, or nil if the peer is not a service.
func (s *Checker) redialState(h *signaler, peer sim.HostID) *redial {
	if i := slices.Index(s.truth.Signals.Services, peer); i >= 0 {
		return &h.redials[i]
	}
	return nil
}

func (s *Checker) onPacket(e *sim.Event, h *signaler, in *step.Packet) {
	class, f := decode.OpenV3Frame(in.Bytes)
	if class == pruneFrame && h.limited != nil {
		h.limited.pruned = true
	}
	if h.last.Peer = 0; class < signalFrame || class > registeredFrame {
		return
	}
	if h.from = s.conns.Peer(e.Host, in.Conn); class == signalFrame {
		s.onSignal(e.Host, h, f.Signal())
	}
	if l := s.redialState(h, h.from); l != nil {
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

func (s *Checker) onSend(e *sim.Event, h *signaler, out *step.Send) {
	class, f := decode.OpenV3Frame(out.Bytes)
	to, serves := s.conns.Peer(e.Host, out.Conn), h.clients != nil
	viaService := serves || s.redialState(h, to) != nil
	if serves {
		s.props.noOverflow.Check()
	}
	if viaService {
		s.props.onlySignaling.Check()
	}
	switch {
	case class == signalFrame:
		if x := f.Signal(); x.Carried || serves {
			s.checkForwarded(e, h, x, to)
		} else {
			s.made[x.Description(e.Host, x.Peer)] = e.Key.At
		}
	case serves && class == registeredFrame:
		s.checkIntroductions(e, h, f, to)
	case serves || viaService && class != registerFrame:
		s.props.onlySignaling.Fail(report.On(e, e.Host, to),
			"host %d sent host %d %d bytes that are not signaling, on a connection of a signaling service", e.Host, to, len(out.Bytes))
	}
}

// checkForwarded checks that a service or a neighbour forwards what it has just received, to the addressee and in the
// sender's name. It may instead return a rollback for an offer to a peer that is not its client.
func (s *Checker) checkForwarded(e *sim.Event, h *signaler, x decode.Signal, to sim.HostID) {
	s.props.faithfulForwarding.Check()
	switch l := &h.last; {
	case x.Kind == step.Rollback && l.Kind == step.Offer && to == h.from && x.Peer == l.Peer && h.clients[x.Peer] == nil:
	case to != l.Peer || x.Peer != h.from || x.Kind != l.Kind || x.Session != l.Session || !bytes.Equal(x.Sdp, l.Sdp):
		s.props.faithfulForwarding.Fail(report.On(e, e.Host, h.from, l.Peer, to, x.Peer).
			Want("the unchanged %v of host %d for host %d", l.Kind, h.from, l.Peer).Got("the %v of host %d for host %d", x.Kind, x.Peer, to),
			"host %d altered or misdirected a session description", e.Host)
	case h.clients != nil:
		s.served++
	default:
		s.detoured++
	}
}

// checkIntroductions checks that a service names only other current clients that registered for the space.
func (s *Checker) checkIntroductions(e *sim.Event, h *signaler, f decode.Frame, to sim.HostID) {
	var space decode.Key
	copy(space[:], f.Take(32))
	for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
		s.named++
		s.props.validIntroductions.Check()
		peer := sim.HostID(f.Number(0))
		if c := h.clients[peer]; c == nil || peer == to || !slices.Contains(c.spaces, space) {
			s.props.validIntroductions.Fail(report.On(e, e.Host, to, peer).Space(space),
				"host %d, a signaling service, introduced host %d to host %d, which is not another client in space %x",
				e.Host, to, peer, space[:4])
		}
	}
}

// onDial checks the back-off before a service is dialled again. A background tab may be late, but not early.
func (s *Checker) onDial(e *sim.Event, h *signaler, d *step.Dial) {
	at := e.Key.At
	h.negotiates = h.negotiates || d.Negotiate
	switch l := s.redialState(h, sim.HostOf(d.Peer)); {
	case l == nil:
		s.offers++
	case l.wait > 0:
		s.due++
		early, late := at < l.lost+l.wait/2, at > l.lost+l.wait+truth.TimerSlack
		if late && at <= s.truth.Clock(e.Host, truth.Timers).Deadline(l.lost, l.wait+truth.TimerSlack) {
			s.props.redialBackoff.Skip(truth.SkipPaused)
			return
		}
		s.props.redialBackoff.Check()
		if early || late {
			s.props.redialBackoff.Fail(report.On(e, e.Host, sim.HostOf(d.Peer)).Want("%v to %v", l.wait/2, l.wait).Got("%v", at-l.lost),
				"host %d redialled signaling service %d outside its back-off", e.Host, d.Peer)
		}
	}
}

// onDisconnect records the end of a connection, and checks that a service keeps an honest client for its lease.
func (s *Checker) onDisconnect(e *sim.Event, h *signaler, conn *model.Conn) {
	at, peer, f := e.Key.At, conn.Peer, &s.truth.Signals
	h.recordEnd(e, peer)
	if l := s.redialState(h, peer); l != nil {
		l.lost, l.wait = at, min(max(2*l.wait, f.RedialMin), f.RedialMax)
		mayShedCalls := slices.ContainsFunc(truth.ReleasesOf(s.truth.Host(e.Host)), func(r truth.Release) bool { return r.Compiled })
		if e.Kind == sim.OnClose && mayShedCalls && s.conns.Stalls.HadLaggingPeer(e.Host, at, at) { // v0.6 does so on a slow link
			l.wait = s.truth.Node.LongestWait
			h.pausedUntil = at + l.wait
		}
	}
	if c := h.clients[peer]; c != nil && c.conn == conn.ID {
		delete(h.clients, peer)
		if e.Kind != sim.OnClose || !s.truth.Host(peer).Honest {
			return
		}
		s.props.clientLease.Check()
		if at < c.heard+f.Lease {
			s.props.clientLease.Fail(report.On(e, e.Host, peer).Want("at least %v of silence", f.Lease).Got("%v", at-c.heard),
				"host %d, a signaling service, disconnected host %d before its lease expired", e.Host, peer)
		}
	}
}

// checkRegistrations checks that, once the network has settled, every honest host keeps renewing its registration with
// each honest service.
func (s *Checker) checkRegistrations(end sim.End) {
	settled := end.At >= s.truth.Calm+s.truth.Settle()
	n := &s.truth.Net
	quiet := s.truth.Signals.Renewal + truth.TimerSlack + n.Latency + time.Duration(truth.MaxResends(n, 1))*n.RTO
	for _, service := range s.truth.Signals.Services {
		for h := sim.HostID(1); truth.IsHonestService(&s.truth.Signals, service) && int(h) < len(s.hosts); h++ {
			switch {
			case !s.truth.Host(h).Honest:
			case !s.truth.InCore(h):
				s.props.registration.Skip(truth.SkipOutsideCore)
			case !settled:
				s.props.registration.Skip("run cut short")
			case !end.View.Up(service) || !end.View.Up(h):
				s.props.registration.Skip("host down")
			case s.hosts[h].pausedUntil > 0 && end.At < s.hosts[h].pausedUntil+s.truth.Node.LongestWait:
				s.props.registration.Skip("it has left the services for a while")
			default:
				s.props.registration.Check()
				if c := s.hosts[service].clients[h]; c == nil || end.At > c.heard+quiet {
					s.props.registration.Fail(report.At(end.At, h, service),
						"host %d did not register with signaling service %d in the last %v of the run", h, service, quiet)
				}
			}
		}
	}
}

// Verdict implements sim.Checker.
func (s *Checker) Verdict(end sim.End) sim.Verdict {
	s.checkRegistrations(end)
	s.Checked = s.served + s.detoured
	for h := range s.hosts {
		s.missSetups(sim.HostID(h), s.conns.All(sim.HostID(h)), delays.Open)
	}
	s.Percentiles("connection set-up", s.setups, s.offers)
	s.Metric("answers brought by neighbours", float64(s.rescued), "")
	return s.Build(end, report.Counts(s.served, "descriptions carried by services", s.detoured, "by neighbours", s.named, "holders named", s.due, "redials", s.forged, "forged ones refused"))
}
