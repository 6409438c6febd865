package delays

import (
	"testing"
	"time"
)

func TestPercentileRange(t *testing.T) {
	const s = time.Second
	run := Ending{Calm: 10 * s, End: 100 * s}
	open := func(count int, begin time.Duration) Miss {
		return Miss{Work: Work{Begin: begin}, Cause: Open, Count: count}
	}
	for name, c := range map[string]struct {
		finished    []time.Duration
		miss        Miss
		percent     float64
		least, most time.Duration
	}{
		"open work above the rank":  {[]time.Duration{1 * s, 2 * s, 3 * s}, open(1, 5*s), 50, 2 * s, 2 * s},
		"open work at the rank":     {[]time.Duration{1 * s}, open(3, 5*s), 50, 95 * s, Forever},
		"a queue behind a slow one": {[]time.Duration{1 * s, 99 * s}, open(5, 9*s), 50, 91 * s, Forever},
		"between two values":        {[]time.Duration{1 * s, 96 * s, 98 * s}, open(2, 5*s), 60, 95 * s, 98 * s},
		"routine work":              {[]time.Duration{1 * s, 2 * s}, open(3, 99*s), 50, 1 * s, 2 * s},
		"slow routine work":         {[]time.Duration{1 * s, 2 * s}, open(1, 97*s), 100, 3 * s, 3 * s},
		"late work that is stuck":   {[]time.Duration{1 * s, 2 * s}, open(1, 90*s), 100, 10 * s, Forever},
		"nothing finished":          {nil, open(1, 99*s), 0, 1 * s, Forever},
		"failed work":               {[]time.Duration{1 * s}, Miss{Cause: Deadline, Count: 1}, 100, Forever, Forever},
		"excused work":              {[]time.Duration{1 * s}, Miss{Cause: HostDown, Count: 9}, 100, 1 * s, 1 * s},
	} {
		var samples []Sample
		for _, took := range c.finished {
			samples = append(samples, Sample{Took: took})
		}
		m := Of("checker", "delay", samples)
		m.Misses = []Miss{c.miss}
		least, most, ok := m.PercentileRange(c.percent, run)
		if !ok || least != c.least || most != c.most {
			t.Errorf("%s: want %v to %v, got %v to %v", name, c.least, c.most, least, most)
		}
	}
}
