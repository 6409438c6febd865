package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func encryptionTopic() Topic {
	return Topic{"Encrypted spaces", []Entry{
		newestOnly(sealedDay()), newestOnly(evictions()), newestOnly(paywall()), newestOnly(thieves()),
		newestOnly(sealedForks()), newestOnly(lateSignIn()), newestOnly(sealedTasks()), newestOnly(sealedGraphTasks()),
		newestOnly(lateMembers()), newestOnly(sealedQuotas()), newestOnly(linkedSpaces()),
	}}
}

// sealedSpaces returns two sealed spaces, each named after its secrecy mode, and non-members who replicate and watch both.
func sealedSpaces(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample, s.Spaces = 30, 16*time.Second, 4*time.Second, spec.Secrecies()[1:]
	for _, space := range s.Spaces {
		s.Charters = append(s.Charters, Charter{Space: space, Sealed: space})
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "strangers", Count: 6, All: true}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"people"}, Operations: 160, Watch: true, Canaries: true}},
		{Spec: &workload.Chat{Groups: []string{"strangers"}, Operations: 40, Watch: true, Canaries: true}},
	}
	return s
}

// sealedDay has logs long enough for snapshots, which a sealed space must not write to disk.
// It covers SEC-1, REP-1, I22.
func sealedDay() Scenario {
	s := sealedSpaces("sealed-day", "Clients work in sealed spaces and must read them again after tab crashes. Beacons and non-members may hold only ciphertext.")
	s.Groups = append(s.Groups, beacons("beacons", 3), Group{Name: "writers", Count: 4, Role: "member", Spaces: s.Spaces[:1], Index: true})
	s.Placements = []Placement{{Space: s.Spaces[0], On: []string{"beacons"}}}
	s.Work = append(s.Work,
		Work{Spec: &workload.Typing{Groups: []string{"writers"}, Edits: 200, Canaries: true}},
		Work{Spec: &workload.Outline{Groups: []string{"writers"}, Operations: 100, Canaries: true}})
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 15*time.Second), Restart: restart(200*time.Millisecond, time.Second)}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "beacons cannot tell which sealed operations are on an element"})
	return s
}

// evictions has two sides that learn of each other's membership changes only when these are over. Each side begins its own
// key epochs, and no later grant is left to pass them on.
// It covers SEC-1, APP-SUB, I19, I22.
func evictions() Scenario {
	s := sealedSpaces("evictions", "Sealed spaces remove and add members on both sides of a partition. Removed members must read nothing newer, and new members only what the charter allows.")
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 4, Role: "admin", All: true})
	s.Work = append(s.Work,
		Work{Spec: &workload.Graph{Groups: []string{"admins", "strangers"}, Operations: 120}},
		Work{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 8, Revoke: 1, Return: 0.3}},
		Work{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"strangers"}, Changes: 14, Revoke: 0.3}})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(7*time.Second, s.Duration)}}}
	return s
}

// paywall covers APP-SUB, SEC-1, I21, I22.
func paywall() Scenario {
	s := withGrantHolders("paywall", "A sealed space sells subscriptions, which subscribers delegate to friends. None of them may read what is written after the subscription ends.")
	s = withGrants(withTimekeepers(s, nil), workload.Passes{Timed: 0.6, Epochs: 0.4}, "holders")
	s.Charters[0].Sealed = "shared"
	s.Groups = append(s.Groups, Group{Name: "friends", Count: 4})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"people"}, Authors: 10, Operations: 60, Canaries: true}},
		{Spec: &workload.Chat{Groups: []string{"holders", "friends"}, Operations: 60, Watch: true, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"holders"}, Operations: 40, Canaries: true}},
		s.Work[len(s.Work)-1],
		{Spec: &workload.Passes{By: []string{"holders", "people"}, To: []string{"friends"}, Lend: true, Rotated: 0.5}},
	}
	return s
}

// thieves covers SEC-1, SIM-3, I22.
func thieves() Scenario {
	s := sealedSpaces("thieves", "Members removed from sealed spaces plant key epochs that they can read. They also withhold keys from new members.")
	liars := byzantineShare("liars", "member", 0, &byzantine.Thief{})
	liars.Count, liars.All = 2, true
	s.Groups = append(s.Groups, liars)
	s.Work = append(s.Work,
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"liars"}, Changes: 10, Revoke: 1}},
		Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"strangers"}, Changes: 12}})
	return s
}

// sealedForks covers SEC-1, SEC-2, I14, I22.
func sealedForks() Scenario {
	s := sealedSpaces("sealed-forks", "Admins add members to sealed spaces, then void the grants by equivocating. There is no explicit revocation, yet those members must read nothing newer.")
	liars := byzantineShare("liars", "admin", 0, &byzantine.Equivocator{Every: 1, Late: 3 * time.Second})
	liars.Count, liars.All = 2, true
	s.Groups = append(s.Groups, liars)
	s.Work = append(s.Work,
		Work{Spec: &workload.Roles{By: []string{"liars"}, Of: []string{"strangers"}, Changes: 8}},
		Work{Spec: &workload.Graph{Groups: []string{"liars"}, Operations: 4}})
	return s
}

// lateSignIn ends all writing before the last sign-ins, so that only a sign-in can bring a view up to date.
// It covers SEC-1, NODE-3, I22.
func lateSignIn() Scenario {
	s := sealedSpaces("late-sign-in", "Clients watch sealed channels while the signed-in user changes. Some sign in late, and some lend their devices to non-members. Each view must show exactly what the signed-in user may read.")
	s.Groups = append(s.Groups, Group{Name: "readers", Count: 4, Role: "member"}, Group{Name: "hosts", Count: 4, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"people"}, Authors: 12, Operations: 60, Canaries: true, Until: 7 * time.Second}},
		{Spec: &workload.Readers{Groups: []string{"readers"}, Operations: 60, Late: 2 * time.Second, Tasks: true}},
		{Spec: &workload.Readers{Groups: []string{"hosts"}, Operations: 40, Visitors: []string{"strangers"}}},
	}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"readers"}}, When: between(10*time.Second, 12*time.Second), Times: 1, Restart: restart(200*time.Millisecond, time.Second)}}}
	return s
}

// lateMembers covers SEC-1, APP, I22.
func lateMembers() Scenario {
	s := base("late-members", "Users join a space with secret history. They must take part in its channels, rooms, documents, goals and courses.")
	s.Nodes, s.Duration, s.Sample = 8, 16*time.Second, 8*time.Second
	s.Charters = []Charter{{Space: "project", Sealed: "joined"}}
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "newcomers", Count: 3}}
	s.Work = []Work{
		{Spec: &workload.Apps{
			Groups: []string{"owners", "people", "newcomers"}, Apps: []string{"chat", "editor", "messenger", "goals", "learn"},
			Operations: 80, Canaries: true,
		}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"newcomers"}, Changes: 5, Revoke: 0.2}},
	}
	return s
}

// sealedQuotas has admins whose key shares alone exceed the quota.
// It covers SEC-1, SEC-2, I16, I22.
func sealedQuotas() Scenario {
	s := sealedSpaces("sealed-quotas", "Sealed spaces have write quotas and change their members. Key shares must cost no quota, and a Byzantine member must not pass writes off as key shares.")
	s.Nodes, s.Duration = 20, 12*time.Second
	for i := range s.Charters {
		s.Charters[i].Quota = 4 << 10
	}
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 2, Role: "admin", All: true}, byzantineCount("member", 2, &byzantine.Glutton{}))
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 100, Watch: true, Canaries: true}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 8, Revoke: 1, Demote: 0.5, Return: 0.5}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"strangers"}, Changes: 10, Revoke: 0.3}},
	}
	return s
}
