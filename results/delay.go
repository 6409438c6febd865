package results

import (
	"fmt"
	"slices"
	"strings"
)

// Delay counts the work behind one measure of delay, whose percentiles cover only what finished. Asked is the sum of the
// other four counts.
type Delay struct {
	Checker  string  `json:"checker"`          // that measured it
	Name     string  `json:"name"`             // of its metrics, without the percentile
	Asked    int     `json:"asked"`            // all work
	Finished int     `json:"finished"`         // work that has a time
	Failed   int     `json:"failed"`           // work that ended without its result; too late for any upper bound
	Open     int     `json:"open"`             // work that had not ended when the run did; too late as well
	Excused  int     `json:"excused"`          // work that was cancelled, denied or expected to fail, or whose host was down or outside the core
	Causes   []Count `json:"causes,omitempty"` // the work that did not finish, by cause
}

// Delay finds the counts of a measure of delay. Records of v0.4 and earlier have none.
func (r *Record) Delay(name string) (Delay, bool) {
	i := slices.IndexFunc(r.Delays, func(d Delay) bool { return d.Name == name })
	if i < 0 {
		return Delay{}, false
	}
	return r.Delays[i], true
}

// Counts returns a text such as "2 of 40 settled, 38 failed", given the word for finished work. It omits zeros.
func (d Delay) Counts(finished string) string {
	text := fmt.Sprintf("%s of %s %s", Integer(d.Finished), Integer(d.Asked), finished)
	add := func(n int, word string) {
		if n > 0 {
			text += ", " + Integer(n) + " " + word
		}
	}
	add(d.Failed, "failed")
	add(d.Open, "open")
	add(d.Excused, "excused")
	return text
}

// Why lists the causes of the work that did not finish.
func (d Delay) Why() string {
	var parts []string
	for _, c := range d.Causes {
		parts = append(parts, Integer(c.N)+" "+c.Name)
	}
	return strings.Join(parts, ", ")
}

// ValueOfBound and an assertion's name make the name of the metric that holds the value with which its bound was compared. Such
// metrics belong to the verdict on assertions.
const ValueOfBound = "value of "
