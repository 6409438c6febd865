package search

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// severity says what a change of a number does to its fault.
type severity int

const (
	// milder makes the fault do less, which shows how little the failure needs.
	milder severity = iota
	// harsher makes the fault strike sooner or more surely, so that the failure needs fewer requests.
	harsher
)

// numberRule says how a numeric argument of fault windows is simplified.
type numberRule struct {
	severity severity
	simplest float64
	gradual  bool // values between the present one and the simplest are simpler too
	usedUp   bool // the requests use it up, so less of it with fewer of them is the same failure at a smaller scale
}

// ruleOf returns the rule for an argument. Most are amounts of harm, such as a delay or a skew, and go towards 0.
func ruleOf(argument string) numberRule {
	switch argument {
	case "room":
		return numberRule{severity: harsher, gradual: true, usedUp: true}
	case "loss", "dup", "corrupt", "reorder", "records": // at 1, no chance is involved
		return numberRule{severity: harsher, simplest: 1}
	case "backup": // an empty disk
		return numberRule{severity: harsher}
	case "factor":
		return numberRule{severity: milder, simplest: 1, gradual: true}
	case "bandwidth": // 0 lifts the limit, and any other lower rate tightens it
		return numberRule{severity: milder}
	}
	return numberRule{severity: milder, gradual: true}
}

// simplifyNumbers moves each number of each fault window towards its simplest value, if that has the given effect.
func (s *shrinker) simplifyNumbers(effect severity) {
	for i := range s.cur.Plan.Faults {
		for _, a := range s.cur.Plan.Faults[i].Args {
			rule := ruleOf(a.Name)
			// Checkers allow for any fault. A user's expectation does not, so a harsher fault could break it on any node.
			changesFailure := s.scripted() && rule.severity == harsher && !rule.usedUp
			if rule.severity != effect || changesFailure {
				continue
			}
			for s.adoptAny("simplifying a fault's numbers", withSimplerNumber(s.cur, i, a.Name)) {
			}
		}
	}
}

// withSimplerNumber returns plans in which an argument of the i-th window is simpler, the simplest first.
func withSimplerNumber(p *scenarios.PlanFile, i int, argument string) (list []*scenarios.PlanFile) {
	for _, w := range simplerWindows(p.Plan.Faults[i], argument) {
		q := *p
		q.Plan.Faults = slices.Clone(p.Plan.Faults)
		q.Plan.Faults[i] = w
		list = append(list, &q)
	}
	return list
}

// simplerWindows returns the valid windows in which an argument is simpler. There are none if it is no number, or if the fault
// is that of an extension, whose numbers only its own code understands.
func simplerWindows(w sim.Window, argument string) (list []sim.Window) {
	k := slices.IndexFunc(w.Args, func(a sim.Arg) bool { return a.Name == argument })
	if k < 0 {
		return nil
	}
	value, format, isNumber := parseNumber(w.Args[k])
	if !isNumber {
		return nil
	}
	for _, simpler := range ruleOf(argument).simplerValues(value) {
		edited := w
		edited.Args = slices.Clone(w.Args)
		edited.Args[k].Value = format(simpler)
		_, err := fault.New(edited)
		if err != nil && simpler == 0 { // an optional argument is left out instead
			edited.Args = slices.Delete(edited.Args, k, k+1)
			_, err = fault.New(edited)
		}
		if err == nil {
			list = append(list, edited)
		}
	}
	return list
}

// parseNumber reads an argument that is a number, or a time in milliseconds. format writes another value in the same way.
func parseNumber(a sim.Arg) (value float64, format func(float64) string, ok bool) {
	if _, isHosts := hostsOf(a); isHosts {
		return 0, nil, false
	}
	value, err := strconv.ParseFloat(a.Value, 64)
	if err == nil {
		return value, func(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }, true
	}
	d, err := time.ParseDuration(a.Value)
	printTime := func(ms float64) string { return (time.Duration(ms) * time.Millisecond).String() }
	return float64(d) / float64(time.Millisecond), printTime, err == nil
}

// simplerValues returns the simplest value and, for a gradual rule, round ones on the way from there to the given one.
func (r numberRule) simplerValues(value float64) []float64 {
	if value == r.simplest {
		return nil
	}
	list := []float64{r.simplest}
	if !r.gradual {
		return list
	}
	for _, divisor := range []float64{1000, 10, 2, 1} {
		v := leadingDigit(value / divisor)
		if math.Abs(v) > r.simplest && v != value {
			list = append(list, v)
		}
	}
	return slices.Compact(list)
}

// leadingDigit rounds towards zero, to a whole number with one significant digit.
func leadingDigit(v float64) float64 {
	unit := 1.0
	for math.Abs(v) >= 10*unit {
		unit *= 10
	}
	return math.Trunc(v/unit) * unit
}
