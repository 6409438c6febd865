package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func rolesTopic() Topic {
	return Topic{"Roles and permissions", []Entry{
		portable(rolesChange()), portable(revoked()), portable(purge()), portable(comebacks()),
		portable(coAuthors()), portable(demoted()), portable(overreach()), portable(sharedDevices()),
		newestOnly(duels()), newestOnly(coup()), newestOnly(subscriptions()), newestOnly(proxies()),
	}}
}

// resolved has a space for each resolver, named after it, and everybody holds all three.
func resolved(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample, s.Spaces = 30, 18*time.Second, 2*time.Second, spec.Resolvers()
	for _, r := range spec.Resolvers() {
		s.Charters = append(s.Charters, Charter{Space: r, Resolver: r, Delegation: true})
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", All: true}}
	return s
}

// passing has holders without any role, who work whether they may or not.
func passing(name, about string) Scenario {
	s := brief(name, about)
	s.Groups = append(s.Groups, Group{Name: "holders", Count: 9})
	s.Work = append(s.Work,
		Work{Spec: &workload.Chat{Groups: []string{"holders"}, Operations: 100, Watch: true}},
		Work{Spec: &workload.Graph{Groups: []string{"holders"}, Operations: 100}})
	return s
}

// withTimekeepers adds three timekeepers, of whom the liar is one if there is any.
func withTimekeepers(s Scenario, liar byzantine.Spec) Scenario {
	keepers := []Group{beacons("timekeepers", 2), beacons("third", 1)}
	if liar != nil {
		keepers[1].Liar = &Liar{Spec: liar}
	}
	s.Groups = append(s.Groups, keepers...)
	s.Charters = []Charter{{Space: "project", Timekeepers: []string{"timekeepers", "third"}}}
	return s
}

// withGrants adds work by which owners give passes.
func withGrants(s Scenario, w workload.Passes, to ...string) Scenario {
	w.By, w.To = []string{"owners"}, to
	s.Work = append(s.Work, Work{Spec: &w})
	return s
}

// rolesChange gives and takes rights while people write. Most roles that are taken come back, those of admins too, who then
// give roles again: so rights rest on rights that were lost and returned. There are more than 64 changes, the last of them
// while people on other continents have not heard of those before.
// It covers SEC-1, APP-SUB, I19.
func rolesChange() Scenario {
	s := base("roles-change", "Owners grant, revoke and restore roles while clients write. On every node a revocation must win over concurrent operations.")
	s.Groups = append(s.Groups, Group{Name: "guests", Share: 0.2, Role: "guest"}, Group{Name: "admins", Share: 0.1, Role: "admin"})
	s.Work = append(s.Work,
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 14, Revoke: 1, Return: 1, Heirs: []string{"guests"}, Admins: true}},
		Work{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 6}},
		Work{Spec: &workload.Graph{Groups: []string{"admins"}, Operations: 30}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 28, Revoke: 0.5, Return: 0.6}},
		Work{Spec: &workload.Chat{Groups: []string{"guests"}, Operations: 60}})
	return s
}

// revoked takes rights on one side of a partition while people write on the other, admins among them: when it heals, writes of
// every value type turn void after they were applied, and so does what rested on the grants of admins.
// It covers SEC-1, VM-4, I19.
func revoked() Scenario {
	s := base("revoked", "Members and admins lose their roles behind a partition and keep writing. The admins also keep granting roles.")
	s.Nodes, s.Duration, s.Sample = 24, 14*time.Second, 2*time.Second
	owners := owners()
	owners.Count = 3
	s.Groups = []Group{owners, {Name: "admins", Count: 6, Role: "admin"}, {Name: "guests", Count: 5, Role: "guest"}, {Name: "people", Role: "member"}}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people", "admins", "guests"}, Operations: 500}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 16}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"people", "admins"}, Changes: 24, Revoke: 0.7}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// purge has admins who take people's rights while their own are taken, and neither side of the partition knows of the other: an
// admin's revoke is void with her, and what it had voided takes effect again.
// It covers SEC-1, VM-4, I19.
func purge() Scenario {
	s := base("purge", "Admins revoke members while owners revoke those admins, across a partition. All of them keep writing.")
	s.Nodes, s.Duration, s.Sample = 24, 14*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 6, Role: "admin"})
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people", "admins"}, Operations: 400}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 150, Channels: 2, Watch: true}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 14, Revoke: 0.8}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 8, Revoke: 1, Admins: true}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// comebacks are revoked with two lives behind them: their tabs crash, so that they write on in another chain, and of the first one
// the revokers know all.
// It covers SEC-1, VM-4, I19.
func comebacks() Scenario {
	s := base("comebacks", "Clients restart, then lose their roles behind a partition and keep writing.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"owners", "people"}, Operations: 500}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 24, Revoke: 0.8}},
	}
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"people"}}, When: between(2*time.Second, 4*time.Second), Times: 1, Restart: restart(100*time.Millisecond, 500*time.Millisecond)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(5*time.Second, 14*time.Second)}},
	}
	return s
}

// coAuthors lets people write on behind what others wrote whose rights are taken meanwhile: what these wrote goes, what follows
// it stays, whichever of both a host heard of first.
// It covers VM-3, VM-4, SEC-1, APP-EDITOR.
func coAuthors() Scenario {
	s := base("co-authors", "Both sides of a partition edit one text while owners revoke the authors.")
	s.Nodes, s.Duration, s.Sample = 24, 16*time.Second, 2*time.Second
	s.Groups = append(s.Groups, Group{Name: "authors", Count: 12, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Typing{Groups: []string{"owners", "authors"}, Edits: 600}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"authors"}, Changes: 16, Revoke: 0.8}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(3*time.Second, 12*time.Second)}}}
	return s
}

// demoted lets people go on from what a text once was while their rights are taken: what they may do now counts, not what they
// might then.
// It covers SEC-1, VM-4.
func demoted() Scenario {
	s := base("demoted", "Clients edit named versions of texts while their roles keep changing.")
	s.Nodes, s.Sample = 24, time.Second
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 200, Drafts: 0.8}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"people"}, Changes: 40, Revoke: 0.7, Return: 0.3}},
	}
	return s
}

// overreach has people who ask for what they have no right to or no kernel for, beside the work that goes on: admins who would
// take and give the rights of admins and owners, members who would change anybody's, reactions by who cannot see them.
// It covers SEC-1, VER-4, I12.
func overreach() Scenario {
	s := base("overreach", "Clients request what their role or their node release does not allow. Admins target owners, members target admins, and old releases try chat reactions. None of it may take effect.")
	s.Nodes, s.Duration = 24, 16*time.Second
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 4, Role: "admin"}, Group{Name: "old", Count: 4, Kernel: 1, Role: "member"})
	s.Work = append(s.Work,
		Work{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"owners", "admins"}, Changes: 14, Revoke: 0.7, Beyond: true}},
		Work{Spec: &workload.Roles{By: []string{"people"}, Of: []string{"owners", "admins", "people"}, Changes: 10, Revoke: 0.5, Beyond: true}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"owners", "admins"}, Changes: 6, Revoke: 0.5, Beyond: true}},
		Work{Spec: &workload.Chat{Groups: []string{"old"}, Operations: 100, Ahead: true}})
	return s
}

// sharedDevices are signed in at by one person after another.
// It covers SEC-1, NODE-1.
func sharedDevices() Scenario {
	s := base("shared-devices", "Users sign in and write on each other's devices, in turn and concurrently.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "families", Count: 8, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Visits{Groups: []string{"families"}, Operations: 80}})
	return s
}

// duels compares the resolvers on the same revokes: policy tells how many each of them put out.
// It covers SEC-1, I19, I20.
func duels() Scenario {
	s := resolved("duels", "Admins and their deputies revoke each other in cycles while they write. The same revocations happen in three spaces, one for each conflict resolver.")
	s.Groups = append(s.Groups, Group{Name: "admins", Share: 0.4, Role: "admin", All: true}, Group{Name: "deputies", Share: 0.1, Role: "member", All: true})
	s.Work = []Work{
		{Spec: &workload.Duels{Among: []string{"admins"}, Deputies: []string{"deputies"}}},
		{Spec: &workload.Graph{Groups: []string{"admins", "deputies"}, Operations: 300}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 150, Watch: true}},
	}
	return s
}

// coup has duels in which the sides hear of each other late.
// It covers SEC-1, VM-4, I19, I20.
func coup() Scenario {
	s := resolved("coup", "Admins revoke each other and members on both sides of a partition. Owners restore some of the roles.")
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 8, Role: "admin", All: true})
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people", "admins"}, Operations: 400}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"admins"}, Changes: 45, Revoke: 1, Return: 0.3, Admins: true}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 24, Revoke: 0.8}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 6, Revoke: 1, Return: 1}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(2*time.Second, 15*time.Second)}}}
	return s
}

// subscriptions covers APP-SUB, I21.
func subscriptions() Scenario {
	s := passing("subscriptions", "Subscriptions expire or are renewed during a partition and clock jumps. They expire by the timekeepers' median time or by an owner's epoch. Writes that were not seen before the expiry have no effect.")
	s = withGrants(withTimekeepers(s, nil), workload.Passes{Timed: 0.6, Epochs: 0.4}, "holders")
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.3}, When: between(8*time.Second, 12*time.Second)}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Groups: []string{"holders"}}, When: between(2*time.Second, 8*time.Second), Most: 72 * time.Hour, Back: 0.8}},
	}
	return s
}

// proxies covers APP-SUB, SEC-1, I18, I19.
func proxies() Scenario {
	s := passing("proxies", "Members delegate rights to rotating keys, and groups delegate them further. Each delegation is narrower, and some of the original members are removed.")
	s.Groups = append(s.Groups, Group{Name: "drawers", Count: 4, Role: "member"}, Group{Name: "teams", Count: 4})
	s.Work = append(s.Work,
		Work{Spec: &workload.Passes{By: []string{"drawers"}, To: []string{"holders", "teams"}, Lend: true, Rotated: 0.4}},
		Work{Spec: &workload.Passes{By: []string{"teams"}, To: []string{"holders", "teams"}, Lend: true, Policies: true, Rotated: 0.3}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"drawers"}, Changes: 3, Revoke: 1, Return: 0.5}})
	return s
}
