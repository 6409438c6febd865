package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// AnyReply is the expectation of a step whose outcome does not matter, even if it cannot be made.
const AnyReply = "any"

// failedReply is the expectation of a step whose long work or import begins, and then fails.
const failedReply = "failed"

// whereRequestsAre stands in for a list of all requests. Steps know only those that the checkers describe.
const whereRequestsAre = "see docs/reference/requests.md. One that is new in the node needs a row in its application's table in checkers/internal/apps"

// expectsInvalid reports whether a step is meant to be denied as invalid.
func expectsInvalid(s *Step) bool { return slices.Contains(s.Reply, string(step.DenyInvalid)) }

// asksForFinal reports whether a step expects the third reply to a write, for which its request must ask.
func asksForFinal(s *Step) bool {
	return slices.ContainsFunc(s.Reply, func(reply string) bool {
		return yamlfile.Match(reply, []string{step.Final.String(), step.Invalidated.String()}) != ""
	})
}

// Replies returns the values of Step.Reply.
func Replies() []string {
	return append([]string{step.Accepted.String(), step.Durable.String(), step.Shown.String(), step.Final.String(),
		step.Invalidated.String(), step.Denied.String(), AnyReply, failedReply}, denialCodes()...)
}

func denialCodes() (list []string) {
	for _, code := range []step.DenialCode{
		step.DenyInvalid, step.DenyUnsupported, step.DenyNotFound, step.DenyNoChange, step.DenyNotSignedIn, step.DenyRights,
		step.DenyAppRule, step.DenyPrivate, step.DenyLimit, step.DenyStorage, step.DenyDiskFormat, step.DenyNoQuorum, step.DenyDeadline,
		step.DenyCancelled, step.DenyOutdated, step.DenyInternal,
	} {
		list = append(list, string(code))
	}
	return list
}

// validator collects the mistakes of steps and assertions.
type validator struct {
	env   *Env
	steps []Step
	path  string // of the item that is being checked
	errs  []error
}

// Validate returns all mistakes in steps and assertions that show before a run. Each error starts with its field's path.
func Validate(env *Env, steps []Step, assertions []Assertion) error {
	if len(steps) > MaxSteps {
		return fmt.Errorf("steps: %d are over the limit of %d", len(steps), MaxSteps)
	}
	if len(assertions) > MaxAssertions {
		return fmt.Errorf("assert: %d are over the limit of %d", len(assertions), MaxAssertions)
	}
	v := &validator{env: env, steps: steps}
	for i := range steps {
		v.path = fmt.Sprintf("steps[%d]", i)
		v.checkStep(i)
	}
	for i := range assertions {
		v.path = fmt.Sprintf("assert[%d]", i)
		a := &assertions[i]
		if a.Name != "" && slices.ContainsFunc(assertions[:i], func(b Assertion) bool { return b.Name == a.Name }) {
			v.fail("name", "an earlier assertion is also named %q", a.Name)
		}
		v.checkAssertion(a)
	}
	return errors.Join(v.errs...)
}

// fail records a mistake in a field of the current item, or in the item itself if key is empty.
func (v *validator) fail(key, format string, args ...any) {
	v.errs = append(v.errs, fmt.Errorf("%s: %s", strings.TrimSuffix(v.path+"."+key, "."), fmt.Sprintf(format, args...)))
}

func (v *validator) check(key string, err error) {
	if err != nil && !errors.Is(err, errNotYetKnown) {
		v.fail(key, "%v", err)
	}
}

// resolver returns one that knows the names of the steps before a time, with stand-ins for their results.
func (v *validator) resolver(before time.Duration) resolver {
	standIn := slices.Repeat([]byte{1}, keyBytes) // some fields refuse the zero element
	return resolver{env: v.env, lookup: func(name string) (result, error) {
		i := slices.IndexFunc(v.steps, func(s Step) bool { return s.As == name })
		switch {
		case i < 0:
			var names []string
			for _, s := range v.steps {
				if s.As != "" {
					names = append(names, "$"+s.As)
				}
			}
			return result{}, errors.New(suggest.Unknown("name", "$"+name, names))
		case v.steps[i].At >= before:
			return result{}, fmt.Errorf("$%s is the result of a step at %v; use it after that", name, v.steps[i].At)
		case v.env.External:
			return result{}, errNotYetKnown
		case v.steps[i].Do == submitTask:
			return result{op: standIn, late: errNotYetKnown}, nil
		case requestNamed(v.steps[i].Do).ReadOnly || isLongWork(v.steps[i].Do):
			return result{}, errNotYetKnown
		}
		return result{op: standIn}, nil
	}}
}

func (v *validator) checkFields(info checkers.RequestInfo, with map[string]any, unchecked bool, r resolver) {
	_, errs := r.fields(info, with, unchecked)
	for _, err := range errs {
		v.errs = append(v.errs, fmt.Errorf("%s.%w", v.path, err))
	}
}

func (v *validator) checkSpace(name string) {
	if name != "" {
		_, err := v.env.space(name)
		v.check("space", err)
	}
}

func (v *validator) checkStep(i int) {
	s := &v.steps[i]
	if s.At < 0 || s.At >= v.env.Duration {
		v.fail("at", "%v is not before the scenario's duration, %v; clients make no requests after that", s.At, v.env.Duration)
	}
	if isFault(s) {
		v.checkFaultStep(s)
		return
	}
	if s.By == "" {
		v.fail("", "the step needs by: a group of one host, or a host number")
	} else {
		_, err := v.env.host(s.By)
		v.check("by", err)
	}
	v.checkSpace(s.Space)
	switch info, names := findRequest(s.Do, func(*checkers.RequestInfo) bool { return true }); {
	case v.env.External:
		v.checkExternalRequest(s)
	case s.Do == "":
		v.fail("", "the step needs do: a request; the choices are %s", strings.Join(names, ", "))
	case info.Name == "" && !s.Unchecked:
		v.fail("do", "unknown request %q%s; %s", s.Do, suggest.Hint(s.Do, append(names, faultSteps()...)), whereRequestsAre)
	default:
		r := v.resolver(s.At)
		r.verbatim = expectsInvalid(s)
		v.checkFields(info, s.With, s.Unchecked, r)
	}
	for _, reply := range s.Reply {
		if yamlfile.Match(reply, Replies()) == "" {
			v.fail("reply", "%s", suggest.Unknown("reply", reply, Replies()))
		}
	}
	switch {
	case s.As == "":
	case !validName.MatchString(s.As):
		v.fail("as", "%q is not a name: use letters, digits, - and _, start with a letter, and leave out the $", s.As)
	case slices.Contains(v.env.Groups, s.As):
		v.fail("as", "%q is the name of a group; choose another", s.As)
	case slices.ContainsFunc(v.steps[:i], func(o Step) bool { return o.As == s.As }):
		v.fail("as", "an earlier step is also named %q", s.As)
	}
}
