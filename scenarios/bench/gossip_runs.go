package bench

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
)

// caseRuns is a case with some consecutive seeds.
type caseRuns struct {
	GossipCase
	first uint64
	seeds int
}

// usualRuns returns a case with the seeds that the options ask for.
func (o *GossipOptions) usualRuns(c GossipCase) caseRuns {
	return caseRuns{c, o.Seed, max(o.Repeat, 1)}
}

// measuredCase is the result of caseRuns.
type measuredCase struct {
	GossipSummary
	rows []GossipRow
}

func (t *GossipTable) add(cases ...measuredCase) {
	for _, c := range cases {
		t.Cases = append(t.Cases, c.GossipSummary)
		t.Rows = append(t.Rows, c.rows...)
	}
}

// measureAll makes all runs of some cases, Jobs at a time. With an error, it returns the cases before the one that had it.
func (o *GossipOptions) measureAll(cases []caseRuns) (done []measuredCase, err error) {
	var runs []caseRuns
	for _, c := range cases {
		for i := range uint64(c.seeds) {
			runs = append(runs, caseRuns{c.GossipCase, c.first + i, 1})
		}
	}
	var rows []GossipRow
	for row, err := range inorder.Map(runs, o.Jobs, func(r caseRuns) (GossipRow, error) { return o.measure(r.GossipCase, r.first) }) {
		if err != nil {
			return done, err
		}
		if o.Progress != nil {
			o.Progress(row)
		}
		rows = append(rows, row)
		if len(rows) < cases[len(done)].seeds {
			continue
		}
		summary := summarise(rows)
		summary.Published = o.comparePublished(rows)
		summary.Busiest = meanBusiest(rows)
		done = append(done, measuredCase{summary, rows})
		rows = nil
	}
	return done, nil
}

// addCases adds cases to a table, except those past saturation.
func (o *GossipOptions) addCases(t *GossipTable, cases []GossipCase) error {
	for len(cases) > 0 {
		n := independent(cases, o.Curve)
		var batch []caseRuns
		for _, c := range cases[:n] {
			if !t.pastSaturation(c) {
				batch = append(batch, o.usualRuns(c))
			}
		}
		done, err := o.measureAll(batch)
		t.add(done...)
		if err != nil {
			return err
		}
		cases = cases[n:]
	}
	return nil
}

// independent returns how many of the first cases can run at once. A point of a load curve needs the result of the one before it.
func independent(cases []GossipCase, curve string) int {
	if curve != LoadCurve {
		return len(cases)
	}
	for i, c := range cases {
		onSameCurve := func(earlier GossipCase) bool { return slices.Equal(earlier.series(curve), c.series(curve)) }
		if slices.ContainsFunc(cases[:i], onSameCurve) {
			return i
		}
	}
	return len(cases)
}
