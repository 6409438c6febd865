package overlay

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// answerTimeout is how long a node waits for its driver's answer. A driver gathers candidates for at most 2 s, and reports
// nothing if it cannot answer.
const answerTimeout = 5 * time.Second

// sessionID is how a Described input names a peer's dial.
type sessionID struct {
	peer    step.Addr
	session step.Conn
}

// offerID identifies an offer. Session numbers restart at each boot, and each new description takes a new connection.
type offerID struct {
	sessionID
	digest [sha256.Size]byte // of the signed description; zero without Negotiate
}

// answeredOffers holds the offers answered in this period, by the peer they are charged to. Each service has its own,
// because a service could fill it by replaying old offers.
type answeredOffers map[step.Addr][]offerID

// route is the way that a signal came: one of the fields is set.
type route struct {
	service   step.Conn
	neighbour *Link
}

// receivedOffer is a verified offer.
type receivedOffer struct {
	offerID
	nonce  [nonceBytes]byte
	sdp    string
	routes []route // each gets the answer
}

// pendingAnswers holds the unanswered offers of one sessionID. There are several if a relay replays an offer of the peer's
// earlier boot. The driver has only the first, because its answer would not say which one it is for.
type pendingAnswers struct {
	offers  []receivedOffer
	expires time.Duration
}

// onOffer verifies an offer that is within the limits, and passes it to the driver.
func (s *Signaler) onOffer(f *wire.Signal, from route, charged step.Addr, out *step.Effects) {
	if s.answered[from.service] == nil {
		s.answered[from.service] = answeredOffers{}
	}
	id, answered := offerID{sessionID: sessionID{f.Peer, f.Session}}, s.answered[from.service]
	if s.negotiate {
		id.digest = sha256.Sum256(f.SDP)
	}
	if s.callers.isConnected(id) {
		return
	}
	again := slices.Contains(answered[charged], id)
	if !again && (len(answered[charged]) == maxAnswersPerPeer || len(answered) == maxAnsweredPeers) {
		return
	}
	sdp, ok := s.verify(f, out)
	if !ok {
		return
	}
	if !again {
		answered[charged] = append(answered[charged], id)
	}
	if s.negotiate {
		s.callers.onOffer(id, s.now)
	}
	o := receivedOffer{offerID: id, nonce: [nonceBytes]byte(f.SDP), sdp: sdp, routes: []route{from}}
	if sdp == "" { // one end is of release 3, and leaves the descriptions to the environment
		out.Describe(step.Offer, f.Peer, f.Session)
		s.sendAnswer(&o, "", out)
		return
	}
	p := s.answering[id.sessionID]
	if p == nil || s.now >= p.expires {
		p = &pendingAnswers{offers: []receivedOffer{o}}
		s.answering[id.sessionID] = p
		s.askDriver(p, out)
	} else if i := slices.IndexFunc(p.offers, func(o receivedOffer) bool { return o.offerID == id }); i < 0 {
		p.offers = append(p.offers, o)
	} else if !slices.Contains(p.offers[i].routes, from) {
		p.offers[i].routes = append(p.offers[i].routes, from)
	}
}

// askDriver requests the answer to the first offer.
func (s *Signaler) askDriver(p *pendingAnswers, out *step.Effects) {
	o := &p.offers[0]
	p.expires = s.now + answerTimeout
	describe(step.Offer, o.peer, o.session, o.sdp, out)
}

// onLocalAnswer sends the driver's answer.
func (s *Signaler) onLocalAnswer(in *step.Described, out *step.Effects) {
	id := sessionID{in.Peer, in.Session}
	p := s.answering[id]
	if p == nil {
		return
	}
	if in.SDP != "" {
		s.sendAnswer(&p.offers[0], in.SDP, out)
	}
	if p.offers = p.offers[1:]; len(p.offers) > 0 {
		s.askDriver(p, out)
	} else {
		delete(s.answering, id)
	}
}

// sendAnswer signs an answer and sends it back on those of the offer's routes that are still open.
func (s *Signaler) sendAnswer(o *receivedOffer, sdp string, out *step.Effects) {
	f := &wire.Signal{Peer: o.peer, Type: step.Answer, Session: o.session}
	if !s.sign(f, sdp, o.nonce[:], out) {
		return
	}
	for _, r := range o.routes {
		switch l := r.neighbour; {
		case l == nil && s.serviceIndex(r.service) >= 0:
			sendToService(r.service, f, out)
		case l != nil && s.overlay.Link(l.Conn) == l:
			s.overlay.Send(l, step.Reliable, f, out)
		}
	}
}
