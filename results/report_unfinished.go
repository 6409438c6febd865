package results

import (
	"fmt"
	"slices"
	"strings"
)

// unfinishedWork is the table of the work behind each measure of delay.
type unfinishedWork struct {
	Rows  []Delay
	Notes []string // how its counts relate to those elsewhere in the report
}

// unfinishedWork leaves out the measures that would count a request again: the other times of a task, and the
// writes to spaces with beacons.
func (r *Record) unfinishedWork() (u unfinishedWork) {
	u.Rows = slices.DeleteFunc(slices.Clone(r.Delays), func(d Delay) bool {
		return d.Name == beaconWrites || d.Name == localTime || slices.Contains(taskParts, d.Name)
	})
	if failed := r.Requests.failedByCause(); failed != "" {
		u.Notes = append(u.Notes, "The chart of failed requests counts each request once: "+failed+". "+
			"A row counts the work of one measure, so a request may be in several rows, or in none.")
	}
	if slow, _ := r.Delay(beaconWrites); slow.Failed > 0 {
		u.Notes = append(u.Notes, fmt.Sprintf("Of %s to spaces with beacons, %s did not become durable within a round. "+
			"The availability checker and a bound on %q count them as late. Above, they count by how they ended.",
			plural(slow.Asked, "write"), Integer(slow.Failed), beaconWrites))
	}
	return u
}

// HasLateWork reports whether any percentile leaves out work that failed or is still open.
func (u unfinishedWork) HasLateWork() bool {
	return slices.ContainsFunc(u.Rows, func(d Delay) bool { return d.Failed+d.Open > 0 })
}

// failedByCause returns a text such as "5 denied, 1 still open".
func (r Requests) failedByCause() string {
	var parts []string
	for _, f := range r.Failures {
		total := 0
		for _, n := range f.N {
			total += n
		}
		parts = append(parts, Integer(total)+" "+f.Cause)
	}
	return strings.Join(parts, ", ")
}
