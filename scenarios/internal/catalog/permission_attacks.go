package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func permissionAttacksTopic() Topic {
	return Topic{"Attacks on permissions", []Entry{
		portable(trespassers()), newestOnly(backdaters()), newestOnly(accomplices()), newestOnly(usurpers()),
		newestOnly(mutiny()), newestOnly(poachers()), newestOnly(sealedPoachers()), newestOnly(overstayers()), newestOnly(falseTime()),
		newestOnly(forkedRevokes()),
		newestOnly(ruleBreakers()), newestOnly(sealedRuleBreakers()),
	}}
}

// trespassers has nodes write without permission.
// It covers SEC-1, I18, I20.
func trespassers() Scenario {
	s := base("trespassers", "Outsiders and guests write without permission and grant themselves roles. Their signatures are valid, but none of it may take effect.")
	s.Groups = append(s.Groups, byzantineShare("liars", "", 0.2, &byzantine.Trespasser{}), byzantineShare("guests", "guest", 0.1, &byzantine.Trespasser{Gap: 3 * time.Second}))
	return s
}

// backdaters has Byzantine admins who are removed by owners and by admins. Behind the partition some nodes see the
// counter-revocation before the removal, so members' writes are invalidated there, in snapshots too, and later take effect
// again.
// It covers SEC-1, SIM-3, I19, I20.
func backdaters() Scenario {
	s := perResolver("backdaters", "Removed admins backdate writes, grants and revocations. They try to invalidate members' edits. This must fail against an owner; against an admin the resolver decides.")
	liars := byzantineShare("liars", "admin", 0, &byzantine.Backdater{})
	liars.Count, liars.All = 4, true
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 3, Role: "admin", All: true}, Group{Name: "writers", Count: 6, Role: "member", All: true, Index: true}, liars)
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"writers", "admins"}, Operations: 150}},
		{Spec: &workload.Typing{Groups: []string{"writers"}, Edits: 500}},
		{Spec: &workload.Outline{Groups: []string{"writers"}, Operations: 600}},
		{Spec: &workload.Roles{By: []string{"owners", "admins"}, Of: []string{"liars"}, Changes: 12, Revoke: 1, Admins: true}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(5*time.Second, 11*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(10*time.Second, 17*time.Second), Restart: restart(200*time.Millisecond, time.Second)}},
	}
	return s
}

// accomplices covers SEC-1, I19.
func accomplices() Scenario {
	s := shortBase("accomplices", "Byzantine admins secretly restore removed members, who then backdate. The owners' removal must win.")
	removed := byzantineCount("member", 4, &byzantine.Backdater{})
	removed.Name = "removed"
	s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"removed"}, Changes: 4, Revoke: 1}})
	return withGroups(s, byzantineCount("admin", 2, &byzantine.Accomplice{}), removed)
}

// usurpers covers SEC-1, I19, I20.
func usurpers() Scenario {
	s := perResolver("usurpers", "Removed admins backdate grants to puppets, which make them admins again. The puppets also remove members. None of it may take effect.")
	s.Work = []Work{s.Work[0], {Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"liars"}, Changes: 8, Revoke: 1, Admins: true}}}
	return withGroups(s, byzantineCount("admin", 3, &byzantine.Usurper{}))
}

// mutiny covers SEC-1, I13, I19.
func mutiny() Scenario {
	s := perResolver("mutiny", "Byzantine admins revoke each other in nested cycles, and revoke members. All nodes must resolve the cycles alike, whatever the order of arrival.")
	s.Work = s.Work[:1]
	return withGroups(s, byzantineCount("admin", 7, &byzantine.Mutineer{}))
}

// poachers covers APP-SUB, I18, I20.
func poachers() Scenario {
	s := withGrantHolders("poachers", "Holders of scoped grants write outside their scope, also through puppets. Grants cover chat, some fields or one channel, and nothing beyond them may take effect.")
	return withGrants(withGroups(s, byzantineCount("", 3, &byzantine.Poacher{})), workload.Passes{Policies: true}, "holders", "liars")
}

// sealedPoachers covers APP-SUB, SEC-1, I20.
func sealedPoachers() Scenario {
	s := poachers()
	s.Name = "sealed-poachers"
	s.About = "Holders of scoped grants exceed them in a sealed space. Honest nodes must refuse to sign what a policy does not permit."
	s.Nodes = 20
	s.Charters = []Charter{{Space: s.Spaces[0], Sealed: "shared"}}
	return s
}

// ruleBreakers needs the workload of every application with domain rules, for honest and for Byzantine members: a rule is
// attacked only if its elements exist. Tabs crash after the first attack, so that nodes derive the state again.
// It covers SEC-1, APP-CHAT.
func ruleBreakers() Scenario {
	s := base("rule-breakers", "Members forge, move and delete other users' content. Their operations are valid, so every node stores them, and none may show their effect.")
	s.Nodes, s.Duration, s.Sample = 30, 16*time.Second, 4*time.Second
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 180, Channels: 3, Watch: true}},
		{Spec: &workload.Chat{Groups: []string{"liars"}, Operations: 30}},
	}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.2}, When: between(8*time.Second, 14*time.Second), Restart: restart(200*time.Millisecond, time.Second)}}}
	return withGroups(s, byzantineCount("member", 2, &byzantine.RuleBreaker{}))
}

// sealedRuleBreakers adds members late, who get the keys after the operations.
// It covers SEC-1, APP-CHAT, I22.
func sealedRuleBreakers() Scenario {
	s := ruleBreakers()
	s.Name, s.About = "sealed-rule-breakers", "Members of a sealed space break the chat's rules inside encrypted operations. No reader may show their effect, even if its key arrives later."
	s.Charters = []Charter{{Space: s.Spaces[0], Sealed: "shared"}}
	s.Work = append(s.Work,
		Work{Spec: &workload.Chat{Groups: []string{"newcomers"}, Operations: 12, Watch: true, Canaries: true}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"newcomers"}, Changes: 4}})
	return withGroups(s, Group{Name: "newcomers", Count: 3, All: true})
}

// overstayers covers APP-SUB, I19, I21.
func overstayers() Scenario {
	s := withGrantHolders("overstayers", "Holders of expired grants and of rotated keys backdate their operations.")
	s = withGroups(withTimekeepers(s, nil), byzantineCount("", 3, &byzantine.Overstayer{}))
	return withGrants(withGrants(s, workload.Passes{Timed: 0.7, Epochs: 0.3}, "holders", "liars"), workload.Passes{Lend: true, Rotated: 1}, "liars")
}

// falseTime covers APP-SUB, I21.
func falseTime() Scenario {
	s := withGrantHolders("false-time", "One of three timekeepers attests a time in the far future. Subscriptions must not expire early.")
	return withGrants(withTimekeepers(s, &byzantine.Soothsayer{}), workload.Passes{Timed: 1}, "holders")
}

// forkedRevokes covers SEC-1, SEC-2, I14, I19.
func forkedRevokes() Scenario {
	s := shortBase("forked-revokes", "Byzantine admins remove members, then fork their chains to undo that. The removals must stand.")
	s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{"liars"}, Of: []string{"people"}, Changes: 8, Revoke: 1}})
	return withGroups(s, byzantineCount("admin", 2, &byzantine.Equivocator{Every: 1, Late: 2 * time.Second}))
}
