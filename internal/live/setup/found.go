package setup

import "github.com/lifegraph-os/lgos-sim/node/step"

// The routes of a server with several spaces.
const (
	FoundPath    = "/found"    // a member founds a space
	ActivityPath = "/activity" // a member asks what is new in its spaces
	FoundedPath  = "/founded"  // a further server fetches its keys of the founded spaces
	ReturnPath   = "/return"   // a member or a further server gives the first server its keys of a founded space back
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

// SpaceActivity has exactly one of its first three fields set.
type SpaceActivity struct {
	*Counts
	Refused     string `json:"refused,omitempty"`     // why, in words for the user
	Unavailable bool   `json:"unavailable,omitempty"` // the server cannot say now

	Loss Loss `json:"loss,omitempty"` // which explains one of the last two

	Name string `json:"name,omitempty"` // with the counts, and only from the first server
}

// Loss says what a server lacks of a space. It is empty if the server knows of no loss.
type Loss string

// A ReturnRequest turns the first loss into the second, which ends when a peer with a copy of the space connects.
const (
	LostKeys    Loss = "keys"    // the server does not run the space
	LostContent Loss = "content" // it runs the space, and has nothing but its genesis

	LostForGood = Loss(Deleted) // its founder has deleted it
)

// ReturnRequest is the body of a POST to ReturnPath. Both fields are those of an Admission.
type ReturnRequest struct {
	Genesis []byte `json:"genesis"`
	Escrow  []byte `json:"escrow"` // the first server's secret for the space, which only that server can decrypt
}

// Counts says how much a server has of a space.
type Counts struct {
	Operations int `json:"operations"`
	Changes    int `json:"changes"` // the operations with which other users have changed the graph

	Applicants int `json:"applicants,omitempty"` // for an admin: the holders of invitations who wait to be admitted
}

// FoundedRequest is the body of a POST to FoundedPath.
type FoundedRequest struct {
	Beacon step.Addr `json:"beacon"`
	Proof  []byte    `json:"proof"`          // derived from the seed of its address key in the first space
	Have   []string  `json:"have,omitempty"` // the names of its spaces' folders
	Wait   bool      `json:"wait,omitempty"` // until there is another space

	Running    []string `json:"running,omitempty"`    // those of Have whose keys it can read, and whose deletion it can therefore check
	Unescrowed []string `json:"unescrowed,omitempty"` // those of Have for which it has no escrow, since v0.7 has fetched them
}

// Founded is its response.
type Founded struct {
	Keys []byte `json:"keys,omitempty"` // of some spaces that the beacon lacks, encrypted for it

	Lost []string `json:"lost,omitempty"` // those of Have that the first server wants back

	Deleted map[string][]byte `json:"deleted,omitempty"` // those of Running that were deleted, with the signatures of their FounderRequests
}
