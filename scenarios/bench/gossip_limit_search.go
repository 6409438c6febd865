package bench

import (
	"cmp"
	"slices"
	"strconv"
	"time"
)

// The runs that confirm a rate. Shorter ones would say too little about a lossy link, whose worst delays come in rare bursts: there,
// the p99 of runs five times as long as the search's is a quarter below that of runs ten times as long.
const (
	confirmingStretch = 10 // how many times as long they send broadcasts
	confirmingSeeds   = 4  // at least; GossipOptions.Repeat gives more
)

// limitSearch is the search for one case's limit.
type limitSearch struct {
	rateSearch
	limit  GossipLimit
	points []measuredCase // of the short runs
	longer []GossipRow    // those so far at the rate that is being confirmed

	// The lowest rate at which a resource ran out, and that resource.
	ranOutAt float64
	ranOut   *Usage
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
		runs, err := o.nextRuns(s)
		if err != nil {
			return err
		}
		batch = append(batch, runs)
	}
	done, err := o.measureAll(batch)
	for i, point := range done {
		if s := searches[i]; s.next().long {
			s.addLonger(point.rows, o)
		} else {
			s.addShort(point, o.Limit)
		}
	}
	return err
}

// nextRuns returns those of a search's next step. The first longer run at a rate is a step of its own, since it often fails.
func (o *GossipOptions) nextRuns(s *limitSearch) (caseRuns, error) {
	a := s.next()
	short := o.usualRuns(s.limit.at(a.rate))
	if !a.long {
		return short, nil
	}
	long, err := o.stretched(short.GossipCase, confirmingStretch)
	first := short.first + uint64(short.seeds)
	if len(s.longer) == 0 {
		return caseRuns{long, first, 1}, err
	}
	return caseRuns{long, first + 1, o.confirmingSeeds() - 1}, err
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

func (s *limitSearch) addShort(point measuredCase, objective *Objective) {
	s.points = append(s.points, point)
	s.conclude(objective.missedBy(point.GossipSummary, s.lightest()), point.Busiest)
}

func (s *limitSearch) addLonger(rows []GossipRow, o *GossipOptions) {
	s.longer = append(s.longer, rows...)
	why := o.Limit.unconfirmedBy(s.longer, s.lightest())
	if why == "" && len(s.longer) < o.confirmingSeeds() {
		return
	}
	runs := LongerRuns{Rate: s.next().rate, Seed: s.longer[0].Seed, Why: why, GossipSummary: summarise(s.longer), Predicted: o.Limit.predictedDelay(s.longer)}
	runs.Busiest = meanBusiest(s.longer)
	s.limit.LongerRuns = append(s.limit.LongerRuns, runs)
	s.longer = nil
	if why != "" {
		why = "in the longer runs, " + why
	}
	s.conclude(why, runs.Busiest)
	if o.Limit.variesWidely(runs.GossipSummary) {
		s.coarsen()
	}
}

// conclude records what the current rate has missed, or "" if it was met.
func (s *limitSearch) conclude(why string, busiest *Usage) {
	rate := s.next().rate
	s.record(s.next(), why == "")
	if why != "" {
		s.limit.Why = why
		s.limit.Busiest, s.limit.BusiestAt = busiest, rate
	}
	if busiest.ranOut() && (s.ranOut == nil || rate <= s.ranOutAt) {
		s.ranOut, s.ranOutAt = busiest, rate
	}
}

func (s *limitSearch) lightest() GossipSummary {
	byRate := func(a, b measuredCase) int { return cmp.Compare(a.position(LoadCurve), b.position(LoadCurve)) }
	return slices.MinFunc(s.points, byRate).GossipSummary
}

func (s *limitSearch) result() GossipLimit {
	l := s.limit
	l.Sustained, l.Coarse = s.long.met, s.isCoarse
	l.Missed = cmp.Or(s.long.missed, s.short.missed)
	// Overload can make neighbours drop each other, which leaves idle what has caused it. And a delay may miss its bound well
	// before its cause has run out.
	if l.Missed > 0 && !l.Busiest.ranOut() && s.ranOut != nil {
		l.Busiest, l.BusiestAt = s.ranOut, s.ranOutAt
	}
	return l
}
