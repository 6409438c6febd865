package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// longPartition is where the figures of reconciliation are measured: its checker prints them.
// It covers I11, SEC-5, VM-7.
func longPartition() Scenario {
	s := base("long-partition", "Two halves are split for 60 s and write 1,000 operations each. The run measures the time and the bytes that reconciliation takes.")
	s.Duration, s.Sample = 75*time.Second, 40*time.Second
	s.Groups = append(s.Groups, Group{Name: "others", Share: 0.5, Role: "member"})
	apart := between(10*time.Second, 70*time.Second)
	s.Work = []Work{ // one deed in twenty changes nothing
		{&workload.Graph{Groups: []string{"people"}, Operations: 1080, From: apart.Begin, Until: apart.End}},
		{&workload.Graph{Groups: []string{"others"}, Operations: 1080, From: apart.Begin, Until: apart.End}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"others"}}, When: apart}}}
	return s
}

// lateJoiner has work for each tier: who comes with nothing is known by his heads, who wrote a little during a short absence by
// his sketch, and who wrote while he missed nearly all by ranges.
// It covers I11, VM-7, NODE-5.
func lateJoiner() Scenario {
	s := base("late-joiner", "Nodes join after 800 operations, empty or with writes of their own. They must be sent only what they lack.")
	s.Duration, s.Sample = 70*time.Second, 35*time.Second
	s.Groups = append(s.Groups, Group{Name: "newcomers", Count: 3, Role: "member"}, Group{Name: "hermits", Share: 0.2, Role: "member"}, Group{Name: "commuters", Share: 0.3, Role: "member"})
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people"}, Operations: 800, Until: 25 * time.Second}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 80}},
		{&workload.Graph{Groups: []string{"hermits", "commuters"}, Operations: 90}},
	}
	s.Faults = []Fault{
		{&fault.LateTabSpec{Who: fault.Who{Groups: []string{"newcomers"}}, When: between(30*time.Second, 40*time.Second)}},
		{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"hermits"}}, When: between(2*time.Second, 28*time.Second)}},
		{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"commuters"}}, When: between(45*time.Second, 68*time.Second)}},
	}
	return s
}

// boasters lie in reconciliation while honest hosts have need of it.
// It covers I11, SEC-5, SIM-3.
func boasters() Scenario {
	s := base("boasters", "A sixth of the peers advertise false operations and abuse reconciliation. They forge sketches and ranges and pull endlessly, while honest nodes return and catch up.")
	s.Groups = append(s.Groups, Group{Name: "travellers", Share: 0.15, Role: "member"}, lying("liars", "member", 0.17, &byzantine.Boaster{}))
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"travellers"}}, When: between(4*time.Second, 28*time.Second), Restart: restart(10*time.Second, 15*time.Second)}}}
	return s
}
