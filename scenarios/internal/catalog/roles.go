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
		newestOnly(demotions()), newestOnly(renewals()),
	}}
}

// perResolver returns one space for each resolver, named after it. Every host replicates all three.
func perResolver(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample, s.Spaces = 30, 18*time.Second, 2*time.Second, spec.Resolvers()
	for _, r := range spec.Resolvers() {
		s.Charters = append(s.Charters, Charter{Space: r, Resolver: r, Delegation: true})
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", All: true}}
	return s
}

// withGrantHolders adds a group "holders" without a role, which writes whether or not it is allowed to.
func withGrantHolders(name, about string) Scenario {
	s := shortBase(name, about)
	s.Groups = append(s.Groups, Group{Name: "holders", Count: 9})
	s.Work = append(s.Work,
		Work{Spec: &workload.Chat{Groups: []string{"holders"}, Operations: 100, Watch: true}},
		Work{Spec: &workload.Graph{Groups: []string{"holders"}, Operations: 100}})
	return s
}

// withTimekeepers adds three timekeeper beacons. If liar is not nil, one of them follows that strategy.
func withTimekeepers(s Scenario, liar byzantine.Spec) Scenario {
	keepers := []Group{beacons("timekeepers", 2), beacons("third", 1)}
	if liar != nil {
		keepers[1].Liar = &Liar{Spec: liar}
	}
	s.Groups = append(s.Groups, keepers...)
	s.Charters = []Charter{{Space: "project", Timekeepers: []string{"timekeepers", "third"}}}
	return s
}

// withGrants adds a workload in which the owners give scoped grants to the named groups.
func withGrants(s Scenario, w workload.Passes, to ...string) Scenario {
	w.By, w.To = []string{"owners"}, to
	s.Work = append(s.Work, Work{Spec: &w})
	return s
}

// rolesChange grants and revokes roles while clients write. Most revoked roles are restored, also those of admins, who
// then grant roles again: so rights depend on rights that were lost and regained. There are more than 64 changes, and the
// last ones are made before distant nodes have seen the earlier ones.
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

// revoked revokes roles on one side of a partition while members and admins write on the other. When it heals, applied
// writes of every value type are invalidated, and so is everything that depended on those admins' grants.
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

// purge has admins revoke members while their own roles are revoked on the other side of a partition. The admin's
// revocation is then invalidated too, and the writes that it had invalidated take effect again.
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

// comebacks revokes clients whose tabs have crashed and restarted. They continue in a second chain, and the revokers have
// seen all of the first.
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

// coAuthors has clients type after text whose authors are revoked meanwhile. The revoked authors' text must go and the
// text after it must stay, in whichever order a node receives the two.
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

// demoted has clients edit old versions of a text while their roles are revoked. Their current rights must count, not
// those at the time of that version.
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

// overreach adds requests that a client's role or node release does not allow: admins who change the roles of admins and
// owners, members who change anyone's, and reactions on a release that has none.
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

// sharedDevices has several users sign in on one device in turn.
// It covers SEC-1, NODE-1.
func sharedDevices() Scenario {
	s := base("shared-devices", "Users sign in and write on each other's devices, in turn and concurrently.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "families", Count: 8, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Visits{Groups: []string{"families"}, Operations: 80}})
	return s
}

// duels compares the resolvers on the same revocations; the policy checker reports how many each one invalidates.
// It covers SEC-1, I19, I20.
func duels() Scenario {
	s := perResolver("duels", "Admins and their deputies revoke each other in cycles while they write. The same revocations happen in three spaces, one for each conflict resolver.")
	s.Groups = append(s.Groups, Group{Name: "admins", Share: 0.4, Role: "admin", All: true}, Group{Name: "deputies", Share: 0.1, Role: "member", All: true})
	s.Work = []Work{
		{Spec: &workload.Duels{Among: []string{"admins"}, Deputies: []string{"deputies"}}},
		{Spec: &workload.Graph{Groups: []string{"admins", "deputies"}, Operations: 300}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 150, Watch: true}},
	}
	return s
}

// coup has mutual revocations of which the two sides learn late.
// It covers SEC-1, VM-4, I19, I20.
func coup() Scenario {
	s := perResolver("coup", "Admins revoke each other and members on both sides of a partition. Owners restore some of the roles.")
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
	s := withGrantHolders("subscriptions", "Subscriptions expire or are renewed during a partition and clock jumps. They expire by the timekeepers' median time or by an owner's epoch. Writes that were not seen before the expiry have no effect.")
	s = withGrants(withTimekeepers(s, nil), workload.Passes{Timed: 0.6, Epochs: 0.4}, "holders")
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.3}, When: between(8*time.Second, 12*time.Second)}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Groups: []string{"holders"}}, When: between(2*time.Second, 8*time.Second), Most: 72 * time.Hour, Back: 0.8}},
	}
	return s
}

// proxies covers APP-SUB, SEC-1, I18, I19.
func proxies() Scenario {
	s := withGrantHolders("proxies", "Members delegate rights to rotating keys, and groups delegate them further. Each delegation is narrower, and some of the original members are removed.")
	s.Groups = append(s.Groups, Group{Name: "drawers", Count: 4, Role: "member"}, Group{Name: "teams", Count: 4})
	s.Work = append(s.Work,
		Work{Spec: &workload.Passes{By: []string{"drawers"}, To: []string{"holders", "teams"}, Lend: true, Rotated: 0.4}},
		Work{Spec: &workload.Passes{By: []string{"teams"}, To: []string{"holders", "teams"}, Lend: true, Policies: true, Rotated: 0.3}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"drawers"}, Changes: 3, Revoke: 1, Return: 0.5}})
	return s
}

// demotions has admins and members work in all applications behind a partition, while owners lower or end their roles.
// It covers SEC-1, APP, APP-SUB, I19.
func demotions() Scenario {
	s := base("demotions", "Admins and members are demoted or removed behind a partition. What their remaining rights permit must stay, and they must be told of the rest.")
	s.Nodes, s.Duration, s.Sample = 16, 16*time.Second, 4*time.Second
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 4, Role: "admin"}, Group{Name: "remote", Count: 4, Role: "member"}, Group{Name: "guests", Count: 2, Role: "guest"})
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "admins", "remote"}, Operations: 160, Users: 10}},
		{Spec: &workload.Chat{Groups: []string{"owners", "admins", "remote", "guests"}, Operations: 60, Channels: 2}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 4}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 6, Revoke: 1, Demote: 1, Watch: true}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"remote"}, Changes: 5, Revoke: 1, Demote: 0.7, Watch: true}},
	}
	cutOff := fault.Who{Groups: []string{"admins", "remote", "guests"}}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: cutOff, When: between(4*time.Second, 14*time.Second)}}}
	return s
}

// renewals cuts the holders of grants and delegations off from the timekeepers and the issuers.
// It covers APP-SUB, I21.
func renewals() Scenario {
	s := withGrantHolders("renewals", "Users write offline while their rights are renewed or expire. They are subscribers and delegates, and some rights are narrowed. A renewal without a gap must keep their writes.")
	s.Nodes, s.Duration = 24, 20*time.Second
	s.Groups = append(s.Groups, Group{Name: "drawers", Count: 2, Role: "member"}, Group{Name: "proxies", Count: 4})
	s = withGrants(withTimekeepers(s, nil), workload.Passes{Timed: 0.5, Epochs: 0.5, Renewed: 0.7, Watch: true}, "holders")
	s.Work = append(s.Work,
		Work{Spec: &workload.Passes{By: []string{"drawers"}, To: []string{"proxies"}, Lend: true, Timed: 0.5, Renewed: 0.7, Narrowed: 0.5, Watch: true}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"holders"}, Changes: 4}}, // some follow a gap
		Work{Spec: &workload.Chat{Groups: []string{"proxies"}, Operations: 40}},
		Work{Spec: &workload.Graph{Groups: []string{"proxies"}, Operations: 30}})
	cutOff := fault.Who{Groups: []string{"holders", "proxies"}}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: cutOff, When: between(7*time.Second, 18*time.Second)}}}
	return s
}
