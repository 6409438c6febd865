package search

import (
	"maps"
	"slices"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Reach says how much of one sort of thing the runs of a sweep have reached.
type Reach struct {
	What  string   // the sort, in the plural
	Total int      // how many there are
	Never []string // those that no run has reached
}

// ReachOfProperties is the What of the properties, which are reached by deciding a case.
const ReachOfProperties = "properties"

// ReachOfPairs is the What of the pairs of features that a generated run can have.
const ReachOfPairs = "pairs of features"

// The prefixes of the features that say what a run has reached.
const requestPrefix, propertyPrefix, pairPrefix = "request: ", "property: ", "pair: "

// servedRequests finds the kinds of requests that a node has served: it has replied, and not with a denial.
type servedRequests struct {
	open   map[requestKey]string // the names of those without a reply
	served map[string]bool
}

type requestKey struct {
	host sim.HostID
	id   uint64
}

func (s *servedRequests) observe(e *sim.Event) {
	if s.open == nil {
		s.open, s.served = map[requestKey]string{}, map[string]bool{}
	}
	if e.Kind == sim.OnRequest {
		r := e.Input.(*step.Request)
		var body struct {
			Do string `cbor:"do"`
		}
		_ = cbor.Unmarshal(r.Body, &body) // a malformed request has no name
		s.open[requestKey{e.Host, r.ID}] = body.Do
		return
	}
	reply := e.Effect.(*step.Reply)
	key := requestKey{e.Host, reply.Request}
	if s.open[key] != "" && reply.Status != step.Denied {
		s.served[s.open[key]] = true
	}
	delete(s.open, key)
}

// reached returns the features for the requests, the properties and the pairs of settings and kinds that a run has reached.
func reached(s *scenarios.Scenario, o *scenarios.Outcome, b *behaviour) (features []string) {
	for _, name := range slices.Sorted(maps.Keys(b.requests.served)) {
		features = append(features, requestPrefix+name)
	}
	for _, v := range o.Record.Verdicts {
		for _, p := range v.Properties {
			if p.Checked > 0 {
				features = append(features, propertyPrefix+p.ID)
			}
		}
	}
	for _, name := range b.activity.pairsMet(s, o) {
		features = append(features, pairPrefix+name)
	}
	return features
}

func pairName(a, b string) string { return a + " + " + b }

// possiblePairs names the pairs of features that a generated run can have.
var possiblePairs = sync.OnceValue(func() (names []string) {
	for _, pair := range generate.Pairs(NewestGenerator) {
		names = append(names, pairName(pair[0], pair[1]))
	}
	return names
})

// reach returns what the runs of a corpus have reached.
func (c *corpus) reach() []Reach {
	var requests, properties []string
	for _, r := range checkers.Requests() {
		requests = append(requests, r.Name)
	}
	for _, p := range checkers.Properties() {
		properties = append(properties, p.ID)
	}
	of := func(what, prefix string, all []string) Reach {
		r := Reach{What: what, Total: len(all)}
		for _, name := range all {
			if c.known[sign(prefix+name)] == 0 {
				r.Never = append(r.Never, name)
			}
		}
		return r
	}
	return []Reach{
		of("requests", requestPrefix, requests),
		of(ReachOfProperties, propertyPrefix, properties),
		of(ReachOfPairs, pairPrefix, possiblePairs()),
	}
}
