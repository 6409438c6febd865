package script

import (
	"fmt"
	"time"
)

// Step is a request that one host makes at a fixed time, or a crash, restart, cut or heal.
type Step struct {
	At        time.Duration  `yaml:"at"`                  // when it is made; by default 1s after the step before, and the first at 2s
	By        string         `yaml:"by"`                  // the host that makes it, as a group of one host or a host number; required, except by heal
	Do        string         `yaml:"do"`                  // the request's name, or crash, restart, cut or heal; required
	With      map[string]any `yaml:"with,omitempty"`      // the request's fields; $name stands for the result of an earlier step
	Space     string         `yaml:"space,omitempty"`     // the space that it is made in; empty means that of its names, or else the host's first
	As        string         `yaml:"as,omitempty"`        // a name for its result, which later steps and assertions use as $name
	Reply     []string       `yaml:"reply,omitempty"`     // the statuses or denial codes of which one must come, or failed or any; empty means success
	Unchecked bool           `yaml:"unchecked,omitempty"` // send the request even if its name or its fields are invalid, or it uses a name of another space
	Line      int            `yaml:"line,omitempty"`      // its line in the scenario's file, which is filled in when the file is read
}

// Assertion compares a graph query, an application's view, a step's reply or a metric with expected values.
type Assertion struct {
	Name       string        `yaml:"name,omitempty"`       // its name in verdicts; empty means line-N
	At         string        `yaml:"at,omitempty"`         // the time at which it is checked, or end; empty means the end, or with eventually when the last step has taken effect
	Eventually time.Duration `yaml:"eventually,omitempty"` // the time after At within which it must hold, on all its hosts at once
	After      string        `yaml:"after,omitempty"`      // in place of At: eventually begins when the steps up to this time have taken effect
	Always     string        `yaml:"always,omitempty"`     // the period, as 5s..12s, 5s..end or true, throughout which it must hold on all its hosts
	Never      string        `yaml:"never,omitempty"`      // the period in which no host, item or listed word may match
	Sometimes  string        `yaml:"sometimes,omitempty"`  // the period in which it must hold at least once, on at least one of its hosts
	Groups     []string      `yaml:"groups,omitempty"`     // the groups or host numbers on which it must hold, or whose metric it reads; empty means all honest hosts
	Space      string        `yaml:"space,omitempty"`      // the space that it reads; empty means that of its names, or else the first that its hosts replicate
	Invariant  bool          `yaml:"invariant,omitempty"`  // it must hold whatever the faults and the size, so it also counts when ci or sweep varies them
	MaxNodes   int           `yaml:"max_nodes,omitempty"`  // it is left out of runs with more nodes; 0 means no limit

	Query  string         `yaml:"query,omitempty"`  // a graph query, in which $name selects the element of a step
	View   string         `yaml:"view,omitempty"`   // a request that only reads, such as view_chat
	With   map[string]any `yaml:"with,omitempty"`   // the fields of that request
	Field  string         `yaml:"field,omitempty"`  // the part of the view or reply to compare, such as messages.text, or a property of the query's elements
	Step   string         `yaml:"step,omitempty"`   // the name of a step, whose latest reply it reads
	Metric string         `yaml:"metric,omitempty"` // a metric of the run's record, such as delivery p99 or time to converge; a distribution takes any percentile
	From   string         `yaml:"from,omitempty"`   // for a metric: only the work that began at this time or later counts; empty means the start
	To     string         `yaml:"to,omitempty"`     // for a metric: only the work that began before this time counts; empty means the end

	Equals   any `yaml:"equals,omitempty"`   // the value must equal this
	Below    any `yaml:"below,omitempty"`    // the value must be less than this
	Above    any `yaml:"above,omitempty"`    // the value must be greater than this
	AtLeast  any `yaml:"at_least,omitempty"` // the value must be this or greater
	AtMost   any `yaml:"at_most,omitempty"`  // the value must be this or less
	Contains any `yaml:"contains,omitempty"` // the value must contain this text or item, or each of a list
	Lacks    any `yaml:"lacks,omitempty"`    // the value must not contain this text or item, nor any of a list

	OneOf        any `yaml:"one_of,omitempty"`        // the value must equal one of this list
	ContainsText any `yaml:"contains_text,omitempty"` // some text in the value must have this substring, or each of a list
	LacksText    any `yaml:"lacks_text,omitempty"`    // no text in the value may have this substring, nor any of a list
	Matches      any `yaml:"matches,omitempty"`       // some text in the value must match this regular expression, or each of a list
	LacksMatch   any `yaml:"lacks_match,omitempty"`   // no text in the value may match this regular expression, nor any of a list
	Agree        any `yaml:"agree,omitempty"`         // true: all its hosts must have the same value; false: two must differ

	Line int `yaml:"line,omitempty"` // its line in the scenario's file, which is filled in when the file is read
}

// Limits of a scenario.
const (
	MaxSteps      = 1000
	MaxAssertions = 200
	maxDepth      = 32 // of the lists and mappings in a value
)

// The defaults of Step.At.
const (
	FirstStepAt  = 2 * time.Second
	StepInterval = time.Second
)

// labels gives steps or assertions the names of their properties.
type labels map[string]bool

// next returns a new name for the i-th item: after its line, or after its number if it has no line of its own.
func (l labels) next(i, line int) string {
	name := fmt.Sprintf("line-%d", line)
	if line <= 0 || l[name] {
		name = fmt.Sprintf("number-%d", i+1)
	}
	l[name] = true
	return name
}

// describe names a step or an assertion in a sentence.
func describe(noun, label string, line int) string {
	if line > 0 {
		return fmt.Sprintf("the %s on line %d", noun, line)
	}
	return noun + " " + label
}
