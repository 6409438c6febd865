package step

// InspectLayout is the layout version of Process.Inspect results, and their first byte.
const InspectLayout = 1

// Queries of Process.Inspect. A result begins with the byte InspectLayout and must not be modified. Integers are
// big-endian. The result is nil for an unknown query, or for a space that the node does not replicate. A query with an
// argument is written as the name, one space, and the argument in lower-case hexadecimal.
const (
	// InspectSpaces: the ids of the replicated spaces, 32 bytes each, ascending.
	InspectSpaces = "spaces"
	// InspectOps SPACE: the ids of the admitted operations, 32 bytes each, ascending.
	InspectOps = "ops"
	// InspectOp ID: the bytes of one admitted operation, after the version byte.
	InspectOp = "op"
	// InspectLacks SPACE: for each admitted operation whose copy lacks payloads, its id, their number in one byte, and their
	// indexes, ascending, a byte each.
	InspectLacks = "lacks"
	// InspectVoid SPACE: the ids of the admitted operations that are invalidated by rights or by an equivocation, given
	// all admitted operations; 32 bytes each, ascending.
	InspectVoid = "void"
	// InspectState SPACE: the canonical state in core-deterministic CBOR. It is an array with one entry per visible
	// element, ascending by element id: [id, type, from, to, deleted, props, meta], as node/graph and the specs define
	// them.
	InspectState = "state"
	// InspectIndex SPACE: the indexes of live elements in core-deterministic CBOR: [types, out, in]. types is [[type,
	// [element, …]], …], sorted by type. out and in are [[element, type, [relation, …]], …], sorted by element and then
	// type, and list outgoing and incoming relations. Each list is in creation order: (clock, id).
	InspectIndex = "index"
	// InspectQuery SPACE QUERY (their bytes concatenated): the result of a graph.Query in CBOR. It is an array of
	// elements in the query's order, a number if the query asks for one, or an error text.
	InspectQuery = "query"
	// InspectView SPACE REQUEST (their bytes concatenated): the Status, in one byte, and the body of the reply that a
	// client's request for a view of the graph would get. The request must not subscribe.
	InspectView = "view"
	// InspectViewAs SPACE USER REQUEST (their bytes concatenated): InspectView, as the user with that identity key would
	// get it after signing in. It decrypts nothing for that user.
	InspectViewAs = "view-as"
	// InspectRights SPACE: the roles that follow from the effective operations, in core-deterministic CBOR: a map from
	// identity key (32 bytes) to role (1 guest, 2 member, 3 admin, 4 owner).
	InspectRights = "rights"
	// InspectHeads SPACE: the ids of the admitted operations that are not a parent of an admitted one, ascending.
	InspectHeads = "heads"
	// InspectPassive SPACE: the addresses of the passive view, 4 bytes each.
	InspectPassive = "passive"
	// InspectShelf: the heads of all complete cached copies of remote spaces, 32 bytes each.
	InspectShelf = "shelf"
	// InspectParts: the same for cached copies of priority subgraphs, except those that a beacon keeps.
	InspectParts = "parts"
	// InspectQueues: text with one line per queue: name, length, and bound or "-". A name is layer.queue, followed by
	// the first digits of the space as .SPACE if each space has its own line. Otherwise, where there is a queue per
	// peer, connection or space, the line describes the fullest.
	InspectQueues = "queues"
	// InspectLimits: the tunable limits of this node release, as a CBOR map from name to value. A node answers it even before
	// it has booted.
	InspectLimits = "limits"
	// InspectVersion: the highest protocol version and the highest schema version of this node release, one byte each.
	InspectVersion = "version"
	// InspectFrame BYTES: how this node release reads a frame, as a CBOR map. Class is the name of its class. Fields is a
	// map from the names of its fields to their values or, if it cannot be decoded, Error says why.
	InspectFrame = "frame"
	// InspectBlamed: the device keys for which the node has an equivocation proof, 32 bytes each, ascending.
	InspectBlamed = "blamed"
	// InspectUser: the identity key of the signed-in user, 32 bytes, which are zero if nobody is signed in.
	InspectUser = "user"
	// InspectWaits QUERY (a WaitQuery in CBOR): what holds back that work as of the last step, as a CBOR array of Wait. It is
	// empty if the node holds nothing back, or does not know of the work. Releases up to v0.7 do not answer.
	InspectWaits = "waits"
	// InspectNextCall: the name of the earliest call that a module has scheduled, in ASCII. These calls share one timer.
	InspectNextCall = "next-call"
)

// Gauge receives one line of the InspectQueues result. A bound of 0 means unbounded.
type Gauge func(name string, length, bound int)
