package bench

import (
	"math"
	"runtime"
	"time"
)

// Forecast says about how long the searches for a limit will still take.
type Forecast struct {
	Left    time.Duration
	Rate    float64 // the highest of the limits that it assumes, in broadcasts a second
	Revised bool    // it replaces an earlier one
}

const (
	// By how much the expected length of the whole search must change for a further Forecast.
	revisionRatio = 2
	leastRevision = 10 * time.Second

	// oneCheckerCost is the cost of a run with only measuringChecker, relative to one with all checkers.
	oneCheckerCost = 0.6
)

// forecaster calls GossipOptions.Forecast.
type forecaster struct {
	options *GossipOptions
	began   time.Time
	said    time.Duration // the whole length by the latest Forecast
}

// update makes a Forecast once each search has two points, and another if that proves far off.
func (f *forecaster) update(open []*limitSearch) {
	o := f.options
	if o.Forecast == nil || len(open[0].points) < 2 {
		return
	}
	forecast := Forecast{Revised: f.said > 0}
	var seconds float64
	for _, s := range open {
		seconds += o.secondsLeft(s)
		forecast.Rate = max(forecast.Rate, roundRate(s.likelyLimit()))
	}
	atOnce := min(max(o.Jobs, 1), runtime.GOMAXPROCS(0), len(open)*max(o.Repeat, 2)) // a step has one run or several
	forecast.Left = time.Duration(seconds / float64(atOnce) * float64(time.Second))
	whole := time.Since(f.began) + forecast.Left
	isFarOff := whole > revisionRatio*f.said || revisionRatio*whole < f.said
	if !forecast.Revised || isFarOff && (whole-f.said).Abs() > leastRevision {
		f.said = whole
		o.Forecast(forecast)
	}
}

// likelyLimit returns the middle of the bracket or, until a rate is missed, the rate at which the busiest resource would be full.
func (s *limitSearch) likelyLimit() float64 {
	switch {
	case s.long.missed > 0:
		return max(s.long.met, lowestRate, firstStepDown*s.long.missed)
	case s.short.missed > 0:
		return math.Sqrt(max(s.short.met, lowestRate) * s.short.missed)
	}
	busiest := s.points[len(s.points)-1].Busiest
	if busiest == nil {
		return highestRate
	}
	return min(s.short.met*100/busiest.Busy, highestRate)
}

// secondsLeft plays the rest of a search against its likely limit, and sums the costs of those runs. It expects the longer runs
// to miss their first rate.
func (o *GossipOptions) secondsLeft(s *limitSearch) (seconds float64) {
	laterSeed := oneCheckerCost
	if o.AllCheckers {
		laterSeed = 1
	}
	rest, limit := s.rateSearch, s.likelyLimit()
	for a := rest.next(); a.rate > 0; a = rest.next() {
		if a.long {
			isMet, runs := rest.long.missed > 0, 1
			if isMet {
				runs = o.confirmingSeeds()
			}
			seconds += s.secondsAt(a.rate) * confirmingStretch * laterSeed * float64(runs)
			rest.record(a, isMet)
		} else {
			seconds += s.secondsAt(a.rate) * (1 + laterSeed*float64(max(o.Repeat-1, 0)))
			rest.record(a, a.rate <= limit)
		}
	}
	return seconds
}

// secondsAt estimates the wall time of a short run with all checkers. It draws a line through the events of the first point and
// of the farthest from it, since their times are too noisy for that.
func (s *limitSearch) secondsAt(rate float64) float64 {
	first, far := s.points[0].rows[0], s.points[1].rows[0]
	for _, p := range s.points[1:] {
		if p.position(LoadCurve) > far.position(LoadCurve) && p.position(LoadCurve) <= s.short.met {
			far = p.rows[0]
		}
	}
	perRate := (float64(far.Events) - float64(first.Events)) / (far.position(LoadCurve) - firstRate)
	events := float64(far.Events) + max(perRate, 0)*(rate-far.position(LoadCurve))
	return far.Wall * max(events, 0) / float64(far.Events)
}
