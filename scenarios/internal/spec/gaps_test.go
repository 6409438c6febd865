package spec

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

func TestSpanStretchesGaps(t *testing.T) {
	s := Scenario{
		Duration: 20 * time.Second, Steps: []script.Step{{At: 7 * time.Second}},
		Gaps: []Gap{{At: 5 * time.Second, Length: time.Second}, {At: 10 * time.Second, Length: 3 * time.Second}},
	}
	set := map[string]string{"span": "1h"}
	long, err := Apply(s, set)
	if err != nil {
		t.Fatal(err)
	}
	planned := WithGapsApplied(long)
	if planned.Duration != time.Hour || planned.Steps[0].At.Round(time.Second) != 902*time.Second || s.Gaps[0].Length != time.Second {
		t.Errorf("got the duration %v and a step at %v, from the gaps %v", planned.Duration, planned.Steps[0].At, s.Gaps)
	}
	if _, err = Apply(planned, set); err != nil {
		t.Errorf("a plan does not take its own setting: %v", err)
	}
	for _, span := range []string{"20s", "721h", "soon"} {
		if _, err = Apply(s, map[string]string{"span": span}); err == nil || !strings.Contains(err.Error(), "is not a time from") {
			t.Errorf("%s: got %v", span, err)
		}
	}
}
