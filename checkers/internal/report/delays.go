package report

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
)

// missKey identifies an entry of Builder.misses.
type missKey struct {
	name  string
	work  delays.Work
	cause delays.Cause
}

// Miss counts one piece of work for which a distribution has no value. It must precede Percentiles or AddDelay.
func (t *Builder) Miss(name string, work delays.Work, cause delays.Cause) {
	if t.misses == nil {
		t.misses = map[string][]delays.Miss{}
		t.missIndex = map[missKey]int{}
	}
	key := missKey{name, work, cause}
	if !cause.Late() {
		key.work = delays.Work{} // excused work is only counted
	}
	i, known := t.missIndex[key]
	if !known {
		i = len(t.misses[name])
		t.missIndex[key] = i
		t.misses[name] = append(t.misses[name], delays.Miss{Work: key.work, Cause: cause})
	}
	miss := &t.misses[name][i]
	miss.Count++
	if work.Request != 0 {
		miss.Requests = append(miss.Requests, work)
	}
}

// HasMisses reports whether Miss was called for a distribution.
func (t *Builder) HasMisses(name string) bool { return len(t.misses[name]) > 0 }

// AddDelay adds a measure with its misses. Expected work that has neither a value nor a cause counts as open, so that no
// measure can leave work out silently.
func (t *Builder) AddDelay(m delays.Measure, expected int) {
	m.Misses = slices.Clone(t.misses[m.Name])
	unexplained := expected - m.Finished
	for _, x := range m.Misses {
		unexplained -= x.Count
	}
	if unexplained > 0 {
		m.Misses = append(m.Misses, delays.Miss{Cause: delays.Open, Count: unexplained})
	}
	t.delays = append(t.delays, m)
}

// Delays returns the measures behind the verdict's percentile metrics.
func (t *Builder) Delays() []delays.Measure { return t.delays }
