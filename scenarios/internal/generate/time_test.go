package generate_test

import (
	"testing"
	"time"
)

func TestSomeRunsWait(t *testing.T) {
	const runs = 6000 // with fewer, chance alone can put the days above 1 %
	var gaps, tails, days, windows int
	for n := range runs {
		s := scenario(n)
		if s.Tail == 10*time.Minute {
			tails++
		}
		if len(s.Gaps) == 0 {
			continue
		}
		gaps++
		wait := s.Gaps[len(s.Gaps)-1].Length
		if wait == 25*time.Hour {
			days++
		}
		if s.Node.RollbackWindow > s.Duration && s.Node.RollbackWindow <= wait {
			windows++
		}
	}
	if min(gaps, tails) < runs/20 || windows == 0 {
		t.Errorf("%d runs have gaps and %d tails, want 5 %% of %d each; %d rollback windows end in a gap, want some", gaps, tails, runs, windows)
	}
	if days < runs/1000 || days > runs/100 {
		t.Errorf("%d of %d runs last a day, want about one in 130", days, runs)
	}
}
