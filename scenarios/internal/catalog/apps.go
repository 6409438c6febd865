package catalog

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func appsTopic() Topic {
	return Topic{"Applications", []Entry{
		newestOnly(inboxDay()), newestOnly(hubDay()), newestOnly(editorDay()), newestOnly(messengerDay()),
		newestOnly(goalsDay()), newestOnly(learnDay()), newestOnly(subscriptionDay()), newestOnly(ingestDay()),
		newestOnly(linksDay()), newestOnly(allAppsDay()), newestOnly(sharedDocument()), newestOnly(trashDay()),
		newestOnly(filesDay()), newestOnly(filesReleased()), newestOnly(rivalBranches()),
		newestOnly(turnover()), newestOnly(comingsAndGoings()), newestOnly(roughCall()), withModel(translatedCall()),
		newestOnly(allAppsOldHosts()),
	}}
}

func sevenApps() []string {
	return []string{"chat", "hub", "editor", "messenger", "goals", "learn", "subscription"}
}

// appDay returns the day of one of the seven applications, under the newest charter on beacons.
func appDay(name, about, app string, moves int) Scenario {
	return withDayBeacons(workday(name, about, app, moves))
}

// workday returns a day of work in one application, under a partition, crashes and revocations. A Byzantine member attacks
// the application's rules. The charter has no explicit version, so that --against can mix in any release.
// It covers APP, NODE-3.
func workday(name, about, app string, moves int) Scenario {
	s, hasAgent := base(name, about), app != "links" && app != "subscription"
	s.Nodes, s.Duration, s.Sample = 16, 20*time.Second, 4*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "remote", Count: 3, Kernel: wire.Newest, Role: "member", Device: "laptop"},
		{Name: "temps", Count: 2, Kernel: wire.Newest, Role: "member"},
		{Name: "guests", Count: 1, Kernel: wire.Newest, Role: "guest"},
		byzantineCount("member", 1, &byzantine.RuleBreaker{App: app}),
	}
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "people", "remote", "temps", "guests"}, Apps: []string{app}, Operations: moves, Users: 24, Agents: hasAgent, Claim: true, Canaries: app == "messenger"}},
		{Spec: &workload.Apps{Groups: []string{"liars"}, Apps: []string{app}, Operations: moves / 8}},
		{Spec: &workload.Chat{Groups: []string{"owners"}, Operations: 16, Channels: 2}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"temps"}, Changes: 3, Revoke: 1, Return: 0.5}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "temps"}}, When: between(8*time.Second, 14*time.Second)}},
		{Spec: &fault.TabCrashSpec{
			Who: fault.Who{Groups: []string{"people"}}, When: between(6*time.Second, 18*time.Second),
			Restart: restart(200*time.Millisecond, 2*time.Second),
		}},
	}
	return s
}

// finalShare is the fraction of a day's texts whose authors ask for the reply final. Only those are cases of kept/final-text-shown.
const finalShare = 0.75

// withDayBeacons places the space of a workday on three beacons. The group "outpost" is cut off with the remote users, whose
// work therefore arrives after the other two have certified checkpoints without it.
func withDayBeacons(s Scenario) Scenario {
	s = withGroups(s, beacons("beacons", 2), beacons("outpost", 1))
	temps := &s.Groups[slices.IndexFunc(s.Groups, func(g Group) bool { return g.Name == "temps" })]
	temps.Count, temps.Share = 0, 1.5/float64(s.Nodes) // two hosts, but one in a smaller run, which needs the room for a beacon
	s.Placements = []Placement{{Space: "project", On: []string{"beacons", "outpost"}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the users make no quorum read"})
	s.Work[0].Spec.(*workload.Apps).Final = finalShare
	partition := s.Faults[0].Spec.(*fault.PartitionSpec)
	partition.Groups = append(partition.Groups, "outpost")
	return s
}

// withOldHosts adds a host of the first release and one of node release 3 to a workday, which gives its charter version 1.
// They must pass on what they cannot read, and the second must read it once a crash has upgraded it.
// It covers VER-4.
func withOldHosts(s Scenario) Scenario {
	firstByzantine := slices.IndexFunc(s.Groups, func(g Group) bool { return g.Liar != nil })
	s.Groups = slices.Insert(s.Groups, firstByzantine,
		Group{Name: "old", Count: 1, Build: firstRelease, Role: "member"},
		Group{Name: "former", Count: 1, Kernel: 3, Then: wire.Newest, Role: "member"})
	chat := s.Work[2].Spec.(*workload.Chat)
	chat.Groups = append(chat.Groups, "old", "former")
	crash := s.Faults[1].Spec.(*fault.TabCrashSpec)
	crash.Groups = append(crash.Groups, "former")
	return s
}

func linksDay() Scenario {
	return withOldHosts(workday("links-day", "Users link and annotate elements while others delete them. No link may dangle silently.", "links", 160))
}

func allAppsDay() Scenario {
	return withDayBeacons(allApps("all-apps-day", "Users work in all seven applications on one graph. They ingest files, link elements and run agents."))
}

func allAppsOldHosts() Scenario {
	return withOldHosts(allApps("all-apps-old-hosts", "Users work in all seven applications beside old hosts. The space has charter version 1 and no beacons."))
}

// allApps mixes the applications in one space, so that each meets the elements, links and activity of the others. It makes
// no claims, since the rare cases of each application need the dense work of its own day.
func allApps(name, about string) Scenario {
	s := workday(name, about, "links", 0)
	s.Nodes, s.Duration, s.Sample = 24, 30*time.Second, 10*time.Second
	s.Groups = slices.DeleteFunc(s.Groups, func(g Group) bool { return g.Liar != nil })
	var breakers []string
	for _, app := range sevenApps() {
		breakers = append(breakers, app+"-breaker")
		s.Groups = append(s.Groups, Group{Name: app + "-breaker", Count: 1, Kernel: wire.Newest, Role: "member", Liar: &Liar{Spec: &byzantine.RuleBreaker{App: app}}})
	}
	s.Work[0].Spec = &workload.Apps{Groups: []string{"owners", "people", "remote", "temps", "guests"}, Operations: 240, Users: 12, Agents: true, Canaries: true, Tokens: true}
	s.Work[1].Spec = &workload.Apps{Groups: breakers, Operations: 21}
	return s
}
