package setup

import "github.com/lifegraph-os/lgos-sim/node/step"

// FirstStartPath is the route at which a further beacon asks the first server whether it has never served.
const FirstStartPath = "/first-start"

// FirstStartRequest is the body of a POST to FirstStartPath.
type FirstStartRequest struct {
	Beacon step.Addr `json:"beacon"`
	Proof  []byte    `json:"proof"` // derived from the seed of its identity

	Space []byte `json:"space,omitempty"` // the first space if it is missing
}

// FirstStart is the response to a FirstStartRequest.
type FirstStart struct {
	Granted bool `json:"granted"`
}
