package setup

// NewsPath is the route at which a member asks for the changes that its closed copy of a space lacks.
const NewsPath = "/news"

// MaxNewsHeads limits the heads in a NewsRequest.
const MaxNewsHeads = 256

// NewsRequest is the body of a POST to NewsPath.
type NewsRequest struct {
	Member
	Heads [][]byte `json:"heads"` // the ids of operations that the member has seen, with all their ancestors
}

// News is its response. In a sealed space the server cannot distinguish a message from a read marker, so it passes on the
// operations, and the member's tab decrypts them.
type News struct {
	Behind  bool     `json:"behind,omitempty"`  // the server lacks one of the heads, and so sets no other field
	Changes []Change `json:"changes,omitempty"` // the first of them, parents first
	More    bool     `json:"more,omitempty"`    // there may be further ones
	Heads   [][]byte `json:"heads,omitempty"`   // for the request that goes on after Changes
}

// Change is an operation of another user on the graph, which is plain or under a key that the member was given.
type Change struct {
	Operation []byte `json:"operation"`
	Envelope  []byte `json:"envelope,omitempty"` // the member's, of that key
}
