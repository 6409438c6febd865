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
	}}
}

func sevenApps() []string {
	return []string{"chat", "hub", "editor", "messenger", "goals", "learn", "subscription"}
}

// appDay returns a day of work in one application, under a partition, crashes and revocations. A Byzantine member attacks
// the application's rules, and nodes of the released code and of release 3 must pass on what they cannot read.
// It covers APP, NODE-3, VER-4.
func appDay(name, about, app string, moves int) Scenario {
	s, hasAgent := base(name, about), app != "links" && app != "subscription"
	s.Nodes, s.Duration, s.Sample = 16, 20*time.Second, 4*time.Second
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "remote", Count: 3, Kernel: wire.Newest, Role: "member", Device: "laptop"},
		{Name: "temps", Count: 2, Kernel: wire.Newest, Role: "member"},
		{Name: "guests", Count: 1, Kernel: wire.Newest, Role: "guest"},
		{Name: "old", Count: 1, Build: firstRelease, Role: "member"},
		{Name: "former", Count: 1, Kernel: 3, Then: wire.Newest, Role: "member"},
		byzantineCount("member", 1, &byzantine.RuleBreaker{App: app}),
	}
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "people", "remote", "temps", "guests"}, Apps: []string{app}, Operations: moves, Users: 24, Agents: hasAgent, Claim: true, Canaries: app == "messenger"}},
		{Spec: &workload.Apps{Groups: []string{"liars"}, Apps: []string{app}, Operations: moves / 8}},
		{Spec: &workload.Chat{Groups: []string{"owners", "old", "former"}, Operations: 16, Channels: 2}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"temps"}, Changes: 3, Revoke: 1, Return: 0.5}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "temps"}}, When: between(8*time.Second, 14*time.Second)}},
		{Spec: &fault.TabCrashSpec{
			Who: fault.Who{Groups: []string{"people", "former"}}, When: between(6*time.Second, 18*time.Second),
			Restart: restart(200*time.Millisecond, 2*time.Second),
		}},
	}
	return s
}

func linksDay() Scenario {
	return appDay("links-day", "Users link and annotate elements while others delete them. No link may dangle silently.", "links", 160)
}

// allAppsDay mixes the applications in one space, so that each meets the elements, links and activity of the others. It makes
// no claims, since the rare cases of each application need the dense work of its own day.
// It covers APP, NODE-3, VER-4.
func allAppsDay() Scenario {
	s := appDay("all-apps-day", "Users work in all seven applications on one graph. They ingest files, link elements and run agents.", "links", 0)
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
