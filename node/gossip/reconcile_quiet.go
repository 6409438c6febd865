package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// The link to a sampled anchor is quiet: neither end polls it, so that it costs an idle space almost nothing. Instead, each end
// notifies the other when its log has grown. The anchor is not told its role. It takes any peer for such a listener that has sent
// it a frontier without being its neighbour, and has then been silent.
const (
	notifyPeriods  = idlePeriods / 2 // between two notifications on a link
	listenInterval = 2 * time.Minute // between an idle listener's frontiers; the anchor closes a link that is unused for longer
	listenLease    = 3 * time.Minute // for which a frontier makes its sender a listener
	supplierMemory = time.Minute     // for which a sampled anchor is polled after it has supplied what the neighbours did not
)

// quietState is the part of a partner that concerns quiet links.
type quietState struct {
	listensUntil  time.Duration // 0 if it has sent no frontier as a stranger
	heardPeriod   int           // in which it last did
	notifiedCount int           // the size of the log at the last notification
	notifiedAt    time.Duration
	polledUntil   time.Duration
	hasSentNews   bool // the log has grown since this node first sent it a frontier
	isPollOpen    bool // its last poll awaits news; see owesAnswer
}

// noteListener records a frontier of a partner that is no neighbour.
func (s *spaceSync) noteListener(p *partner) {
	if !p.link.Serves(s.log.ID) {
		p.listensUntil, p.heardPeriod = s.now+listenLease, s.periods
		p.isPollOpen = len(p.link.Shared) > 1
	}
}

// awaitsTurnToPoll reports whether a frontier would be a poll without news, and the link's budget for those belongs to another space.
// An anchor does not answer a poll that agrees, and a slow neighbour answers late. Without a budget, either would be polled in
// every space and period.
func (s *spaceSync) awaitsTurnToPoll(p *partner) bool {
	spaces := p.link.Shared
	switch {
	case len(spaces) == 1 || s.hasNewsFor(p):
		return false
	case s.isPolledOnNewerLink(p):
		return true
	}
	place, _ := slices.BinarySearchFunc(spaces, s.log.ID, op.SpaceID.Compare)
	return !flow.IsPollDue(place, len(spaces), idlePeriods, p.sentPeriod, s.periods)
}

// isPolledOnNewerLink reports whether a partner's link only duplicates another. Two anchors of each other often have two links,
// which must not double their budget. The newer one is polled, since the older may have died with a restart of the peer.
func (s *spaceSync) isPolledOnNewerLink(p *partner) bool {
	isNewer := func(l *overlay.Link) bool {
		return l.Peer == p.link.Peer && l.Conn > p.link.Conn && s.comparesOver(l, s.log.ID)
	}
	return !p.link.Serves(s.log.ID) && slices.ContainsFunc(s.g.overlay.Links(), isNewer)
}

// hasNewsFor reports whether there is a sign that a partner and this node have different operations.
func (s *spaceSync) hasNewsFor(p *partner) bool {
	count := s.log.Count()
	switch {
	case p.sentPeriod < 0 || p.sentCount != count:
		return true
	case p.hasSentNews && p.repeats < frontierRepeats: // the first may have been lost
		return true
	case p.link.First(s.log.ID): // only a neighbour's last frontier is recent
		return p.receivedFrontier && p.digest != s.log.HeadsDigest()
	}
	return int(p.advertisedCount) > count
}

// owesAnswer reports whether a partner's last poll would be answered if it came now. On a link with several spaces its next poll
// may be many periods away, so the last one stays open. An eclipsed node thus learns of news as soon as if it polled in every period.
func (s *spaceSync) owesAnswer(p *partner) bool {
	return p.isPollOpen && int(p.advertisedCount) < s.counts[1] && !s.comparesOver(p.link, s.log.ID)
}

// isQuietAnchor reports whether a partner is a sampled anchor that takes no part in the periodic comparisons.
func (s *spaceSync) isQuietAnchor(p *partner) bool {
	return !p.link.Serves(s.log.ID) && s.now >= p.polledUntil && s.g.overlay.IsSampledAnchor(p.link)
}

// isListener reports whether a partner relies on this node's notifications.
func (s *spaceSync) isListener(p *partner) bool {
	isSilent := s.now < p.listensUntil && s.periods >= p.heardPeriod+notifyPeriods
	return isSilent && !s.comparesOver(p.link, s.log.ID)
}

// notify answers the open polls, and sends the frontier on the quiet links that are due.
func (s *spaceSync) notify() {
	count := s.log.Count()
	for _, p := range s.partners {
		if s.owesAnswer(p) && !s.keepsLagging(p) && !s.gone(p) {
			s.sendFrontier(p, nil)
		}
		if s.periods < p.sentPeriod+notifyPeriods || !p.link.Roomy() || s.gone(p) {
			continue
		}
		hasNews := p.notifiedCount != count
		isDue := s.isListener(p) && hasNews && p.agreedCount != count
		if s.isQuietAnchor(p) {
			isDue = hasNews || s.now >= p.notifiedAt+listenInterval
		}
		if isDue {
			p.notifiedCount, p.notifiedAt = count, s.now
			s.sendFrontier(p, nil)
		}
	}
}
