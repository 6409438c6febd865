package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// passing has holders without any role, who work whether they may or not.
func passing(name, about string) Scenario {
	s := brief(name, about)
	s.Groups = append(s.Groups, Group{Name: "holders", Count: 9})
	s.Work = append(s.Work,
		Work{&workload.Chat{Groups: []string{"holders"}, Operations: 100, Watch: true}},
		Work{&workload.Graph{Groups: []string{"holders"}, Operations: 100}})
	return s
}

// timed adds three timekeepers, of whom the liar is one if there is any.
func (s Scenario) timed(liar byzantine.Spec) Scenario {
	keepers := []Group{beacons("timekeepers", 2), beacons("third", 1)}
	if liar != nil {
		keepers[1].Liar = &Liar{liar}
	}
	s.Groups = append(s.Groups, keepers...)
	s.Charters = []Charter{{Space: "project", Timekeepers: []string{"timekeepers", "third"}}}
	return s
}

// passes adds work by which owners give passes.
func (s Scenario) passes(w workload.Passes, to ...string) Scenario {
	w.By, w.To = []string{"owners"}, to
	s.Work = append(s.Work, Work{&w})
	return s
}

// subscriptions covers APP-SUB, I21.
func subscriptions() Scenario {
	s := passing("subscriptions", "Subscriptions expire or are renewed during a partition and clock jumps. They expire by the timekeepers' median time or by an owner's epoch. Writes that were not seen before the expiry have no effect.")
	s = s.timed(nil).passes(workload.Passes{Timed: 0.6, Epochs: 0.4}, "holders")
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.3}, When: between(8*time.Second, 12*time.Second)}},
		{&fault.ClockJumpSpec{Who: fault.Who{Groups: []string{"holders"}}, When: between(2*time.Second, 8*time.Second), Most: 72 * time.Hour, Back: 0.8}},
	}
	return s
}

// paywall covers APP-SUB, SEC-1, I21, I22.
func paywall() Scenario {
	s := passing("paywall", "A sealed space sells subscriptions, which subscribers delegate to friends. None of them may read what is written after the subscription ends.")
	s = s.timed(nil).passes(workload.Passes{Timed: 0.6, Epochs: 0.4}, "holders")
	s.Charters[0].Sealed = "shared"
	s.Groups = append(s.Groups, Group{Name: "friends", Count: 4})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"people"}, Authors: 10, Operations: 60, Canaries: true}},
		{&workload.Chat{Groups: []string{"holders", "friends"}, Operations: 60, Watch: true, Canaries: true}},
		{&workload.Graph{Groups: []string{"holders"}, Operations: 40, Canaries: true}},
		s.Work[len(s.Work)-1],
		{&workload.Passes{By: []string{"holders", "people"}, To: []string{"friends"}, Lend: true, Rotated: 0.5}},
	}
	return s
}

// proxies covers APP-SUB, SEC-1, I18, I19.
func proxies() Scenario {
	s := passing("proxies", "Members delegate rights to rotating keys, and groups delegate them further. Each delegation is narrower, and some of the original members are removed.")
	s.Groups = append(s.Groups, Group{Name: "drawers", Count: 4, Role: "member"}, Group{Name: "teams", Count: 4})
	s.Work = append(s.Work,
		Work{&workload.Passes{By: []string{"drawers"}, To: []string{"holders", "teams"}, Lend: true, Rotated: 0.4}},
		Work{&workload.Passes{By: []string{"teams"}, To: []string{"holders", "teams"}, Lend: true, Policies: true, Rotated: 0.3}},
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"drawers"}, Changes: 3, Revoke: 1, Return: 0.5}})
	return s
}

// poachers covers APP-SUB, I18, I20.
func poachers() Scenario {
	s := passing("poachers", "Holders of scoped grants write outside their scope, also through puppets. Grants cover chat, some fields or one channel, and nothing beyond them may take effect.")
	return s.against(few("", 3, &byzantine.Poacher{})).passes(workload.Passes{Policies: true}, "holders", "liars")
}

// overstayers covers APP-SUB, I19, I21.
func overstayers() Scenario {
	s := passing("overstayers", "Holders of expired grants and of rotated keys backdate their operations.")
	s = s.timed(nil).against(few("", 3, &byzantine.Overstayer{}))
	return s.passes(workload.Passes{Timed: 0.7, Epochs: 0.3}, "holders", "liars").passes(workload.Passes{Lend: true, Rotated: 1}, "liars")
}

// falseTime covers APP-SUB, I21.
func falseTime() Scenario {
	s := passing("false-time", "One of three timekeepers attests a time in the far future. Subscriptions must not expire early.")
	return s.timed(&byzantine.Soothsayer{}).passes(workload.Passes{Timed: 1}, "holders")
}
