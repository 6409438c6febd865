package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"
)

// The runs that confirm a rate.
const (
	confirmingStretch = 5 // how many times as long they send broadcasts
	confirmingSeeds   = 3 // at least; GossipOptions.Repeat gives more
)

// limitSearch is the search for one case's limit.
type limitSearch struct {
	rateSearch
	limit        GossipLimit
	points       []measuredCase // of the short runs
	busiestBelow *Usage         // at the latest rate that was met
}

// addLimits searches for the limit of each case, and adds them to a table with the short runs. The searches advance together,
// so that their first steps tell how long all will take.
func (o *GossipOptions) addLimits(t *GossipTable, cases []GossipCase) (err error) {
	var searches []*limitSearch
	for _, c := range cases {
		searches = append(searches, &limitSearch{limit: GossipLimit{GossipCase: c.at(0)}})
	}
	forecast := forecaster{options: o, began: time.Now()}
	for open := searches; len(open) > 0 && err == nil; open = where(open, (*limitSearch).isOpen) {
		forecast.update(open)
		err = o.advance(open)
	}
	for _, s := range searches {
		t.add(s.points...)
		t.leftOutCheckers = t.leftOutCheckers || len(s.limit.LongerRuns) > 0 && !o.AllCheckers
		if !s.isOpen() {
			t.Limits = append(t.Limits, s.result())
		}
	}
	return err
}

func (s *limitSearch) isOpen() bool { return s.next().rate > 0 }

// advance tries the next rate of each search.
func (o *GossipOptions) advance(searches []*limitSearch) error {
	var batch []caseRuns
	for _, s := range searches {
		runs, err := o.runsOf(s.limit.GossipCase, s.next())
		if err != nil {
			return err
		}
		batch = append(batch, runs)
	}
	done, err := o.measureAll(batch)
	for i, point := range done {
		searches[i].add(point, o.Limit)
	}
	return err
}

func (o *GossipOptions) runsOf(c GossipCase, a attempt) (caseRuns, error) {
	short := o.usualRuns(c.at(a.rate))
	if !a.long {
		return short, nil
	}
	long, err := o.stretched(short.GossipCase, confirmingStretch)
	return caseRuns{long, short.first + uint64(short.seeds), o.confirmingSeeds()}, err
}

func (o *GossipOptions) confirmingSeeds() int { return max(confirmingSeeds, o.Repeat) }

// stretched returns a case that sends broadcasts for some times as long.
func (o *GossipOptions) stretched(c GossipCase, times int) (GossipCase, error) {
	s, _, err := o.run(c, o.Seed)
	if err != nil {
		return c, err
	}
	work, _ := broadcastsOf(&s)
	added := time.Duration((times-1)*work.Operations) * work.Every
	c = c.with("duration", (s.Duration + added).Round(time.Millisecond).String())
	if o.Scenario == nil { // the broadcasts of a user's scenario fill its duration
		c = c.with("broadcasts", strconv.Itoa(times*work.Operations))
	}
	return c, nil
}

// add takes the result of the next attempt.
func (s *limitSearch) add(point measuredCase, objective *Objective) {
	a := s.next()
	var why string
	if a.long {
		why = objective.unconfirmedBy(point, s.lightest())
		s.limit.LongerRuns = append(s.limit.LongerRuns, LongerRuns{Rate: a.rate, Seed: point.rows[0].Seed, Why: why, GossipSummary: point.GossipSummary})
	} else {
		s.points = append(s.points, point)
		why = objective.missedBy(point.GossipSummary, s.lightest())
	}
	s.record(a, why == "")
	switch {
	case why == "":
		s.busiestBelow = point.Busiest
	case a.long:
		s.limit.Why, s.limit.Busiest = fmt.Sprintf("in the longer runs, %s", why), point.Busiest
	default:
		s.limit.Why, s.limit.Busiest = why, point.Busiest
	}
}

func (s *limitSearch) lightest() GossipSummary {
	byRate := func(a, b measuredCase) int { return cmp.Compare(a.position(LoadCurve), b.position(LoadCurve)) }
	return slices.MinFunc(s.points, byRate).GossipSummary
}

func (s *limitSearch) result() GossipLimit {
	l := s.limit
	l.Sustained = s.long.met
	l.Missed = cmp.Or(s.long.missed, s.short.missed)
	// Overload can make neighbours drop each other, which leaves idle what has caused it.
	if l.Missed > 0 && !l.Busiest.ranOut() && s.busiestBelow.ranOut() {
		l.Busiest = s.busiestBelow
	}
	return l
}
