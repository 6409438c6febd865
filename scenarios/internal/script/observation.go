package script

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostReading is the value of an assertion's subject on a host.
type hostReading struct {
	host *Host
	reading
}

// observation is what an assertion read on all its hosts at one instant.
type observation struct {
	coverage
	values []hostReading
}

func (o *observation) add(h *Host, x reading) {
	o.read[h] = true
	o.values = append(o.values, hostReading{h, x})
}

func (r *Run) observe(a *assertion, v sim.View) observation {
	o := observation{coverage: newCoverage()}
	for _, h := range a.hosts {
		reason := r.whyUnreadable(a, h, v)
		if reason != nil {
			o.skipped[h] = reason
		} else {
			o.add(h, r.read(a, h.ID, v))
		}
	}
	return o
}

// mismatch is a comparison that does not hold on a host.
type mismatch struct {
	comparison
	hostReading
	gap    float64
	other  *Host  // the host with which it disagrees
	remark string // follows its value in the message
}

// mismatches returns, for each host on which an assertion does not hold, the first reason.
func (r *Run) mismatches(a *assertion, values []hostReading) (wrong []mismatch) {
	for _, x := range values {
		m := r.test(a, x.reading)
		if m != nil {
			m.host = x.host
			wrong = append(wrong, *m)
		}
	}
	if len(wrong) > 0 {
		return wrong
	}
	return r.disagreements(a, values)
}

// conditionOf resolves the names in an assertion's comparisons.
func (r *Run) conditionOf(a *assertion) (p condition, err error) {
	p = condition{mode: a.mode, nameOf: r.nameOf}
	for _, c := range comparisonsOf(&a.Assertion) {
		c.want, err = r.resolver().expected(c.want)
		if err != nil {
			return p, fmt.Errorf("nothing to compare with: %w", err)
		}
		if !c.is(agree) {
			p.comparisons = append(p.comparisons, c)
		}
	}
	return p, nil
}

// evaluate applies an assertion to a host's value. It leaves out agreement.
func (r *Run) evaluate(a *assertion, x reading) finding {
	p, err := r.conditionOf(a)
	err = cmp.Or(err, x.err)
	if err != nil {
		return finding{err: err}
	}
	for _, c := range p.comparisons {
		a.warnOfWholeItems(c, x)
	}
	return p.evaluate(x)
}

// test returns the first comparison that a host's value does not meet, or nil. It leaves out agreement.
func (r *Run) test(a *assertion, x reading) *mismatch {
	f := r.evaluate(a, x)
	if f.met {
		return nil
	}
	written := comparisonsOf(&a.Assertion)
	i := max(0, slices.IndexFunc(written, func(c comparison) bool { return c.is(f.operator) }))
	got := hostReading{reading: reading{value: f.got, err: f.err}}
	return &mismatch{comparison: written[i], hostReading: got, gap: f.gap, remark: f.remark}
}

// disagreements returns the hosts that violate an assertion's agree.
func (r *Run) disagreements(a *assertion, values []hostReading) (wrong []mismatch) {
	if a.Agree == nil || len(values) < 2 {
		return nil
	}
	c := comparison{agree, a.Agree}
	first := values[0]
	for _, x := range values[1:] {
		if !sameValue(x.value, first.value) {
			remark := fmt.Sprintf(", but %s on %v", format(first.value, r.nameOf), first.host)
			wrong = append(wrong, mismatch{comparison: c, hostReading: x, other: first.host, remark: remark})
		}
	}
	mustAgree, _ := quantity.Bool(fmt.Sprint(a.Agree))
	switch {
	case mustAgree:
		return wrong
	case len(wrong) > 0:
		return nil
	}
	return []mismatch{{comparison: c, hostReading: first, other: values[1].host, remark: " on all hosts"}}
}

// sameValue compares the values of two hosts. Their texts are compared too, since the mean of nothing is not equal to
// itself.
func sameValue(a, b any) bool {
	_, isFloat := a.(float64)
	return reflect.DeepEqual(a, b) || isFloat && fmt.Sprint(a) == fmt.Sprint(b)
}
