package script

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// refusal returns why a file may not have a bound on a metric, or nil.
func refusal(metric string) error {
	a := []Assertion{{Metric: metric, AtLeast: 0}}
	return errors.Join(Validate(&Env{}, nil, a), CheckBounds(a, nil))
}

func TestNamedPercentiles(t *testing.T) {
	for metric, want := range map[string]float64{"delivery max": 100, "delivery median": 50, "time to settle med": 50, "time to converge min": 0} {
		if s, _ := statisticOf(metric); refusal(metric) != nil || s.isCount || s.percent != want {
			t.Errorf("%s is %+v: %v", metric, s, refusal(metric))
		}
	}
	for _, metric := range []string{"delivery avg", "delivery/delivery mean", "time of fetches average"} {
		if err := refusal(metric); err == nil || !strings.Contains(err.Error(), " p50 for its median") {
			t.Errorf("%s: %v", metric, err)
		}
	}
}

func TestHintsAreAccepted(t *testing.T) {
	hint := regexp.MustCompile(`did you mean (.*)\?\)`)
	for metric, want := range map[string]string{
		"delivery maximum": "delivery p50", "delivry p(95)": "delivery p(95)", "delivry max": "delivery max", "delivry p101": "delivery p50",
		"time to durabel": "time to durable p50", "time to 50% of host p90": "time to 50% of hosts p90", "time to converg": "time to converge",
		"bytes sentt p99": "bytes sent", "delivery/deliveris": "delivery/deliveries", "write visibel p5": "write visible p5",
	} {
		err := refusal(metric)
		if err == nil {
			t.Fatalf("%s is accepted", metric)
		}
		if got := hint.FindStringSubmatch(err.Error()); got == nil || got[1] != want || refusal(want) != nil {
			t.Errorf("%s: want the hint %s (%v), got %v", metric, want, refusal(want), err)
		}
	}
	for _, source := range []string{"availability", "delivery", "history", trafficSource} {
		for _, name := range knownMetrics(source) {
			near := nearestMetric(name+"x p99", []string{source})
			if near != "" && refusal(source+"/"+near) != nil {
				t.Errorf("the hint %s is refused: %v", near, refusal(source+"/"+near))
			}
		}
	}
}

func TestDependentMetricsExist(t *testing.T) {
	for _, d := range dependents() {
		for _, metric := range d.metrics {
			source, name, _ := strings.Cut(metric, "/")
			if !isDistribution(d.distribution) || !slices.Contains(knownMetrics(source), name) {
				t.Errorf("there is no %s of %s", metric, d.distribution)
			}
		}
	}
}
