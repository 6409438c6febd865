package convergence

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxRoleSteps caps the sets of rights operations that a run evaluates for roleFreshness.
const maxRoleSteps = 3000

// roleFreshness checks that a change of a user's role, above all its end, reaches every subscribed view of every application
// within the refresh delay (APP-SUB). It records during the run and decides at the end, when all operations are known.
type roleFreshness struct {
	property *report.Property
	open     map[sim.HostID][]*roleWatch
	all      []*roleWatch
}

// roleWatch follows one user at one replica, from the first subscribed view until the host goes down or another user signs in.
type roleWatch struct {
	replicaID
	user     decode.Key
	start    model.Applied
	applied  []timed[decode.Key] // the later operations that may be about rights
	views    []*shownRoles
	closedAt time.Duration // 0 while it is open
}

type timed[T any] struct {
	at    time.Duration
	value T
}

// shownRoles holds the role in a subscription's first view, and in each view that states another.
type shownRoles struct {
	*model.Request
	roles []timed[string]
}

func newRoleFreshness(t *report.Table, x excuses) roleFreshness {
	return roleFreshness{open: map[sim.HostID][]*roleWatch{}, property: t.Liveness("app-role-freshness",
		"Soon after a node applies the operation that changes or ends its user's role, every subscribed view of an application says so.", x.roleChangedAgain)}
}

func (f *roleFreshness) close(h sim.HostID, at time.Duration) {
	for _, w := range f.open[h] {
		w.closedAt = at
	}
	delete(f.open, h)
}

// roleWatches returns a host's open watches, after closing those of an earlier user.
func (c *Checker) roleWatches(e *sim.Event) []*roleWatch {
	if open := c.roles.open[e.Host]; len(open) > 0 && open[0].user != c.History.SignedIn(e.Host) {
		c.roles.close(e.Host, e.Key.At)
	}
	return c.roles.open[e.Host]
}

// recordPossibleRoleChange records an applied operation. o is nil if the history does not know it yet.
func (c *Checker) recordPossibleRoleChange(e *sim.Event, id decode.Key, o *model.Operation) {
	if o == nil || strings.HasPrefix(o.Kind, "rights.") {
		for _, w := range c.roleWatches(e) {
			w.applied = append(w.applied, timed[decode.Key]{e.Key.At, id})
		}
	}
}

// recordShownRole records the role that a reply to an application's request states, if it is a subscribed view.
func (c *Checker) recordShownRole(e *sim.Event, r *model.Request, reply *step.Reply) {
	if !r.Watched || reply.Status != step.Shown {
		return
	}
	role := apps.As[string](decode.Field(c.History.WideCBOR, reply.Body, "role"))
	open := c.roleWatches(e)
	i := slices.IndexFunc(open, func(w *roleWatch) bool { return w.space == r.Space })
	if i < 0 {
		w := &roleWatch{replicaID: replicaID{e.Host, r.Space}, user: c.History.SignedIn(e.Host), start: c.History.AppliedBy(e.Host, r.Space)}
		i, c.roles.open[e.Host], c.roles.all = len(open), append(open, w), append(c.roles.all, w)
	}
	w, shown := c.roles.open[e.Host][i], timed[string]{e.Key.At, role}
	if k := slices.IndexFunc(w.views, func(v *shownRoles) bool { return v.Request == r }); k < 0 {
		w.views = append(w.views, &shownRoles{r, []timed[string]{shown}})
	} else if v := w.views[k]; v.roles[len(v.roles)-1].value != role {
		v.roles = append(v.roles, shown)
	}
}

// roleChange is a user's new role, and the operation that brought it about.
type roleChange struct {
	role int
	by   *model.Operation
}

func (c *Checker) checkRoleFreshness(end sim.End) {
	p, steps := c.roles.property, 0
	for _, w := range c.roles.all {
		s := c.History.SpaceByID[w.space]
		if s == nil || !slices.ContainsFunc(s.RightsOps, func(r *model.RightsOp) bool { return !r.Genesis && slices.Contains(r.Named, w.user) }) {
			continue // the user's role never changed
		}
		n := container.CountFunc(w.applied, func(x timed[decode.Key]) bool {
			return c.History.Ops[x.value] != nil && c.History.Ops[x.value].Rights != nil
		})
		if steps+n > maxRoleSteps {
			p.Skip(skipSampled)
			continue
		}
		steps += n
		changes, skip := c.roleChanges(w, s)
		if skip != "" {
			p.Skip(skip)
		}
		for i, x := range changes {
			due := c.History.RefreshDeadline(w.host, x.at)
			if due >= end.At || w.closedAt != 0 && due >= w.closedAt {
				p.Skip(skipNotRefreshed)
				continue
			}
			c.checkRoleShown(w, x, changes[i+1:], due)
		}
	}
}

// roleChanges replays the rights operations and certificates of a watch, or returns the reason why it cannot.
func (c *Checker) roleChanges(w *roleWatch, s *model.Space) (changes []timed[roleChange], skip string) {
	set := w.start.OpSet()
	if set == nil {
		return nil, skipUnknownOps
	}
	var everything container.Bitset
	for i := range s.Ops {
		everything.Add(i)
	}
	rightsOps, forks := s.AuthorizeSet(set.Members).RightsOps, s.Forks(everything)
	members, chain := slices.Clone(set.Members), s.ChainIn(set.Members)
	roleWith := func(forks []model.Fork) int {
		return s.AuthorizeUnder(chain, rightsOps, forks).RoleIn(rightsOps)(w.user)
	}
	role := roleWith(nil)
	for _, x := range w.applied {
		o := c.History.Ops[x.value]
		if o == nil || !o.Resolved {
			return nil, skipUnknownOps
		}
		switch {
		case o.Space != s:
			continue
		case o.Proves != nil:
			members.Add(o.Index)
			chain = s.ChainIn(members)
		case o.Rights != nil:
			rightsOps = rightsOps.With(o.Rights.Number)
		default:
			continue
		}
		now := roleWith(nil)
		if len(forks) > 0 && roleWith(forks) != now {
			return nil, "role depends on a fork"
		}
		if now != role {
			role, changes = now, append(changes, timed[roleChange]{x.at, roleChange{now, o}})
		}
	}
	return changes, ""
}

// checkRoleShown checks what the subscriptions that were open at a change state at its deadline. later are the following changes.
func (c *Checker) checkRoleShown(w *roleWatch, x timed[roleChange], later []timed[roleChange], due time.Duration) {
	p, want := c.roles.property, apps.RoleName(x.value.role)
	for _, v := range w.views {
		if v.roles[0].at >= x.at || v.Ended() && v.EndedAt < x.at {
			continue
		}
		got := v.roleAt(due)
		if got == want {
			p.Check()
			continue
		}
		if v.Ended() && v.EndedAt <= due {
			p.Skip("the client ended the subscription before the refresh was due")
			continue
		}
		isShown := func(y timed[roleChange]) bool { return y.at <= due && apps.RoleName(y.value.role) == got }
		p.FailUnless(c.excuses.roleChangedAgain.If(slices.ContainsFunc(later, isShown)),
			apps.OnRequest(due, v.Request).Space(w.space).Ops(x.value.by.ID).Stale().Want("role %s within %v", want, model.ViewRefreshDelay).Got("role %s", got),
			"host %d applied operation %s at %v, which changed its user's role, and did not refresh %s for request %d",
			w.host, x.value.by, x.at, v.Kind, v.ID)
	}
}

// roleAt returns the role in the subscription's latest view at a time.
func (v *shownRoles) roleAt(at time.Duration) (role string) {
	for _, shown := range v.roles {
		if shown.at <= at {
			role = shown.value
		}
	}
	return role
}
