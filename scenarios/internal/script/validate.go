package script

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// AnyReply is the expectation of a step whose outcome does not matter, even if it cannot be made.
const AnyReply = "any"

// Replies returns the values of Step.Reply.
func Replies() []string {
	return append([]string{step.Accepted.String(), step.Durable.String(), step.Shown.String(), step.Denied.String(), AnyReply}, denialCodes()...)
}

func denialCodes() (list []string) {
	for _, code := range []step.DenialCode{
		step.DenyInvalid, step.DenyUnsupported, step.DenyNotFound, step.DenyNoChange, step.DenyNotSignedIn, step.DenyRights,
		step.DenyAppRule, step.DenyLimit, step.DenyStorage, step.DenyDiskFormat, step.DenyNoQuorum, step.DenyOutdated, step.DenyInternal,
	} {
		list = append(list, string(code))
	}
	return list
}

// endOfRun is the time of an assertion that is checked at the end.
const endOfRun = time.Duration(math.MaxInt64)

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
	return resolver{v.env, func(name string) (result, error) {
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
		case requestNamed(v.steps[i].Do).ReadOnly || repliesWhenDone(v.steps[i].Do):
			return result{}, errNotYetKnown
		}
		return result{op: slices.Repeat([]byte{1}, keyBytes)}, nil // a stand-in; some fields refuse the zero element
	}}
}

func (v *validator) checkFields(info checkers.RequestInfo, with map[string]any, unchecked bool, at time.Duration) {
	_, errs := v.resolver(at).fields(info, with, unchecked)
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
	if s.By == "" {
		v.fail("", "the step needs by: a group of one host, or a host number")
	} else {
		_, err := v.env.host(s.By)
		v.check("by", err)
	}
	v.checkSpace(s.Space)
	switch info, names := findRequest(s.Do, func(*checkers.RequestInfo) bool { return true }); {
	case s.Do == "":
		v.fail("", "the step needs do: a request; the choices are %s", strings.Join(names, ", "))
	case info.Name == "" && !s.Unchecked:
		v.fail("do", "%s", suggest.Unknown("request", s.Do, names))
	default:
		v.checkFields(info, s.With, s.Unchecked, s.At)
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

var assertionName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

func (v *validator) checkAssertion(a *Assertion) {
	if a.Name != "" && !assertionName.MatchString(a.Name) {
		v.fail("name", "%q is not lower-case words joined by hyphens", a.Name)
	}
	if len(comparisonsOf(a)) == 0 {
		v.fail("", "the assertion needs one of %s", strings.Join(operators(), ", "))
	}
	subjects := slices.DeleteFunc([]string{a.Query, a.View, a.Metric}, func(s string) bool { return s == "" })
	switch {
	case len(subjects) != 1:
		v.fail("", "the assertion needs exactly one of query, view and metric")
	case a.View == "" && len(a.With) > 0:
		v.fail("with", "only a view has fields")
	case a.Metric != "":
		v.checkMetric(a)
	default:
		v.checkState(a)
	}
}

func (v *validator) checkMetric(a *Assertion) {
	v.check("metric", checkMetricName(a.Metric, v.env.MetricSources))
	if a.At != "" && !isEnd(a.At) || a.Eventually != 0 || len(a.Groups) > 0 || a.Space != "" || a.Field != "" {
		v.fail("", "a metric is of the whole run: remove at, eventually, groups, space and field")
	}
	for _, c := range comparisonsOf(a) {
		if c.isMembership() {
			v.fail(c.operator, "a metric is a number; use equals, below, above, at_least or at_most")
			continue
		}
		_, err := parseThreshold(c.want)
		v.check(c.operator, err)
	}
}

func (v *validator) checkState(a *Assertion) {
	_, deadline, err := windowOf(a, v.steps)
	if v.check("at", err); err != nil {
		deadline = endOfRun
	}
	if a.Eventually < 0 {
		v.fail("eventually", "%v is negative", a.Eventually)
	}
	for i, name := range a.Groups {
		_, err := v.env.hosts(name)
		v.check(fmt.Sprintf("groups[%d]", i), err)
	}
	v.checkSpace(a.Space)
	r := v.resolver(deadline)
	if a.Query != "" {
		_, err := r.query(a.Query)
		v.check("query", err)
	} else if info, names := findRequest(a.View, isView); info.Name == "" {
		v.fail("view", "%s", suggest.Unknown("view", a.View, names))
	} else {
		v.checkFields(info, a.With, false, deadline)
	}
	for _, c := range comparisonsOf(a) {
		want, err := normalize(c.want, 0)
		if err == nil {
			want, err = r.expand(want)
		}
		if _, isNumber := number(want); err == nil && c.isOrder() && !isNumber {
			err = fmt.Errorf("%s is not a number", format(want, shortHex))
		}
		if list, isList := want.([]any); err == nil && c.isMembership() && (want == "" || isList && len(list) == 0) {
			err = errors.New("it is empty, so the assertion would check nothing")
		}
		v.check(c.operator, err)
	}
}

// watchText is the one request that gets no reply until there is something to show.
const watchText = "watch_text"

// isView reports whether an assertion can evaluate a request: whether it only reads the host's own graph.
func isView(r *checkers.RequestInfo) bool {
	return r.ReadOnly && !r.Remote && !slices.Contains([]string{"session", "storage", "agents", "tasks", "media"}, r.App) && r.Name != watchText
}

func isEnd(at string) bool { return strings.EqualFold(strings.TrimSpace(at), "end") }

// windowOf returns the first and the last time at which an assertion is checked.
func windowOf(a *Assertion, steps []Step) (from, until time.Duration, err error) {
	switch {
	case isEnd(a.At) && a.Eventually != 0:
		return 0, 0, errors.New("nothing follows the end; give eventually a time to start from, or remove one of them")
	case isEnd(a.At) || a.At == "" && a.Eventually == 0:
		return endOfRun, endOfRun, nil
	case a.At == "":
		for _, s := range steps {
			from = max(from, s.At)
		}
	default:
		if from, err = quantity.Duration(a.At); err != nil || from < 0 {
			return 0, 0, fmt.Errorf("%q is neither a time, such as 10s, nor end; for a deadline, write eventually: 10s", a.At)
		}
	}
	return from, from + min(max(a.Eventually, 0), endOfRun-from), nil
}

// Pin returns the assertions with the start of each that defaults to the last step, so that it stays when steps are
// removed from a plan.
func Pin(assertions []Assertion, steps []Step) []Assertion {
	assertions = slices.Clone(assertions)
	for i := range assertions {
		if a := &assertions[i]; a.At == "" && a.Eventually != 0 {
			from, _, _ := windowOf(a, steps)
			a.At = from.String()
		}
	}
	return assertions
}
