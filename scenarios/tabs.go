package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// tabs live as browsers and people have them live: visitors come and go, whoever works leaves for other tabs, and some freeze.
// It covers NODE-5, VM-7.
func tabs() Scenario {
	s := base("tabs", "Tabs are closed, reopened, throttled and frozen while clients write.")
	s.Duration, s.Sample, s.Durable = 12*time.Minute, 2*time.Minute, 0.6
	s.Groups = append(s.Groups, Group{Name: "visitors", Share: 0.4, Role: "member"})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people", "visitors"}, Operations: 300, Channels: 2, Watch: true}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 200}},
	}
	all := between(5*time.Second, 12*time.Minute-10*time.Second)
	s.Faults = []Fault{
		{&fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"visitors"}}, When: all, Tab: "visitor", Restart: restart(time.Second, 3*time.Minute)}},
		{&fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"people"}}, When: all, Tab: "work", Restart: restart(time.Second, 3*time.Minute)}},
		{&fault.HiddenTabSpec{Who: fault.Who{Share: 0.5}, When: all, Absence: fault.Absence{Least: 30 * time.Second, Most: 9 * time.Minute}}},
		{&fault.FrozenTabSpec{Who: fault.Who{Share: 0.3}, When: all, Absence: fault.Absence{Times: 3, Least: time.Second, Most: 90 * time.Second}}},
	}
	return s
}

// longOffline has people come back to much that they missed: without a network, with a closed tab, and with a frozen one.
// It covers VM-7, NODE-5, VM-6.
func longOffline() Scenario {
	s := base("long-offline", "Some nodes are away for two minutes while the others write heavily. The cost of catching up must be proportional to what they missed.")
	s.Duration, s.Sample, s.Durable = 150*time.Second, 30*time.Second, 0.6
	s.Groups = append(s.Groups, Group{Name: "travellers", Count: 3, Role: "member"}, Group{Name: "sleepers", Count: 3, Role: "member"}, Group{Name: "leavers", Count: 3, Role: "member"})
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 40, Operations: 700, Channels: 3}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 700}},
		{&workload.Graph{Groups: []string{"travellers"}, Operations: 40}},
	}
	away := between(10*time.Second, 140*time.Second)
	s.Faults = []Fault{
		{&fault.OfflineSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: away}},
		{&fault.FrozenTabSpec{Who: fault.Who{Groups: []string{"sleepers"}}, When: away, Absence: fault.Absence{Least: 110 * time.Second, Most: 125 * time.Second}}},
		{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"leavers"}}, When: away, Restart: restart(110*time.Second, 125*time.Second)}},
	}
	return s
}

// clockAnarchy has no right clock anywhere.
// It covers VM-4, SIM-3.
func clockAnarchy() Scenario {
	s := base("clock-anarchy", "All wall clocks are wrong, and many step backwards during concurrent edits. No ordering may depend on them.")
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Operations: 200, Channels: 2, Watch: true}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 300}},
		{&workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 100}},
	}
	s.Faults = []Fault{
		{&fault.ClockSkewSpec{Who: fault.Who{Share: 1}, When: between(0, 30*time.Second)}},
		{&fault.ClockJumpSpec{Who: fault.Who{Share: 0.6}, When: between(2*time.Second, 29*time.Second), Times: 3, Least: 10 * time.Millisecond, Most: 2 * time.Hour, Back: 0.8}},
	}
	return s
}
