package workload

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
)

// Each kind chooses its fields for a generated scenario, and declares what it needs. Its Groups are the writers and its size is
// chosen already, if it has these fields. A kind that needs nothing else needs no method.

// Generate implements needs.Generator.
func (c *Chat) Generate(r *needs.Run) {
	c.Operations = r.Int("operations", 15, 70)
	c.Channels = r.Int("channels", 1, 2)
	c.Watch = r.OneIn("watch", 2)
	c.Rename = r.Maybe("rename", 3, 5, 20)
	c.Twice = r.Maybe("twice", 3, 5, 20)
	c.Refile = r.Maybe("refile", 3, 5, 20)
	c.Ahead = r.OneIn("ahead", 4)
	c.Canaries = r.Has(needs.Sealed)
}

// Generate implements needs.Generator.
func (g *Graph) Generate(r *needs.Run) {
	g.Operations = r.Int("operations", 30, 90)
	g.Drafts = r.Maybe("drafts", 2, 10, 60)
	g.Canaries = r.Has(needs.Sealed)
}

// Generate implements needs.Generator.
func (t *Typing) Generate(r *needs.Run) {
	t.Edits = r.Int("edits", 20, 99)
	t.Blocks = r.OneIn("blocks", 2)
	t.Presence = r.OneIn("presence", 2)
	t.Watch = r.OneIn("watch", 2)
	t.Boundaries = r.OneIn("boundaries", 5)
	t.Canaries = r.Has(needs.Sealed)
}

// Generate implements needs.Generator.
func (o *Outline) Generate(r *needs.Run) {
	o.Operations = r.Int("operations", 20, 120)
	o.Alone = r.OneIn("alone", 5)
	o.Moves = r.OneIn("moves", 4)
	o.Canaries = r.Has(needs.Sealed)
}

// Generate implements needs.Generator.
func (q *Queries) Generate(r *needs.Run) {
	r.RequireWork(needs.Pick(r, "searched", "graph", "chat"))
	q.Operations = r.Int("operations", 20, 80)
}

// Generate implements needs.Generator.
func (c *Clumsy) Generate(r *needs.Run) {
	c.Groups = members()
	c.Operations = r.Int("operations", 15, 59)
}

// Generate implements needs.Generator.
func (e *Edits) Generate(r *needs.Run) {
	e.Groups = members()
	e.Operations = r.Int("operations", 20, 80)
}

// Generate implements needs.Generator.
func (b *Broadcasts) Generate(r *needs.Run) {
	b.Operations = r.Int("operations", 5, 30)
	b.Begin = r.TimeOr(2*time.Second, "first broadcast", 2*time.Second, r.Duration/2)
	b.Every = (r.Duration - b.Begin) / time.Duration(b.Operations+r.Int("rush", 1, 100))
	b.Bytes = needs.Pick(r, "bytes", 0, 2<<10, 24<<10)
}

// Generate restarts hosts with an empty disk, which a file can then bring something back to.
func (b *Backups) Generate(r *needs.Run) {
	r.RequireWork("chat")
	r.RequireOnce(needs.LostDisk)
	r.Require(needs.Restored)
	r.Last(14 * time.Second)
	b.Groups = r.Add(needs.Group{Name: needs.Restorers, Role: "member", Count: 1})
	b.Operations = r.Int("operations", 10, 20)
	b.Watch = r.OneIn("watch", 2)
	b.Damage = r.Version >= 5 && r.OneIn("damage", 5)
}

// Generate implements needs.Generator.
func (v *Visits) Generate(r *needs.Run) {
	v.Groups = sharedDevices(r)
	v.Operations = r.Int("operations", 10, 40)
}

// Generate implements needs.Generator.
func (w *Readers) Generate(r *needs.Run) {
	r.RequireWork("chat")
	w.Groups = r.Add(needs.Group{Name: "readers", Role: "member", Count: 1})
	w.Operations = r.Int("operations", 8, 30)
	w.Late = r.Time("late", 0, 2*time.Second)
	if r.OneIn("visitors", 2) {
		w.Visitors = r.Add(needs.Group{Name: "strangers", Count: 1, Parts: []needs.Part{needs.Writers}})
	}
	w.Tasks = r.Version >= 5 && r.OneIn("tasks", 4)
}

// Generate implements needs.Generator.
func (w *Roles) Generate(r *needs.Run) {
	w.By = []string{needs.Owners}
	w.Watch = r.OneIn("watch", 2)
	if r.Plays(needs.Dismissed) {
		w.Of = r.Hosts(needs.Dismissed)
		w.Changes = r.Int("changes", 2, 4)
		w.Revoke = 1
		w.Return = r.Maybe("return", 2, 20, 60)
		return
	}
	role := needs.Pick(r, "role", "", "guest", "member", "admin")
	w.Of = r.Add(needs.Group{Name: "temps", Role: role, Count: r.Int("temps", 1, 2), Parts: []needs.Part{needs.Writers}})
	w.Changes = needs.Pick(r, "changes", 3, 5, 8, 12, 70)
	w.Revoke = r.Percent("revoke", 30, 90)
	w.Return = r.Percent("return", 0, 90)
	if role == "admin" && r.OneIn("demote", 2) {
		r.Exclude(needs.OldRelease, needs.Rollout)
		w.Revoke, w.Demote = 1, 1
	}
}

// Generate implements needs.Generator.
func (w *Duels) Generate(r *needs.Run) {
	r.Require(needs.Delegation)
	w.Among = r.Add(needs.Group{Name: "admins", Role: "admin", Count: r.Int("admins", 2, 3), Parts: []needs.Part{needs.Writers}})
	if r.Version >= 5 && r.OneIn("deputies", 3) {
		w.Deputies = r.Add(needs.Group{Name: "deputies", Role: "member", Count: 1, Parts: []needs.Part{needs.Writers}})
	}
}

// Generate implements needs.Generator.
func (w *Passes) Generate(r *needs.Run) {
	r.Add(needs.Group{Name: "holders", Count: r.Int("holders", 2, 3), Parts: []needs.Part{needs.Writers, needs.Holders}})
	r.RequireWork(needs.Pick(r, "written", "chat", "graph"))
	r.Last(12 * time.Second)
	w.By = []string{needs.Owners}
	w.To = r.Hosts(needs.Holders)
	w.Policies = r.Has(needs.Policies) || r.OneIn("policies", 3)
	if r.Version >= 3 && r.Has(needs.Sealed) { // only readers can apply a policy there
		w.Policies = w.Policies || r.OneIn("sealed policies", 2)
	}
	if w.Policies {
		r.Exclude(needs.Keepers) // they lack the bodies that a policy is about
	}
	w.Watch = r.OneIn("watch", 2)
	w.Lend = !r.AttackersPlay(needs.Holders) && r.OneIn("lend", 3)
	if w.Lend {
		w.Rotated = r.Maybe("rotated", 2, 30, 100)
	}
	if w.Lend && r.Version >= 5 {
		w.Narrowed = r.Maybe("narrowed", 2, 30, 100)
	}
	if r.Has(needs.ExpiringGrants) || r.OneIn("expiring", 2) {
		w.Epochs = 1
		if r.Has(needs.Timekeepers) || r.OneIn("timed", 2) {
			r.Require(needs.Timekeepers)
			w.Timed, w.Epochs = 1, 0
		}
	}
	if !r.Has(needs.ExpiringGrants) && w.Timed+w.Epochs > 0 {
		w.Renewed = r.Maybe("renewed", 2, 100, 100)
	}
}

// Generate implements needs.Generator.
func (q *Quorum) Generate(r *needs.Run) {
	r.Require(needs.Beacons)
	r.Exclude(needs.Sealed)
	q.Groups = members()
	q.Operations = r.Int("operations", 30, 100)
	q.Reads = 0.6
	if r.Version >= 5 {
		q.Reads = r.Percent("reads", 30, 80)
	}
}

// Generate implements needs.Generator.
func (w *History) Generate(r *needs.Run) {
	w.Groups = members()
	w.Type = needs.Pick(r, "type", clientlog.Types()...)
	w.Keys = r.Int("keys", 1, 3)
	w.Operations = r.Int("operations", 30, 100)
	if r.Version >= 5 {
		w.Reads = r.Percent("reads", 20, 80)
	}
}

// Generate implements needs.Generator.
func (m *Move) Generate(r *needs.Run) {
	r.Require(needs.Beacons)
	m.By = []string{needs.Owners}
	m.To = r.Add(needs.Group{Name: "spares", Count: needs.Pick(r, "spares", 1, 3), Seat: needs.Spare})
	r.Last(20 * time.Second)
	m.At = r.Time("move", 2*time.Second, r.Duration/2)
}

// Generate implements needs.Generator.
func (a *Across) Generate(r *needs.Run) {
	r.Require(needs.Remote)
	r.Exclude(needs.Sealed, needs.TwoSpaces)
	a.Messages = r.OneIn("messages", 2)
	if a.Messages {
		r.RequireWork("chat")
	} else {
		r.RequireWork("graph")
	}
	if r.OneIn("keepers", 2) {
		r.Require(needs.Beacons, needs.Keepers)
		r.Exclude(needs.Quota) // keepers lack the bodies that it counts
		a.Priority = r.OneIn("priority", 2)
	}
	a.Groups = r.Add(needs.Group{Name: "visitors", Role: "member", Count: 2, Seat: needs.Visitor})
	a.Operations = r.Int("operations", 15, 50)
}

// Generate implements needs.Generator.
func (c *Compute) Generate(r *needs.Run) {
	r.Exclude(needs.Fused)
	c.Lenders = r.Hosts(needs.Workers)
	c.Givers = r.Hosts(needs.Requesters)
	c.Tasks = r.Int("tasks", 4, 12)
	c.Spoilt = r.Maybe("spoilt", 4, 10, 40)
	if r.Has(needs.WillingWorkers) {
		c.Tasks += 4
	} else {
		c.Withdraw = r.Maybe("withdraw", 4, 60, 100)
		c.Once = r.OneIn("once", 4)
	}
	c.Canaries = r.Has(needs.Sealed)
	if r.AttackersPlay(needs.Workers) {
		c.Workers = 4
	}
	c.CommitReveal = r.Has(needs.CommitReveal) || !slices.Contains(r.Excluded, needs.CommitReveal) && r.OneIn("commit-reveal", 3)
	if r.Version >= 5 && r.OneIn("late sign-in", 3) {
		c.Late = r.Time("late", 100*time.Millisecond, 2*time.Second)
	}
}

// Generate implements needs.Generator.
func (t *Tasks) Generate(r *needs.Run) {
	r.Last(16 * time.Second)
	t.Workers = r.Hosts(needs.Workers)
	t.Requesters = r.Hosts(needs.Requesters)
	t.Validators = validators(r)
	t.Tasks = r.Int("tasks", 16, 32) * min(2, int(r.Duration/(16*time.Second)))
	t.Quorum = needs.Pick(r, "quorum", 0, 0, 3)
	t.Deadline = time.Minute
	t.Lease = needs.Pick(r, "lease", 0, 3*time.Second)
	t.Priorities = needs.Some(r, "priorities", 3, 0, 4, 9)
	t.Verify = needs.Some(r, "strategies", 3, "quorum", "adaptive", "spot-check", "validator")
	t.Share = r.Maybe("share", 5, 25, 75)
	if !r.Has(needs.WillingWorkers) {
		t.Burst = needs.Pick(r, "burst", 1, 1, 4, 8)
		t.Battery = r.Maybe("battery", 3, 30, 80)
		t.Withdraw = r.Maybe("withdraw", 5, 40, 60)
		t.Once = r.OneIn("once", 5)
	}
	t.Canaries = r.Has(needs.Sealed)
	t.generateJobs(r)
	if r.Has(needs.Referees) {
		t.Verify = []string{"validator"}
	} else if r.Has(needs.LargeQuorum) {
		t.Verify, t.Quorum = []string{"quorum"}, 3
	}
	if t.Burst > 4 { // a backlog shows the order of the tasks
		t.Tasks += 2 * t.Burst
		t.Priorities = []int{0, 4, 9}
	}
	if r.Version >= 5 {
		t.generateTerms(r)
	}
	t.sometimesLarge(r)
}

// generateTerms sometimes gives the tasks less time, fewer attempts or another share of audits.
func (t *Tasks) generateTerms(r *needs.Run) {
	if t.Lease > 0 {
		t.Lease = r.Time("lease", 2*time.Second, 6*time.Second)
	}
	if r.Has(needs.WillingWorkers) { // a fault or a strategy needs the tasks to be finished and checked
		return
	}
	if r.OneIn("short deadline", 4) {
		t.Deadline = r.Time("deadline", 3*time.Second, 20*time.Second)
	}
	if r.OneIn("few retries", 4) {
		t.Retries = new(r.Int("retries", 0, 3))
	}
	if r.OneIn("audits", 3) {
		t.Audit = new(r.Percent("audit", 10, 100))
	}
}

// Generate implements needs.Generator.
func (a *Agents) Generate(r *needs.Run) {
	r.Last(16 * time.Second)
	a.Groups = members()
	a.Operations = r.Int("runs", 2, 4)
	a.Messages = r.Int("messages", 1, 3)
	a.Deadline = time.Minute
	a.Canaries = r.Has(needs.Sealed)
	switch r.Int("agent", 0, 3) {
	case 0:
		a.Agents = []string{hostilePrefix + needs.Pick(r, "hostile", slices.Sorted(maps.Keys(hostileFailures()))...)}
		a.Fuel = 10_000_000
	case 1:
		a.Verify = needs.Pick(r, "strategy", "quorum", "adaptive", "validator")
		a.Workers = r.Hosts(needs.Workers)
		a.Validators = validators(r)
	case 2:
		if r.Version >= 6 && r.OneIn("hostile calls", 2) {
			a.Agents = []string{hostilePrefix + needs.Pick(r, "caller", "query", "propose", "infer")}
			a.Operations, a.Fuel = longestAttack, 10_000_000
		}
	}
}

// Generate implements needs.Generator.
func (a *Apps) Generate(r *needs.Run) {
	var all []string
	for _, routine := range appuser.Routines() {
		all = append(all, routine.App)
	}
	a.Apps = slices.Concat(r.Apps, needs.Some(r, "applications", 2, all...))
	if r.Version >= 3 && slices.Equal(a.Apps, []string{"links"}) { // it needs elements to link
		a.Apps = append(a.Apps, "chat")
	}
	a.Operations = r.Int("moves", 40, 70) * len(a.Apps)
	if r.OneIn("long", 16) { // leases and deadlines run out
		r.Last(220 * time.Second)
	}
	a.Agents = slices.Contains(a.Apps, "ingest") || r.OneIn("agents", 5)
	a.Tokens = r.Version >= 3
	if r.Version >= 3 && r.OneIn("closes", 2) {
		a.Closes = 0.2
	}
	if r.Version >= 3 && r.OneIn("curates", 4) {
		a.Curates = 0.15
	}
	if r.Version >= 5 && slices.Contains(a.Apps, "chat") && r.OneIn("photos", 2) {
		a.Photos = 0.1
	}
	if r.Version >= 3 && slices.Contains(a.Apps, "goals") {
		a.Assigns = 0.15
	}
	a.Canaries = r.Has(needs.Sealed)
}

// Generate implements needs.Generator.
func (c *Coediting) Generate(r *needs.Run) {
	c.Operations = r.Int("moves", 30, 90)
	if r.Version >= 3 && r.OneIn("rival branches", 2) {
		c.Moves = append(appuser.DefaultCoeditorMoves(), slices.Repeat([]string{appuser.RivalBranches}, 10)...)
	}
}

// Generate implements needs.Generator.
func (c *Collisions) Generate(r *needs.Run) {
	c.Apps = needs.Some(r, "applications", 2, appuser.Applications(r.Release)...)
	larger := needs.Pick(r, "application", appuser.ApplicationOfEachRequest(r.Release)...) // by its number of requests
	if !slices.Contains(c.Apps, larger) {
		c.Apps = append(c.Apps, larger)
	}
	c.Operations = r.Int("moves", 40, 120)
	if r.OneIn("shared devices", 2) {
		c.Shared = sharedDevices(r)
	}
}

// Generate leaves translation off, since that needs a pretrained model.
func (c *Calls) Generate(r *needs.Run) {
	r.Last(14 * time.Second)
	c.Groups = members()
	c.Users = r.Int("users", 2, 4)
	c.Operations = r.Int("utterances", 4, 16)
}

// Weight implements needs.Weighted.
func (*Tasks) Weight() int { return 7 }

// Weight implements needs.Weighted.
func (*Apps) Weight() int { return 7 }

// Weight implements needs.Weighted.
func (*Coediting) Weight() int { return 2 }

// Weight implements needs.Weighted.
func (*Edits) Weight() int { return 2 }

// generateJobs chooses what the tasks compute.
func (t *Tasks) generateJobs(r *needs.Run) {
	choice := r.Int("jobs", 0, 7)
	switch {
	case wantsTestedProducts(r):
		t.generateTestedProducts(r)
	case wantsInexactJobs(r):
		t.generateInexactJobs(r)
	case r.Has(needs.Inference):
		t.Kernels, t.Size = []string{gpu.Classify}, 4
	case r.Has(needs.LongJobs) || choice <= 2:
		t.Size, t.Steps = 48, needs.Pick(r, "steps", 8, 64)
		t.Verify = append(t.Verify, "bisection")
		t.Cancel = r.Maybe("cancel", 2, 30, 50)
	case choice == 3 && !r.Has(needs.DeviceJobs):
		r.RequireWork("chat")
		t.Kernels = []string{"graph.query", "graph.index", "graph.view"}
		t.Verify = needs.Some(r, "strategies", 2, "quorum", "adaptive")
	case choice == 4:
		t.Kernels, t.Size = []string{gpu.PrefixSum}, needs.Pick(r, "size", 5000, 30000) // several chunks
	case choice == 5:
		r.RequireWork("apps")
		r.Apps = append(slices.Clip(r.Apps), "goals", needs.Pick(r, "analysed", "hub", "messenger", "links"))
		t.Kernels = needs.Some(r, "analyses", 4, Analyses()...)
		t.Verify = append(t.Verify, "bisection")
		t.Linked = r.Maybe("linked", 2, 40, 90)
	}
}

// members returns the groups that begin with the right to write, and whose release has what their workloads need.
func members() []string { return []string{needs.Owners, needs.People} }

// sharedDevices returns hosts on which several users sign in.
func sharedDevices(r *needs.Run) []string {
	return r.Add(needs.Group{Name: "shared", Role: "member", Count: 2})
}

// validators returns an admin who submits no tasks.
func validators(r *needs.Run) []string {
	return r.Add(needs.Group{Name: "validators", Role: "admin", Count: 1})
}
