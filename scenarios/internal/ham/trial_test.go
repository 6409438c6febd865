package ham

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/ham/lastwriter"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// trials yields every sequence of n actions for two clients and an owner. Host 1 acts first, a host that has left does
// nothing more, and no permission is revoked twice.
func trials(n int) iter.Seq[*Trial] {
	return func(yield func(*Trial) bool) {
		var extend func(deeds []Deed) bool
		extend = func(deeds []Deed) bool {
			if len(deeds) == n {
				return yield(&Trial{Hosts: 3, Deeds: slices.Clone(deeds), Step: 5 * time.Minute})
			}
			for h := sim.HostID(1); h <= sim.HostID(min(2, len(deeds)+1)); h++ {
				for a := range acts {
					d := Deed{a, h}
					if slices.Contains(deeds, Deed{Leaves, h}) || a == Ends && slices.Contains(deeds, d) {
						continue
					}
					if !extend(append(deeds, d)) {
						return false
					}
				}
			}
			return true
		}
		extend(nil)
	}
}

// try runs a trial and checks that the run itself was valid.
func try(t *testing.T, c Candidate, seed uint64, trial *Trial) *lastwriter.Judge {
	t.Helper()
	j, r, err := c.Run(seed, trial)
	if err != nil {
		t.Fatal(err)
	}
	if r.Broke != "" || r.Cut != "" {
		t.Fatalf("%s: %v: %v: %s", c.Name, trial, r.Outcome, r.Why)
	}
	return j
}

// broken returns the properties that a register violates in a trial, with the reasons.
func broken(t *testing.T, c Candidate, seed uint64, trial *Trial) map[lastwriter.Law]string {
	t.Helper()
	laws, j := map[lastwriter.Law]string{}, try(t, c, seed, trial)
	for _, l := range lastwriter.Laws() {
		if b := j.Breach(l); b != "" {
			laws[l] = b
		}
	}
	return laws
}

// TestLaws checks that GUN's rule violates every property, and prints the shortest trial for each. Our node satisfies
// them all in those trials, and in every trial shorter than the longest of them. So does GUN's rule if no clock jumps,
// which shows that clocks are the cause.
func TestLaws(t *testing.T) {
	slow.Skip(t)
	gun, ours := Candidates()[0], Candidates()[1]
	all := lastwriter.Laws()
	least, why := map[lastwriter.Law]*Trial{}, map[lastwriter.Law]string{}
	kept, right := 0, 0
	keeps := func(c Candidate, trial *Trial) {
		if b := broken(t, c, 1, trial); len(b) > 0 {
			t.Errorf("%s: %v: %v", c.Name, trial, b)
		}
	}
	n := 1
	for ; len(least) < len(all); n++ {
		if n > 4 {
			t.Fatalf("no 4 deeds break more than %v", least)
		}
		for trial := range trials(n) {
			for l, b := range broken(t, gun, 1, trial) {
				if least[l] == nil {
					least[l], why[l] = trial, b
				}
			}
			if len(least) == len(all) {
				break
			}
		}
	}
	for shorter := 1; shorter < n-1; shorter++ {
		for trial := range trials(shorter) {
			keeps(ours, trial)
			kept++
			if !slices.ContainsFunc(trial.Deeds, func(d Deed) bool { return d.Act == Back || d.Act == Ahead }) {
				keeps(gun, trial)
				right++
			}
		}
	}
	var table strings.Builder
	for _, l := range all {
		keeps(ours, least[l])
		fmt.Fprintf(&table, "%-11v %v\n%11s %s\n", l, least[l], "", why[l])
	}
	t.Logf("the least trial in which GUN's rule breaks a law, where clocks step by 5 minutes\n%sour node keeps all laws in these, and in all %d trials of up to %d deeds\nGUN's rule keeps them in the %d of them in which no clock steps",
		&table, kept, n-2, right)
}

// TestNamedFaults reproduces the known faults of GUN's rule with clock jumps of a day. They do not occur without the
// jump, nor on our node.
func TestNamedFaults(t *testing.T) {
	for _, c := range []struct {
		fault string
		law   lastwriter.Law
		deeds []Deed
	}{
		{"a clock's step back loses a later write, and nobody is told", lastwriter.OwnWrites, []Deed{{Writes, 1}, {Back, 1}, {Writes, 1}}},
		{"a write of the future is parked in memory, and lost by a restart", lastwriter.Loss, []Deed{{Ahead, 1}, {Writes, 1}, {Leaves, 1}, {Restarts, 2}}},
		{"once it is in force it beats all who wrote meanwhile", lastwriter.Causes, []Deed{{Ahead, 1}, {Writes, 1}, {Writes, 2}}},
		{"how long people wait for a write depends on the clocks", lastwriter.Delay, []Deed{{Ahead, 1}, {Writes, 1}}},
		{"who has no right any more writes by an earlier time", lastwriter.Expiry, []Deed{{Back, 1}, {Away, 1}, {Ends, 1}, {Writes, 1}}},
	} {
		trial := &Trial{Hosts: 3, Deeds: c.deeds, Step: 24 * time.Hour}
		still := &Trial{Hosts: 3, Deeds: slices.DeleteFunc(slices.Clone(c.deeds), func(d Deed) bool { return d.Act == Back || d.Act == Ahead })}
		why := broken(t, Candidates()[0], 1, trial)[c.law]
		if why == "" {
			t.Errorf("%s: %v does not break %v", c.fault, trial, c.law)
		}
		for _, b := range []map[lastwriter.Law]string{broken(t, Candidates()[0], 1, still), broken(t, Candidates()[1], 1, trial)} {
			if len(b) > 0 {
				t.Errorf("%s: without the step, or by our node: %v", c.fault, b)
			}
		}
		t.Logf("%s\n  %v: %v\n  %s", c.fault, c.law, trial, why)
	}
}

// TestDelayFollowsClocks checks that GUN's rule delays a write by as much as its writer's clock is ahead.
func TestDelayFollowsClocks(t *testing.T) {
	for _, step := range []time.Duration{time.Minute, time.Hour, 24 * time.Hour} {
		trial := &Trial{Hosts: 3, Deeds: []Deed{{Ahead, 1}, {Writes, 1}}, Step: step}
		gun, ours := try(t, Candidates()[0], 1, trial).Apart(), try(t, Candidates()[1], 1, trial).Apart()
		t.Logf("a clock %v ahead: hosts differ for %v by GUN's rule, and for %v as our nodes", step, gun, ours)
		if gun > step || gun < step-pace || ours != 0 {
			t.Errorf("want %v and none", step)
		}
	}
}

// TestPeoplesClocks runs both registers among twelve clients with realistic clock errors (RESEARCH §8), and GUN's rule
// also with correct clocks.
func TestPeoplesClocks(t *testing.T) {
	const people, deeds, runs = 12, 30, 10
	fails := func(c Candidate, wrong bool) (laws map[string]int) {
		laws = map[string]int{}
		for seed := range uint64(runs) {
			r := sim.Seed(seed).Stream("trial")
			trial := &Trial{Hosts: people, Rest: 6 * time.Minute}
			for range deeds {
				d := Deed{Writes, sim.HostID(1 + r.IntN(people))}
				if r.IntN(5) == 0 {
					d.Act = Restarts
				}
				trial.Deeds = append(trial.Deeds, d)
			}
			if wrong {
				end := actionTime(deeds-1) + trial.Rest
				var err error
				skew := &fault.ClockSkewSpec{Who: fault.Who{Share: 1}, When: fault.When{End: end}}
				if trial.Faults, err = skew.Windows(fault.DrawEnv{Hosts: people, Calm: end}, r); err != nil {
					t.Fatal(err)
				}
			}
			for l := range broken(t, c, seed, trial) {
				laws[l.String()]++
			}
		}
		t.Logf("%s, wrong clocks %v: of %d runs so many broke a law: %v", c.Name, wrong, runs, laws)
		return laws
	}
	if gun, right, ours := fails(Candidates()[0], true), fails(Candidates()[0], false), fails(Candidates()[1], true); len(gun) == 0 || len(right) != 0 || len(ours) != 0 {
		t.Error("want some, none and none")
	}
}
