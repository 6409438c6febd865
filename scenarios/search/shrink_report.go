package search

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Size is how much happens in a plan.
type Size struct {
	Hosts    int     `json:"hosts"`
	Liars    int     `json:"liars"`
	Entries  int     `json:"entries"`  // scripts and windows
	Windows  int     `json:"windows"`  // of faults
	Requests int     `json:"requests"` // that scripts say when to make
	Virtual  float64 `json:"virtual_s"`
}

// Shrunk is what is left of a failing plan.
type Shrunk struct {
	Kind    string  `json:"kind"`
	Before  Size    `json:"before"`
	After   Size    `json:"after"`
	Tries   int     `json:"tries"`  // runs whose verdict was needed
	Ahead   int     `json:"ahead"`  // runs begun ahead by jobs side by side, in vain
	Cached  int     `json:"cached"` // verdicts that were known
	Spent   bool    `json:"spent"`  // the budget or the user ended it: smaller plans may fail
	Lucks   int     `json:"lucks"`  // under which it was run again
	Failing int     `json:"failing"`
	Took    float64 `json:"took_s"`

	Plan   *scenarios.PlanFile `json:"-"`
	Record *results.Record     `json:"-"` // of the run of Plan
}

// Fragile tells whether the plan passes, or fails in another way, under some other luck of its packets.
func (s *Shrunk) Fragile() bool { return s.Failing < s.Lucks || s.Lucks < lucks }

// Comment says in lines of YAML what the plan is.
func (s *Shrunk) Comment(of string) string {
	var b strings.Builder
	say := func(text string) {
		var lines strings.Builder
		wrap(&lines, "# ", text)
		b.WriteString(lines.String())
	}
	say(fmt.Sprintf("Shrunk from %s: %s.", of, strings.TrimRight(s.Kind, ".")))
	if s.Plan.Bound > 0 {
		say("It has failed when max-events cuts it. Take that line out once the bug is mended.")
	}
	switch {
	case s.Lucks == 0:
		say("It was not run under other luck of the network.")
	case s.Fragile():
		say(fmt.Sprintf("Fragile: it fails under %d of %d other lucks of the network.", s.Failing, s.Lucks))
	default:
		say(fmt.Sprintf("It fails under each of %d other lucks of the network too.", s.Lucks))
	}
	return b.String()
}

// Bytes is the plan as a file holds it.
func (s *Shrunk) Bytes(of string) ([]byte, error) {
	b, err := s.Plan.Bytes()
	return append([]byte(s.Comment(of)), b...), err
}

// JSON is what was done, as a file holds it.
func (s *Shrunk) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(s, "", "  ")
	return append(b, '\n'), err
}

func (z Size) String() string {
	return fmt.Sprintf("%d hosts (%d liars), %d entries (%d windows), %d requests, %s virtual", z.Hosts, z.Liars, z.Entries, z.Windows, z.Requests, results.Span(results.Seconds(z.Virtual*1e9)))
}

// Effort says what it took.
func (s *Shrunk) Effort() string {
	text := fmt.Sprintf("%d runs, %d more were begun ahead, %d verdicts were known, %.1f s", s.Tries, s.Ahead, s.Cached, s.Took)
	if s.Spent {
		text += "; it ended before nothing more could go"
	}
	return text
}

// Luck says how the plan fares where its packets have other luck.
func (s *Shrunk) Luck() string {
	if s.Lucks == 0 {
		return "not run under other luck of the network"
	}
	return fmt.Sprintf("fails under %d of %d other lucks of the network", s.Failing, s.Lucks)
}
