package compute

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Limits applies the user's limits other than consent, and tells of jobs that another layer runs for others.
type Limits interface {
	// Allows reports whether a job may start now. After a false answer, Wake is called when that may have changed.
	Allows(l *journal.Log, kernel string) bool
	// Running returns the number of job slots that the other layer occupies.
	Running() int
	// Started and Finished are called for each job of this layer.
	Started()
	Finished()
}

// noLimits is the default Limits.
type noLimits struct{}

func (noLimits) Allows(*journal.Log, string) bool { return true }
func (noLimits) Running() int                     { return 0 }
func (noLimits) Started()                         {}
func (noLimits) Finished()                        {}

// Wake makes the next Flush look for queued tasks that can start.
func (c *Compute) Wake() { c.dirty = c.dirty || len(c.queue) > 0 }

// Slots returns how many jobs this host may run for a space at once. It is 0 without the user's consent.
func (c *Compute) Slots(l *journal.Log) int {
	p := c.spaces[l]
	switch {
	case p == nil || !p.consent:
		return 0
	case p.limit != 0 && p.limit < uint64(c.cfg.Jobs):
		return int(p.limit)
	}
	return c.cfg.Jobs
}

// Consents reports whether a device's last effective offer gives consent.
func (c *Compute) Consents(l *journal.Log, device op.Key) bool {
	p := c.spaces[l]
	if p == nil {
		return false
	}
	at, ok := p.offers.last(l, device, c.effective(p))
	if !ok {
		return false
	}
	offer, _ := op.OfferOf(l.Entries[at].Op.Args)
	return offer.Consent
}

func (c *Compute) withinLimits(t *task) bool {
	a, _ := op.TaskOf(t.space.entry(t.entry).Op.Args)
	return c.cfg.Limits.Allows(t.space.log, a.Kernel)
}
