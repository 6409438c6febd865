package explain

import (
	"cmp"
	"fmt"
	"runtime"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Likelihood is the fraction of reruns that still fail when the network seed is changed from a given time onward.
type Likelihood struct {
	At       []time.Duration
	Failed   []int
	Tries    int
	Rise     int // the steepest rise is from At[Rise-1] to At[Rise]; 0 if there is none
	Violated time.Duration
}

// measureTiming adds the stability and the likelihood of a violation at some time to a report, as far as the budget allows.
func (x *explainer) measureTiming(r *Report, v *results.Verdict, at time.Duration) (err error) {
	defer x.keepOnly(v.Checker)()
	name := cmp.Or(v.FirstViolation().Property, v.Checker)
	r.stability, err = x.stability(name)
	switch {
	case err != nil:
	case r.stability.Seeds < shrunk.OtherSeeds:
		r.stability, r.unmeasured = shrunk.Stability{}, "stable"
	case x.plan.LuckAt.Luck != 0: // a run can change its network seed only once
	case !x.affords(x.opts.Moments * max(1, x.opts.Tries)):
		r.unmeasured = "onset"
	default:
		r.Luck, err = x.likelihood(name, at)
	}
	return err
}

func (x *explainer) charge(r *results.Record) {
	x.lastCost = time.Duration(cmp.Or(r.Cost.CPU, r.Cost.Wall))
	x.spent += x.lastCost
}

// affords reports whether the budget allows some more runs like the last.
func (x *explainer) affords(runs int) bool {
	return x.opts.Budget == 0 || x.spent+time.Duration(runs)*x.lastCost <= x.opts.Budget
}

// stability measures how stable the failure is, as shrinking does.
func (x *explainer) stability(name string) (s shrunk.Stability, err error) {
	x.opts.Say("trying other network seeds")
	for ; s.Seeds < shrunk.OtherSeeds && x.affords(1); s.Seeds++ {
		p := shrunk.WithOtherSeed(*x.plan, s.Seeds+1)
		o, err := x.run(&p, nil, nil)
		if err != nil {
			return s, err
		}
		if x.recurs(&o.Record, name) {
			s.Failing++
		}
	}
	return s, nil
}

// recurs reports whether a rerun violates the same property, or panics or crashes on the same line.
func (x *explainer) recurs(r *results.Record, name string) bool {
	if x.defect != nil {
		return verdictOfDefect(r, x.defect) != nil
	}
	if v := aborted(x.rec); v != nil && v.Checker == name {
		return r.Problem.Code == x.rec.Problem.Code && r.Problem.Subject == x.rec.Problem.Subject
	}
	return shrunk.Recurs(r, name)
}

// likelihood reruns with other network seeds, starting at times that are spread evenly up to the violation.
func (x *explainer) likelihood(name string, violated time.Duration) (*Likelihood, error) {
	k, tries := x.opts.Moments, max(1, x.opts.Tries)
	l := &Likelihood{Tries: tries, Violated: violated, Failed: make([]int, k)}
	for i := range k {
		l.At = append(l.At, violated*time.Duration(i)/time.Duration(max(1, k-1)))
	}
	jobs := x.opts.Jobs
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	x.opts.Say(fmt.Sprintf("%d reruns that change the network seed at one of %d times", k*tries, k))
	failed, errs := make([]bool, k*tries), make([]error, k*tries)
	next := make(chan int)
	var wait sync.WaitGroup
	for range min(jobs, k*tries) {
		wait.Go(func() {
			for i := range next {
				o, err := x.rerun(nil, nil, &sim.Perturb{Luck: uint64(i%tries + 1), From: l.At[i/tries]})
				if errs[i] = err; err == nil {
					failed[i] = x.recurs(&o.Record, name)
				}
			}
		})
	}
	for i := range failed {
		next <- i
	}
	close(next)
	wait.Wait()
	for i := range failed {
		if errs[i] != nil {
			return nil, errs[i]
		}
		if failed[i] {
			l.Failed[i/tries]++
		}
	}
	l.Rise = steepest(l.Failed)
	return l, nil
}

// steepest returns the index at which counts rise most, or 0 if they never rise.
func steepest(counts []int) (at int) {
	best := 0
	for i := 1; i < len(counts); i++ {
		if d := counts[i] - counts[i-1]; d > best {
			best, at = d, i
		}
	}
	return at
}

// Share returns the fraction of the reruns from At[i] that fail.
func (l *Likelihood) Share(i int) float64 { return float64(l.Failed[i]) / float64(l.Tries) }

// String says how the failure depends on timing, which another network seed changes.
func (l *Likelihood) String() string {
	failed, all := 0, l.Tries*len(l.At)
	for _, n := range l.Failed {
		failed += n
	}
	reruns := fmt.Sprintf("%d of %s, with other network seeds from %s in time", failed, plural.Count(all, "rerun"), plural.Count(len(l.At), "point"))
	switch {
	case failed == all:
		return fmt.Sprintf("fails at any timing (%s)", reruns)
	case failed == 0:
		return fmt.Sprintf("fails at no other timing (%s)", reruns)
	case l.Rise == 0:
		return fmt.Sprintf("fails at some timings (%s)", reruns)
	}
	before, after := l.Rise-1, l.Rise
	rise := fmt.Sprintf("%.0f %% of the reruns fail if the timing changes at %s, but %.0f %% if it changes at %s",
		100*l.Share(after), clock(l.At[after]), 100*l.Share(before), clock(l.At[before]))
	if isDecisive := 2*(l.Failed[after]-l.Failed[before]) >= l.Tries; isDecisive {
		return fmt.Sprintf("likely to fail from %s on: %s (%s each)", clock(l.At[after]), rise, plural.Count(l.Tries, "other network seed"))
	}
	return fmt.Sprintf("fails at some timings (%s); the steepest rise is small: %s", reruns, rise)
}
