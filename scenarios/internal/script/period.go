package script

import (
	"errors"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file checks the assertions about a period: always, never and sometimes.

// A period is polled every minPoll. A host is read again if what it holds has changed, and otherwise every maxAge.
const maxAge = 500 * time.Millisecond

// periodState is what an assertion has seen of its period so far.
type periodState struct {
	coverage
	cached map[*Host]cachedReading // of the hosts that could be read at the latest poll
	latest map[*Host]reading       // of all hosts that have been read
	paired bool                    // two hosts have been read at once
}

type cachedReading struct {
	reading
	early   bool // a name of the assertion had no value
	at      time.Duration
	version hostVersion
}

// hostVersion changes with everything on which a reading depends.
type hostVersion struct {
	life        uint32
	heads, user string
	replies     int // that the steps and subscriptions have got
}

// replica is one space on one host.
type replica struct {
	host  sim.HostID
	space *Space
}

func newPeriodState() periodState {
	return periodState{coverage: newCoverage(), cached: map[*Host]cachedReading{}, latest: map[*Host]reading{}}
}

// pollPeriod checks one instant of an assertion's period. The poll at the run's end is its last.
func (r *Run) pollPeriod(a *assertion, now time.Duration, last bool, v sim.View) {
	last = last || now >= a.until
	values, changed := r.observePeriod(a, now, v)
	if !changed && !last {
		a.next = now + min(minPoll, a.until-now)
		return
	}
	a.period.paired = a.period.paired || len(values) > 1
	var wrong []mismatch
	unproven := a.Agree != nil && !a.period.paired
	switch {
	case a.mode == always:
		wrong = r.mismatches(a, values)
	case a.mode == never:
		wrong = r.forbidden(a, values)
	case r.occurs(a, values):
		last = true
	case last:
		if len(values) == 0 {
			values = a.period.lastValues(a.hosts)
		}
		wrong = r.mismatches(a, values)
		unproven = true
	}
	if len(wrong) == 0 && !last {
		a.next = now + min(minPoll, a.until-now)
		return
	}
	r.finish(a, a.period.coverage, v)
	if len(wrong) > 0 {
		r.fail(a, now, wrong, v)
	}
	if unproven && a.violation == nil && a.unchecked == "" {
		a.unchecked = fmt.Sprintf("%v never saw two hosts at once; choose another period", a)
	}
}

// occurs reports whether one instant satisfies sometimes. Agreement is a claim about all hosts together.
func (r *Run) occurs(a *assertion, values []hostReading) bool {
	wrong := r.mismatches(a, values)
	if a.Agree != nil {
		return len(values) > 1 && len(wrong) == 0
	}
	return len(wrong) < len(values)
}

// forbidden returns the hosts that violate never at one instant. Only an absent value excuses an error, so that a
// misspelt field or a comparison that cannot apply is no pass.
func (r *Run) forbidden(a *assertion, values []hostReading) (wrong []mismatch) {
	agreementMet := a.Agree == nil || len(values) > 1 && len(r.disagreements(a, values)) == 0
	for _, x := range values {
		f := r.evaluate(a, x.reading)
		x.err = f.err
		invalid := f.err != nil && !isAbsence(f.err)
		if invalid || f.met && agreementMet {
			wrong = append(wrong, mismatch{hostReading: x, remark: f.remark})
		}
	}
	return wrong
}

// observePeriod returns the values of the hosts that can be read now, and whether they may differ from the last poll's.
func (r *Run) observePeriod(a *assertion, now time.Duration, v sim.View) (values []hostReading, changed bool) {
	p := &a.period
	for _, h := range a.hosts {
		c, known := p.cached[h]
		reason := r.whyUnreadable(a, h, v)
		if reason != nil {
			p.skipped[h] = reason
			delete(p.cached, h)
			changed = changed || known
			continue
		}
		version := r.versionOf(replica{h.ID, a.space}, v)
		if !known || c.version != version || now-c.at >= maxAge {
			c = cachedReading{reading: r.read(a, h.ID, v), at: now, version: version}
			_, err := r.conditionOf(a)
			c.early = errors.As(errors.Join(err, c.err), new(noValue))
			p.cached[h] = c
			changed = true
		}
		if c.early { // the period begins when its names have values
			p.skipped[h] = skipNoValue
			continue
		}
		if p.skipped[h] == skipNoValue {
			delete(p.skipped, h)
		}
		p.read[h] = true
		p.latest[h] = c.reading
		values = append(values, hostReading{h, c.reading})
	}
	return values, changed
}

// versionOf returns the version of a replica. All assertions of one probe share it.
func (r *Run) versionOf(x replica, v sim.View) hostVersion {
	version, known := r.versions[x]
	if !known {
		version = hostVersion{
			life: v.Life(x.host), replies: r.replyCount(),
			heads: string(inspect(v, x.host, step.InspectHeads, x.space, nil)), user: string(v.Inspect(x.host, step.InspectUser)),
		}
		r.versions[x] = version
	}
	return version
}

// lastValues returns the latest value of each host that has been read.
func (p *periodState) lastValues(hosts []*Host) (values []hostReading) {
	for _, h := range hosts {
		if p.read[h] {
			values = append(values, hostReading{h, p.latest[h]})
		}
	}
	return values
}

// replyCount returns a number that grows with each reply to a step or a subscription.
func (r *Run) replyCount() (n int) {
	for _, c := range r.clients {
		n += c.received
	}
	for _, s := range r.subscribers {
		n += s.received
	}
	return n
}
