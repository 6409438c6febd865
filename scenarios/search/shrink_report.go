package search

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Size measures a plan.
type Size struct {
	Hosts    int     `json:"hosts"`
	Liars    int     `json:"liars"`
	Spaces   int     `json:"spaces"`
	Entries  int     `json:"entries"`  // client scripts and fault windows
	Windows  int     `json:"windows"`  // fault windows
	Requests int     `json:"requests"` // scheduled by scripts
	Virtual  float64 `json:"virtual_s"`
}

// Shrunk is the result of shrinking a failing plan.
type Shrunk struct {
	Kind    string  `json:"kind"` // the violated property, or else the checker: the same for all runs that fail alike
	Why     string  `json:"why"`  // checker and reason as the run of Plan reports them
	Before  Size    `json:"before"`
	After   Size    `json:"after"`
	Tries   int     `json:"tries"`  // runs whose result was needed
	Ahead   int     `json:"ahead"`  // speculative parallel runs that were not needed
	Cached  int     `json:"cached"` // candidates whose result was already known
	Spent   bool    `json:"spent"`  // the budget or the user stopped it, so a smaller plan may fail too
	Lucks   int     `json:"lucks"`  // other network seeds that were tried
	Failing int     `json:"failing"`
	Took    float64 `json:"took_s"`

	Cause string `json:"cause,omitempty"` // for a failed bound: what Plan has without which the bound holds, such as "the fault slow"

	Plan   *scenarios.PlanFile `json:"-"`
	Record *results.Record     `json:"-"` // of the run of Plan

	// Robust is nil unless Plan fails with fewer other network seeds than the input. It is then the last larger plan that does not.
	Robust *Shrunk `json:"-"`

	kind     Kind
	trials   trialSettings       // with which the failure shows
	original *scenarios.PlanFile // before it was shrunk
}

// Fragile reports whether the plan passes, or fails in another way, with some other network seed.
func (s *Shrunk) Fragile() bool { return s.stability().Fragile() }

func (s *Shrunk) stability() shrunk.Stability {
	return shrunk.Stability{Seeds: s.Lucks, Failing: s.Failing}
}

// Comment returns YAML comment lines that describe the plan.
func (s *Shrunk) Comment(of string) string {
	var b strings.Builder
	say := func(text string) {
		var lines strings.Builder
		excerpt.Wrap(&lines, "# ", text)
		b.WriteString(lines.String())
	}
	say(fmt.Sprintf("Shrunk from %s: %s.", of, strings.TrimRight(cmp.Or(s.Why, s.Kind), ".")))
	if s.Cause != "" {
		say("Without " + s.Cause + ", it does not fail.")
	}
	if s.Plan.Bound > 0 {
		say("It fails before max-events ends it. Remove that line once the bug is fixed.")
	}
	switch {
	case s.Lucks == 0:
		say("It was not run with other network seeds.")
	case s.Fragile():
		say(fmt.Sprintf("Fragile: it fails with only %d of %d other network seeds.", s.Failing, s.Lucks))
	default:
		say(fmt.Sprintf("It also fails with each of %d other network seeds.", s.Lucks))
	}
	return b.String()
}

// Bytes returns the plan file, with its comment.
func (s *Shrunk) Bytes(of string) ([]byte, error) {
	b, err := s.Plan.Bytes()
	return append([]byte(s.Comment(of)), b...), err
}

// JSON encodes the result, without the plan.
func (s *Shrunk) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(s, "", "  ")
	return append(b, '\n'), err
}

// String describes the size, leaving out Byzantine hosts and fault windows where there are none.
func (z Size) String() string {
	hosts := plural.Count(z.Hosts, "host")
	if z.Liars > 0 {
		hosts += fmt.Sprintf(" (%d Byzantine)", z.Liars)
	}
	if z.Spaces > 1 {
		hosts += fmt.Sprintf(" in %d spaces", z.Spaces)
	}
	parts := []string{hosts, plural.Count(z.Entries-z.Windows, "client script")}
	if z.Windows > 0 {
		parts = append(parts, plural.Count(z.Windows, "fault window"))
	}
	parts = append(parts, plural.Count(z.Requests, "request"), results.Span(results.Seconds(z.Virtual*1e9))+" virtual")
	return strings.Join(parts, ", ")
}

// Effort says how many runs and how much time shrinking took.
func (s *Shrunk) Effort() string {
	text := fmt.Sprintf("%s in %.1f s", plural.Count(s.Tries, "run"), s.Took)
	if s.Spent {
		text += "; stopped early, so a smaller plan may exist"
	}
	return text
}

// Luck says with how many other network seeds the plan still fails.
func (s *Shrunk) Luck() string {
	return s.stability().String()
}
