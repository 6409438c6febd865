package limits

import (
	"slices"
	"testing"
)

func TestLimitsAreNeverRaised(t *testing.T) {
	for s := range settableCount {
		name, _ := s.declaration()
		for _, values := range []map[string]int{nil, {name: -1}, {name: 1 << 30}, {"other": 1}} {
			got := Lower(values).Of(s)
			if got != All()[name] {
				t.Errorf("%s is %d with %v, want the declared %d", name, got, values, All()[name])
			}
		}
	}
}

func TestReachedLimitIsReportedOnce(t *testing.T) {
	l := Lower(map[string]int{"tasks.kept": 2})
	var reportedAt []int
	for count := range 6 {
		if l.Allows(KeptTasksLimit, count) != (count <= 2) {
			t.Errorf("a limit of 2 is wrong about a count of %d", count)
		}
		l.Allows(QuorumWritesLimit, 1<<30) // which is not lowered
		l.Report(func(string, int) { reportedAt = append(reportedAt, count) })
	}
	if !slices.Equal(reportedAt, []int{3}) {
		t.Errorf("reports came at the counts %v, want one at 3", reportedAt)
	}
}
