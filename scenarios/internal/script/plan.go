package script

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The kinds of this package's client scripts.
const (
	StepKind    = "step"    // signs in, and makes one step
	SessionKind = "session" // signs in, so that the host can be read; with arguments, it also subscribes to a view
)

// Planned is a step as a plan holds it.
type Planned struct {
	Step
	Host  sim.HostID
	Label string // the name of its property
}

// Scripts returns the client scripts of valid steps. If there are any, every honest host with a role in a sealed space
// signs in too, and so does every one with a role if a step creates a room: only its members can decrypt it.
func Scripts(env *Env, steps []Step) (scripts []sim.Script, err error) {
	hasRooms := slices.ContainsFunc(steps, func(s Step) bool { return s.Do == "create_room" })
	for i := range env.Hosts {
		h := &env.Hosts[i]
		sealed := slices.ContainsFunc(env.Spaces, func(s Space) bool { return s.Sealed && slices.Contains(h.Spaces, s.Name) })
		if len(steps) > 0 && (sealed || hasRooms) && h.Honest && h.HasRole && !h.Absent {
			scripts = append(scripts, sim.Script{Host: h.ID, Kind: SessionKind})
		}
	}
	var errs []error
	used := labels{}
	for i, s := range steps {
		if isFault(&s) {
			continue
		}
		script, err := scriptOf(env, s, used.next(i, s.Line))
		if err != nil {
			errs = append(errs, fmt.Errorf("steps[%d].%w", i, err))
		}
		scripts = append(scripts, script)
	}
	return scripts, errors.Join(errs...)
}

func scriptOf(env *Env, s Step, label string) (script sim.Script, err error) {
	h, err := env.host(s.By)
	switch {
	case err != nil:
		return script, fmt.Errorf("by: %w", err)
	case h.Absent:
		return script, fmt.Errorf("by: %v does not take part in the run", h)
	case s.Space == "" && len(h.Spaces) == 0:
		return script, fmt.Errorf("by: %v replicates no space", h)
	case s.Space == "":
		s.Space = h.Spaces[0]
	}
	script = sim.Script{Host: h.ID, Kind: StepKind}
	add := func(name, value string, present bool) {
		if present {
			script.Args = append(script.Args, sim.Arg{Name: name, Value: value})
		}
	}
	with, err := fieldsToJSON(s.With)
	if err != nil {
		return script, fmt.Errorf("with: %w", err)
	}
	var replies []string
	for _, reply := range s.Reply {
		replies = append(replies, yamlfile.Match(reply, Replies()))
	}
	if !env.External {
		s.Do = cmp.Or(requestNamed(s.Do).Name, s.Do)
	}
	add("name", label, true)
	add("line", strconv.Itoa(s.Line), s.Line > 0)
	add("times", s.At.String(), true)
	add("space", s.Space, true)
	add("do", s.Do, true)
	add("with", with, len(s.With) > 0)
	add("as", s.As, s.As != "")
	add("reply", strings.Join(replies, ","), len(replies) > 0)
	add("unchecked", "yes", s.Unchecked)
	return script, nil
}

// ParseStep reads a script of the kind StepKind.
func ParseStep(script sim.Script) (p Planned, err error) {
	p.Host, p.By, p.At = script.Host, strconv.Itoa(int(script.Host)), -1
	for _, a := range script.Args {
		switch a.Name {
		case "name":
			p.Label = a.Value
		case "line":
			p.Line, err = strconv.Atoi(a.Value)
		case "times":
			p.At, err = time.ParseDuration(a.Value)
		case "space":
			p.Space = a.Value
		case "do":
			p.Do = a.Value
		case "with":
			p.With, err = fieldsFromJSON(a.Value)
		case "as":
			p.As = a.Value
		case "reply":
			p.Reply = strings.Split(a.Value, ",")
		case "unchecked":
			p.Unchecked = a.Value == "yes"
		default:
			err = errors.New("a step has no such argument")
		}
		if err != nil {
			return p, fmt.Errorf("script step at host %d: %s=%q: %w", script.Host, a.Name, a.Value, err)
		}
	}
	if p.Label == "" || p.Space == "" || p.At < 0 {
		return p, fmt.Errorf("script step at host %d: it needs name, times and space", script.Host)
	}
	return p, nil
}

// StepsOf returns the steps of a plan that runs, in order.
func StepsOf(plan *sim.Plan) (steps []Planned) {
	for _, script := range plan.Scripts {
		if script.Kind != StepKind {
			continue
		}
		if p, err := ParseStep(script); err == nil {
			steps = append(steps, p)
		}
	}
	return steps
}

// Uses returns the names that the step uses.
func (p *Planned) Uses() []string {
	query, _ := p.With["query"].(string)
	return append(namesIn(p.With), namesInQuery(query)...)
}

// Request describes the step's request: its name and its fields.
func (p *Planned) Request() string {
	if len(p.With) == 0 {
		return p.Do
	}
	return p.Do + " " + format(p.With, shortHex)
}

// String names the step in a sentence.
func (p *Planned) String() string { return describe("step", p.Label, p.Line) }

// WithAnyReply returns a step's script without an expectation.
func WithAnyReply(script sim.Script) sim.Script {
	script.Args = slices.DeleteFunc(slices.Clone(script.Args), func(a sim.Arg) bool { return a.Name == "reply" })
	script.Args = append(script.Args, sim.Arg{Name: "reply", Value: AnyReply})
	return script
}

// Named returns the assertions, each with the name of its property.
func Named(assertions []Assertion) []Assertion {
	assertions = slices.Clone(assertions)
	used := labels{}
	for _, a := range assertions {
		used[a.Name] = true
	}
	for i := range assertions {
		if a := &assertions[i]; a.Name == "" {
			a.Name = used.next(i, a.Line)
		}
	}
	return assertions
}

// Exercises reports whether some steps include one that is meant to succeed, and whose request matches.
func Exercises(steps []Step, match func(name string, writes bool) bool) bool {
	return slices.ContainsFunc(steps, func(s Step) bool {
		mayFail := slices.ContainsFunc(s.Reply, func(reply string) bool { return !slices.Contains(Replies()[:4], yamlfile.Match(reply, Replies())) })
		info := requestNamed(s.Do)
		return !mayFail && info.Name != "" && match(info.Name, !info.ReadOnly)
	})
}

// WithoutOrphans removes the steps that use a name which a step of the former scripts gave, and no remaining one does.
func WithoutOrphans(scripts, former []sim.Script) []sim.Script {
	for {
		lost := map[string]bool{}
		for _, p := range StepsOf(&sim.Plan{Scripts: former}) {
			lost[p.As] = true
		}
		for _, p := range StepsOf(&sim.Plan{Scripts: scripts}) {
			delete(lost, p.As)
		}
		remaining := slices.DeleteFunc(slices.Clone(scripts), func(script sim.Script) bool {
			p, err := ParseStep(script)
			return script.Kind == StepKind && err == nil && slices.ContainsFunc(p.Uses(), func(name string) bool { return lost[name] })
		})
		if len(remaining) == len(scripts) {
			return scripts
		}
		scripts = remaining
	}
}
