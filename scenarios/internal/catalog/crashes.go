package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func crashesTopic() Topic {
	return Topic{"Crashes, tabs and clocks", []Entry{
		portable(crashStorm()), portable(powerLoss()), portable(blackout()), portable(tornWrite()), portable(tabs()),
		newestOnly(sleepyTabs()), portable(reopened()), portable(clockJump()), portable(clockAnarchy()), portable(laptopSleep()),
	}}
}

// withCaches returns a space with enough content for hosts to keep caches, and ten clients who query it and restart
// repeatedly.
func withCaches(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample = 20, 60*time.Second, 10*time.Second
	s.Groups = append(s.Groups, Group{Name: "regulars", Count: 10, Role: "member", Device: "laptop", Index: true})
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people", "regulars"}, Operations: 200, Until: 20 * time.Second}},
		{Spec: &workload.Typing{Groups: []string{"owners", "regulars"}, Edits: 320}},
		{Spec: &workload.Chat{Groups: []string{"owners", "regulars"}, Operations: 80}},
		{Spec: &workload.Queries{Groups: []string{"regulars"}, Operations: 120}},
	}
	s.Faults = []Fault{repeatedCrashes("regulars")}
	return s
}

func repeatedCrashes(groups ...string) Fault {
	return Fault{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: groups}, When: between(24*time.Second, 58*time.Second), Times: 3, Restart: restart(300*time.Millisecond, time.Second)}}
}

// crashStorm crashes tabs while clients work.
// It covers VM-7, NODE-4, NODE-5.
func crashStorm() Scenario {
	s := base("crash-storm", "40% of the tabs crash, some repeatedly, and restart within seconds.")
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Restart: restart(500*time.Millisecond, 4*time.Second),
	}}}
	return s
}

// powerLoss cuts the power of many hosts at once, which loses their relaxed commits.
// It covers VM-7, NODE-4.
func powerLoss() Scenario {
	s := base("power-loss", "30% of the nodes lose power at the same instant, twice. Commits that were not flushed to disk are lost.")
	s.Faults = []Fault{{Spec: &fault.PowerLossSpec{
		Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 26*time.Second), Times: 2, Restart: restart(time.Second, 4*time.Second),
	}}}
	return s
}

// blackout cuts the power of all hosts at once, so a durable operation cannot be recovered from a neighbour's memory.
// It covers REP-3, NODE-4.
func blackout() Scenario {
	s := base("blackout", "All nodes lose power at the same instant. Durable operations must be recovered from the disks alone.")
	s.Nodes, s.Duration, s.Sample = 20, 20*time.Second, 4*time.Second
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 12, Operations: 80}}}
	s.Faults = []Fault{{Spec: &fault.PowerLossSpec{
		Who: fault.Who{Share: 1}, When: between(9*time.Second, 12*time.Second), Times: 1, Restart: restart(time.Second, 2*time.Second),
	}}}
	return s
}

// tornWrite crashes hosts in the middle of a step.
// It covers VM-7, NODE-4.
func tornWrite() Scenario {
	s := base("torn-write", "Nodes crash in the middle of a step, after only some of its effects. Nothing may be acknowledged that the crash then loses.")
	s.Faults = []Fault{{Spec: &fault.TornStepSpec{
		Who: fault.Who{Share: 0.5}, When: between(4*time.Second, 26*time.Second), Restart: restart(500*time.Millisecond, 3*time.Second),
	}}}
	return s
}

// tabs models the life cycle of browser tabs: visitors come and go, tabs move to the background, and some freeze.
// It covers NODE-5, VM-7.
func tabs() Scenario {
	s := base("tabs", "Tabs are closed, reopened, throttled and frozen while clients write.")
	s.Duration, s.Sample = 12*time.Minute, 2*time.Minute
	s.Groups = append(s.Groups, Group{Name: "visitors", Share: 0.4, Role: "member"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "visitors"}, Operations: 300, Channels: 2, Watch: true}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 200}},
	}
	all := between(5*time.Second, 12*time.Minute-10*time.Second)
	s.Faults = []Fault{
		{Spec: &fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"visitors"}}, When: all, Tab: "visitor", Restart: restart(time.Second, 3*time.Minute)}},
		{Spec: &fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"people"}}, When: all, Tab: "work", Restart: restart(time.Second, 3*time.Minute)}},
		{Spec: &fault.HiddenTabSpec{Who: fault.Who{Share: 0.5}, When: all, Absence: fault.Absence{Least: 30 * time.Second, Most: 9 * time.Minute}}},
		{Spec: &fault.FrozenTabSpec{Who: fault.Who{Share: 0.3}, When: all, Absence: fault.Absence{Times: 3, Least: time.Second, Most: 90 * time.Second}}},
	}
	return s
}

// sleepyTabs covers NODE-5, I9.
func sleepyTabs() Scenario {
	s := withReaders("sleepy-tabs", "Most tabs are in the background with throttled timers, and many freeze. Neighbours replace frozen nodes, which must rejoin when they wake.", 7*time.Minute)
	s.Sample = time.Minute
	all := between(5*time.Second, s.Duration)
	s.Faults = []Fault{
		{Spec: &fault.HiddenTabSpec{Who: fault.Who{Share: 0.7}, When: all, Absence: fault.Absence{Least: 4 * time.Minute, Most: 400 * time.Second}}},
		{Spec: &fault.FrozenTabSpec{Who: fault.Who{Share: 0.4}, When: all, Absence: fault.Absence{Times: 3, Least: time.Second, Most: time.Minute}}},
	}
	return s
}

// reopened invalidates writes both before and after the state that contains them is cached on disk.
// It covers NODE-4, NODE-5, I8.
func reopened() Scenario {
	s := withCaches("reopened", "Tabs restart from cached texts and indexes while roles are revoked. The owners who revoke the roles are offline for part of the time.")
	s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"regulars"}, Changes: 20, Revoke: 1, Return: 1}})
	for _, away := range []fault.When{between(5*time.Second, 15*time.Second), between(18*time.Second, 38*time.Second)} {
		s.Faults = append(s.Faults, Fault{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"owners"}}, When: away}})
	}
	return s
}

// clockJump skews wall clocks and makes them jump.
// It covers VM-4, SIM-3.
func clockJump() Scenario {
	s := base("clock-jump", "Wall clocks are skewed, and jump forwards and backwards by up to 3 days. No write may lose to one that its author had seen.")
	s.Faults = []Fault{
		{Spec: &fault.ClockSkewSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 28*time.Second)}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Share: 0.4}, When: between(4*time.Second, 26*time.Second), Times: 2, Most: 72 * time.Hour, Back: 0.5}},
	}
	return s
}

// clockAnarchy has no correct clock anywhere.
// It covers VM-4, SIM-3.
func clockAnarchy() Scenario {
	s := base("clock-anarchy", "All wall clocks are wrong, and many step backwards during concurrent edits. Replicas must still agree on one order, which extends causality.")
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 200, Channels: 2, Watch: true}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 300}},
		{Spec: &workload.Typing{Groups: []string{"people"}, Authors: 6, Edits: 100}},
	}
	s.Faults = []Fault{
		{Spec: &fault.ClockSkewSpec{Who: fault.Who{Share: 1}, When: between(0, 30*time.Second)}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Share: 0.6}, When: between(2*time.Second, 29*time.Second), Times: 3, Least: 10 * time.Millisecond, Most: 2 * time.Hour, Back: 0.8}},
	}
	return s
}

// laptopSleep has naps that connections survive, and a sleep that they do not.
func laptopSleep() Scenario {
	s := shortBase("laptop-sleep", "Laptops sleep: their monotonic clocks stop while their wall clocks go on. They must reconnect and catch up when they wake.")
	s.Nodes, s.Duration = 12, 45*time.Second
	all := between(4*time.Second, s.Duration)
	s.Faults = []Fault{
		{Spec: &fault.SleepSpec{Who: fault.Who{Share: 0.4}, When: all, Absence: fault.Absence{Times: 3, Least: time.Second, Most: 8 * time.Second}}},
		{Spec: &fault.SleepSpec{Who: fault.Who{Share: 0.2}, When: all, Absence: fault.Absence{Least: 35 * time.Second}}},
	}
	return s
}
