package script

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

var assertionName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

func (v *validator) checkAssertion(a *Assertion) {
	if a.MaxNodes < 0 {
		v.fail("max_nodes", "%d is negative; give a number of nodes, or remove the key", a.MaxNodes)
	}
	if a.Name != "" && !assertionName.MatchString(a.Name) {
		v.fail("name", "%q is not lower-case words joined by hyphens", a.Name)
	}
	if len(comparisonsOf(a)) == 0 {
		v.fail("", "the assertion needs one of %s", strings.Join(operators(), ", "))
	}
	for i, name := range a.Groups {
		_, err := v.env.hosts(name)
		v.check(fmt.Sprintf("groups[%d]", i), err)
	}
	subjects := slices.DeleteFunc([]string{a.Query, a.View, a.Step, a.Metric}, func(s string) bool { return s == "" })
	switch {
	case len(subjects) != 1:
		v.fail("", "the assertion needs exactly one of query, view, step and metric")
	case v.env.External && a.Query+a.View != "":
		v.fail("", "external nodes have no queries or views; add a step that reads, with as: NAME, and assert step: NAME")
	case a.View == "" && len(a.With) > 0:
		v.fail("with", "only a view has fields")
	case a.Metric == "" && a.From+a.To != "":
		v.fail("", "from and to are the period of a metric; for a query, a view or a step, write always, never or sometimes: 5s..12s")
	case a.Metric != "":
		v.checkMetric(a)
	default:
		v.checkState(a)
	}
}

func (v *validator) checkMetric(a *Assertion) {
	err := checkMetricName(a.Metric, v.env.MetricSources)
	if s, ok := statisticOf(a.Metric); ok && err == nil {
		err = s.check()
	}
	if hasScope(a) && err == nil {
		err = checkScopedMetric(a)
	}
	v.check("metric", err)
	if _, err := periodOf(a); err != nil {
		v.errs = append(v.errs, fmt.Errorf("%s.%w", v.path, err))
	}
	w, err := windowOf(a, v.steps)
	if err != nil || w.from != endOfRun || a.Space != "" || a.Field != "" {
		v.fail("", "a metric is of the whole run, or of the period that from and to give: remove its other times, space and field")
	}
	for _, c := range comparisonsOf(a) {
		if !c.isOrder() && !c.is("equals") {
			v.fail(c.operator, "a metric is a number; use equals, below, above, at_least or at_most")
			continue
		}
		_, err := parseThreshold(c.want)
		v.check(c.operator, err)
	}
}

func (v *validator) checkState(a *Assertion) {
	w, err := windowOf(a, v.steps)
	if err != nil {
		v.errs = append(v.errs, fmt.Errorf("%s.%w", v.path, err))
		w.until = endOfRun
	}
	v.checkSpace(a.Space)
	r := v.resolver(w.until)
	info, views := findRequest(a.View, isView)
	switch {
	case a.Query != "":
		_, err := r.query(a.Query)
		v.check("query", err)
	case a.Step != "":
		_, err := r.lookup(strings.TrimPrefix(a.Step, "$"))
		v.check("step", err)
		if len(a.Groups) > 0 || a.Space != "" || a.Agree != nil {
			v.fail("", "a step has one host: remove groups, space and agree")
		}
	case info.Name == "":
		v.fail("view", "%s", suggest.Unknown("view", a.View, views))
	default:
		v.checkFields(info, a.With, false, r)
	}
	for _, name := range namesInPath(splitPath(a.Field)) {
		_, err := r.resolve(reference{name: name})
		v.check("field", err)
	}
	for _, c := range comparisonsOf(a) {
		v.check(c.operator, checkComparison(a, c, r))
	}
}

// checkComparison returns what is wrong with the expected value of an assertion about state.
func checkComparison(a *Assertion, c comparison, r resolver) error {
	want, err := r.expected(c.want)
	if err != nil {
		return err
	}
	_, isNumber := number(want)
	list, isList := want.([]any)
	_, isReference := parseReference(a.Query)
	switch {
	case c.isOrder() && !isNumber:
		return fmt.Errorf("%s is not a number", format(want, shortHex))
	case c.is(agree):
		_, err = quantity.Bool(fmt.Sprint(want))
		return err
	case c.is("one_of") && len(list) == 0:
		return errors.New("it needs a list of values, as [1, 2]")
	case c.isMembership() && (want == "" || isList && len(list) == 0):
		return errors.New("it is empty, so the assertion would check nothing")
	case !c.searchesText():
		return nil
	case a.Query != "" && a.Field == "" && !isReference:
		return errors.New("a query gives elements or a number, which have no text; add field with a property, such as field: text")
	}
	for _, item := range asList(want) {
		text, isText := scalarText(item)
		if !isText || text == "" {
			return fmt.Errorf("%s is not a text to search for", format(item, shortHex))
		}
		_, err = regexp.Compile(text)
		if err != nil && c.isPattern() {
			return err
		}
	}
	return nil
}

// watchText is the one request that gets no reply until there is something to show.
const watchText = "watch_text"

// isView reports whether an assertion can evaluate a request: whether it only reads the host's own graph.
func isView(r *checkers.RequestInfo) bool {
	return r.ReadOnly && !r.Remote && !isLongWork(r.Name) && !slices.Contains([]string{"session", "storage", "agents", "tasks", "media", "carets"}, r.App) &&
		r.Name != watchText
}
