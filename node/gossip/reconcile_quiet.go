package gossip

import "time"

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
}

// noteListener records a frontier of a partner that is no neighbour.
func (s *spaceSync) noteListener(p *partner) {
	if !p.link.Serves(s.log.ID) {
		p.listensUntil, p.heardPeriod = s.now+listenLease, s.periods
	}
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

// notify sends the frontier on the quiet links that are due.
func (s *spaceSync) notify() {
	count := s.log.Count()
	for _, p := range s.partners {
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
