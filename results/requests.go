package results

import "fmt"

// Requests says when clients' requests were slow, and when they failed.
type Requests struct {
	Latencies []RequestLatencies `json:"latencies,omitempty"` // for each measure of delay that times a client's request
	Failures  []RequestFailures  `json:"failures,omitempty"`  // by cause; a request that several measures miss is counted once
}

// RequestLatencies lists the requests that finished. If there are more than 1,200, they are divided by their time into 400
// groups of equal size, and the fastest, the median and the slowest of each are listed.
type RequestLatencies struct {
	Name     string    `json:"name"`     // of the measure, as in delays
	Finished int       `json:"finished"` // all requests that finished, listed or not
	At       []Seconds `json:"at_s"`     // when each request was made, to the millisecond, ascending
	Took     []Seconds `json:"took_s"`   // how long it took, to the microsecond
}

// RequestFailures counts the requests that did not finish for one cause, by the time at which they were made.
type RequestFailures struct {
	Cause   string    `json:"cause"`             // as in delays
	Excused bool      `json:"excused,omitempty"` // these requests count against no bound on a delay
	At      []Seconds `json:"at_s"`              // ascending; rounded down to the millisecond, or further if there would be more than 1,000
	N       []int     `json:"n"`                 // the number of requests at each time
}

// check finds the first list that lacks a value for one of its times.
func (r Requests) check() (field, why string) {
	for i, l := range r.Latencies {
		if len(l.At) != len(l.Took) {
			return fmt.Sprintf("requests.latencies[%d]", i), fmt.Sprintf("%d times and %d values", len(l.At), len(l.Took))
		}
	}
	for i, f := range r.Failures {
		if len(f.At) != len(f.N) {
			return fmt.Sprintf("requests.failures[%d]", i), fmt.Sprintf("%d times and %d values", len(f.At), len(f.N))
		}
	}
	return "", ""
}
