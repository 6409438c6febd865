package script

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// skipReason is why an assertion could not read a host.
type skipReason struct{ why, remedy string }

var (
	skipNoViews    = &skipReason{"its build does not show the view", "assert a query there"}
	skipDown       = &skipReason{"host down", "check at another time, or with eventually"}
	skipSignedOut  = &skipReason{"no user signed in", "give the host a step"}
	skipOtherSpace = &skipReason{"it does not replicate the space", "write one assertion for each space"}
	skipNoValue    = &skipReason{"a name had no value", "check after the step that gives it one"}
)

// selectHosts finds an assertion's space, and those of its hosts that replicate it.
func (r *Run) selectHosts(a *assertion) {
	var candidates []*Host
	for i := range r.env.Hosts {
		if len(a.Groups) == 0 && r.env.Hosts[i].Honest {
			candidates = append(candidates, &r.env.Hosts[i])
		}
	}
	for _, name := range a.Groups {
		hosts, _ := r.env.hosts(name)
		candidates = append(candidates, slices.DeleteFunc(hosts, func(h *Host) bool { return slices.Contains(candidates, h) })...)
	}
	for i := range r.env.Spaces {
		s := &r.env.Spaces[i]
		if a.Space == s.Name || a.Space == "" && len(a.hosts) == 0 {
			a.space = s
			a.hosts = slices.DeleteFunc(slices.Clone(candidates), func(h *Host) bool { return !slices.Contains(h.Spaces, s.Name) })
		}
	}
	a.hosts = slices.DeleteFunc(a.hosts, func(h *Host) bool { return h.Absent })
}

// whyUnreadable says why an assertion cannot read a host now, or returns nil.
func (r *Run) whyUnreadable(a *assertion, h *Host, v sim.View) *skipReason {
	switch {
	case a.Step != "":
		return nil
	case a.space.Sealed && !r.signedIn[h.ID]:
		return skipSignedOut
	case !v.Up(h.ID):
		return skipDown
	case a.View == "" || r.subscribed(a, h.ID, v) != nil:
		return nil
	case h.LacksView != nil && h.LacksView(v.Life(h.ID), a.View):
		return skipNoViews
	case h.NeedsSignIn && !hasUser(v, h.ID) && !viewsAsAnyUser(v, h, a.space):
		return skipSignedOut
	}
	return nil
}

// coverage records which hosts an assertion has read, and which it has had to skip. Over a period, a host may be both.
type coverage struct {
	read    map[*Host]bool
	skipped map[*Host]*skipReason
}

func newCoverage() coverage { return coverage{map[*Host]bool{}, map[*Host]*skipReason{}} }

// account counts the hosts that an assertion has read and skipped. It is unchecked if it has read none, or none of one
// of the groups that it names. Other hosts of those groups that it has never read cause a warning.
func (r *Run) account(a *assertion, c coverage) {
	a.property.Checked = len(c.read)
	var first *skipReason
	for _, h := range a.hosts {
		reason := c.skipped[h]
		if reason == nil {
			continue
		}
		a.skip(reason.why)
		if first == nil {
			first = reason
		}
	}
	switch {
	case len(c.read) == 0 && first != nil:
		a.unchecked = fmt.Sprintf("%v saw no host %s: %s; %s", a, a.when(), first.why, first.remedy)
	case len(c.read) == 0:
		a.unchecked = fmt.Sprintf("%v saw no host: none of its hosts replicates the space; name other groups or another space", a)
	case a.mode != sometimes: // there one host is enough
		for _, name := range a.Groups {
			r.accountForGroup(a, c, name)
		}
	}
}

func (r *Run) accountForGroup(a *assertion, c coverage, name string) {
	hosts, _ := r.env.hosts(name)
	hosts = slices.DeleteFunc(hosts, func(h *Host) bool { return h.Absent })
	unread := slices.DeleteFunc(slices.Clone(hosts), func(h *Host) bool { return c.read[h] })
	if len(unread) == 0 {
		return
	}
	reason := c.skipped[unread[0]]
	if reason == nil {
		reason = skipOtherSpace
		a.skip(reason.why)
	}
	which := andOthers(unread[0], len(unread)-1)
	if len(unread) == len(hosts) {
		a.unchecked = fmt.Sprintf("%v could not read %s %s: %s; %s", a, which, a.when(), reason.why, reason.remedy)
	} else {
		a.warn("skipped "+name, "it could not read %s %s: %s; %s", which, a.when(), reason.why, reason.remedy)
	}
}

// andOthers names a host, and counts the others like it.
func andOthers(h *Host, others int) string {
	if others == 0 {
		return h.String()
	}
	return h.String() + " and " + plural.Count(others, "other host")
}
