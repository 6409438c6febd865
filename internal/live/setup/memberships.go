package setup

// MembershipsPath is the route at which a user finds the spaces that are newer than its recovery file. The body is a Member.
const MembershipsPath = "/memberships"

// Memberships is its response.
type Memberships struct {
	Spaces [][]byte `json:"spaces"` // the ids of the founded spaces on the server in which the identity has a role
}
