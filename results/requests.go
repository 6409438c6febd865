package results

import "fmt"

// Requests says when clients' requests were slow, and when they failed.
type Requests struct {
	Latencies []RequestLatencies `json:"latencies,omitempty"` // for each measure of delay that times a client's request
	Failures  []RequestFailures  `json:"failures,omitempty"`  // by cause; a request that several measures miss is counted once

	Period  Seconds       `json:"period_s,omitempty"` // the length of the periods in latencies; absent up to v0.6
	Slowest []SlowRequest `json:"slowest,omitempty"`  // the first 3 of each measure that did not finish and have no excuse, then the 3 slowest of each; absent up to v0.6
}

// SlowRequest names a request that took long, or did not finish.
type SlowRequest struct {
	Measure string  `json:"measure"`           // its name, as in delays
	Host    int     `json:"host"`              // to which the request was made
	Request uint64  `json:"request,omitempty"` // its id, which view --request takes; absent if an agent or the node began the work, or the node is external
	Kind    string  `json:"kind,omitempty"`    // what it asked for, such as send_message, if that is known
	At      Seconds `json:"at_s"`              // when it was made
	Took    Seconds `json:"took_s,omitempty"`  // how long it took, if it finished
	Cause   string  `json:"cause,omitempty"`   // why it did not finish, as in delays; absent if it did
}

// RequestPeriod summarizes the requests of one measure in one period. It covers all that finished, listed or not.
type RequestPeriod struct {
	At       Seconds `json:"at_s"`               // when the period begins
	Finished int     `json:"finished,omitempty"` // requests that finished in it
	Made     int     `json:"made,omitempty"`     // requests that were made in it, and finished at any time
	P50      Seconds `json:"p50_s,omitempty"`    // the median of their latencies, by nearest rank and to the microsecond
	P90      Seconds `json:"p90_s,omitempty"`    // the 90th percentile
	P99      Seconds `json:"p99_s,omitempty"`    // the 99th percentile
}

// RequestLatencies lists the requests that finished. If there are more than 1,200, they are divided by their time into 400
// groups of equal size, and the fastest, the median and the slowest of each are listed.
type RequestLatencies struct {
	Name     string    `json:"name"`     // of the measure, as in delays
	Finished int       `json:"finished"` // all requests that finished, listed or not
	At       []Seconds `json:"at_s"`     // when each request was made, to the millisecond, ascending
	Took     []Seconds `json:"took_s"`   // how long it took, to the microsecond

	Periods []RequestPeriod `json:"periods,omitempty"` // those in which a request was made or finished, ascending; absent up to v0.6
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
