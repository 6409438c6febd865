package setup

import "github.com/lifegraph-os/lgos-sim/node/step"

// The routes of a server with several spaces.
const (
	FoundPath    = "/found"    // a member founds a space
	ActivityPath = "/activity" // a member asks what is new in its spaces
	FoundedPath  = "/founded"  // a further server fetches its keys of the founded spaces
)

// Kind says what a member has founded a space for. A server's first space has none.
type Kind string

// The servers of a personal space pass on no applications but those of devices.
const (
	Personal Kind = "personal"
	Project  Kind = "project"
)

// IsKnown reports whether a member can found a space of this kind.
func (k Kind) IsKnown() bool { return k == Personal || k == Project }

// FoundRequest is the body of a POST to FoundPath. The response is a Pending.
type FoundRequest struct {
	Member         // of any space on the server; its identity becomes the owner
	Name    string `json:"name"`
	Kind    Kind   `json:"kind"`
	Genesis []byte `json:"genesis,omitempty"` // which the identity has signed for the server's Offer
}

// MaxActivityMembers limits the proofs in an ActivityRequest.
const MaxActivityMembers = 32

// ActivityRequest is the body of a POST to ActivityPath.
type ActivityRequest struct {
	Members []Member `json:"members"`
}

// Activity is its response.
type Activity struct {
	Spaces []SpaceActivity `json:"spaces"` // one for each proof
}

// SpaceActivity has exactly one of its fields set.
type SpaceActivity struct {
	*Counts
	Refused     string `json:"refused,omitempty"`     // why, in words for the user
	Unavailable bool   `json:"unavailable,omitempty"` // the server cannot say now
}

// Counts says how much a server has of a space.
type Counts struct {
	Operations int `json:"operations"`
	Changes    int `json:"changes"` // the operations with which other users have changed the graph
}

// FoundedRequest is the body of a POST to FoundedPath.
type FoundedRequest struct {
	Beacon step.Addr `json:"beacon"`
	Proof  []byte    `json:"proof"`          // derived from the seed of its address key in the first space
	Have   []string  `json:"have,omitempty"` // the names of its spaces' folders
	Wait   bool      `json:"wait,omitempty"` // until there is another space
}

// Founded is its response.
type Founded struct {
	Keys []byte `json:"keys,omitempty"` // of some spaces that the beacon lacks, encrypted for it
}
