package script

import (
	"io/fs"
	"math"
	"os"
	"regexp"
	"strings"
	"testing"
)

// A file is refused if its bound does not fit the unit that unitOf expects, so that must be the unit which a checker reports.
func TestUnitsAreThoseOfTheCheckers(t *testing.T) {
	metric := regexp.MustCompile(`\.Metric\("([^"]+)", .*, "([^"]*)"\)\n`)
	distribution := regexp.MustCompile(`\.Percentiles\("([^"]+)",`)
	source, found := os.DirFS("../../../checkers/internal"), 0
	err := fs.WalkDir(source, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, path)
		for _, m := range metric.FindAllStringSubmatch(string(text), -1) {
			found++
			if unit, known := unitOf(m[1]); known && unit != m[2] {
				t.Errorf("%s: %q has the unit %q, and %q in unitsOfMetrics", path, m[1], m[2], unit)
			}
		}
		for _, m := range distribution.FindAllStringSubmatch(string(text), -1) {
			if !isDistribution(m[1]) {
				t.Errorf("%s: distributions lacks %q", path, m[1])
			}
		}
		return err
	})
	if err != nil || found < 100 {
		t.Fatalf("%d metrics: %v", found, err)
	}
}

func TestATimeBoundsAMetricInMilliseconds(t *testing.T) {
	if got, err := (threshold{0.2, "s"}).in("ms"); got != 200 || err != nil {
		t.Errorf("want 200, got %v, %v", got, err)
	}
}

func FuzzBound(f *testing.F) {
	f.Add("delivery p99.9", "5s", "end")
	f.Add("history/write visible p(95)", "", "1m")
	f.Add("time to converge", "-1s", "")
	f.Add("boots count", "9s", "3s")
	f.Fuzz(func(t *testing.T, metric, from, to string) {
		a := []Assertion{{Metric: metric, From: from, To: to, Below: "1s"}}
		if CheckBounds(a, nil) != nil || Validate(&Env{}, nil, a) != nil {
			return
		}
		s, _ := statisticOf(metric)
		period, err := periodOf(&a[0])
		if err != nil || period.from >= period.to || s.percent < 0 || s.percent > 100 || math.IsNaN(s.percent) {
			t.Errorf("%+v is accepted as %+v in %+v: %v", a[0], s, period, err)
		}
	})
}
