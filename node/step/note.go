package step

// NoteKind is the kind of a Note. Nodes and checkers share these kinds and their field layouts, but no logic.
type NoteKind uint16

const (
	// NoteAuthored: this node signed operation Op for a request. N: the request. Data: the operation's bytes.
	NoteAuthored NoteKind = iota + 1
	// NoteSaved: the local operation Op is strictly committed, and may now be sent to peers.
	NoteSaved
	// NoteApplied: operation Op was admitted and applied for the first time since boot.
	NoteApplied
	// NoteRefused: operation Op was refused. Text: a Refuse… reason. Peer: the sender.
	NoteRefused
	// NoteDropped: undecodable or unwanted bytes from Peer were dropped. Text: the reason. N: the number of bytes.
	NoteDropped
	// NoteBlamed: the node has two operations with the same chain and seq. Data: the device key, 32 bytes. Op: one of
	// the two.
	NoteBlamed
	// NoteReceipt: this host has strictly committed operation Op and sent Peer a receipt.
	NoteReceipt
	// NoteDurable: the local operation Op has enough receipts. Data: their senders' addresses, 4 bytes each,
	// big-endian.
	NoteDurable
	// NoteBuffered: operation Op is buffered until a missing parent arrives. N: the number of buffered operations.
	NoteBuffered
	// NoteForgotten: the buffered operation Op was evicted because the causal buffer is full. Peer: whose share held
	// it.
	NoteForgotten
	// NoteRecovered: the journal was read from disk at boot. N: the number of operations. Text: the damage, if any.
	NoteRecovered
	// NoteSynced: a catch-up with Peer delivered N operations.
	NoteSynced
	// NoteTaken: this node runs task Op, having been selected by lottery and with its user's consent.
	NoteTaken
	// NoteResult: this node signed a result for the task Op.
	NoteResult
	// NoteSettled: the requester accepted a result for the task Op. Data: the output, unless the space is sealed.
	NoteSettled
	// NoteConsent: the user allows (N = 1) or forbids (N = 0) other nodes' tasks on this host.
	NoteConsent
	// NoteVersion: the connection to Peer uses protocol version N.
	NoteVersion
	// NoteUnknown: this node release does not know the kind or schema of operation Op, so it stores and forwards the
	// operation without applying it to the graph. Text: the kind.
	NoteUnknown
	// NoteLie reports a Byzantine action, and is honoured only from a Byzantine host. Text: the kind of action. N: the
	// index in Effects.List of the Send that carries it, or -1 if no packet does. The simulator counts the action when
	// that packet is delivered.
	NoteLie
	// NoteEvicted: the disk is full, and the record of operation Op was evicted to make room for a local write.
	NoteEvicted
	// NoteCache: an event concerning an on-disk cache. Text: a Cache… constant.
	NoteCache
	// NoteNeighbour: Peer became a neighbour in space Op over connection N or, if N is negated, stopped being one.
	// Protocol 3 and later.
	NoteNeighbour
	// NoteTask: an event of a private task. Text: a Task… constant.
	NoteTask
	// NoteAgent: an event of a run of an agent. Text: an Agent… constant.
	NoteAgent
	// NoteIncompatible: the connection to Peer was closed, because the two ends share no protocol. Text: which end is too
	// old, in words. Data: the peer's lowest and highest protocol, then this node's, one byte each.
	NoteIncompatible
	// NoteDisk: an event concerning the disk's format. Text: a Disk… constant.
	NoteDisk
	// NoteWithheld: the storage budget has no room for operation Op. N: a Withheld… constant.
	NoteWithheld
	// NoteUpdate: an event of the launcher. Text: an Update… constant.
	NoteUpdate
	// NoteIgnored: request N has a key that the node ignores. Text: the key's first 40 characters.
	NoteIgnored
	// NoteLimit: a limit that the configuration has lowered made the node drop, evict or delay something, for the first time
	// since boot. Text: the limit's declared name. N: its value.
	NoteLimit
	// NotePayloads: the node has admitted a copy of operation Op that lacks payloads, or has changed its copy. Data: the indexes
	// of those that it lacks now, ascending, a byte each.
	NotePayloads
	// NoteLeaf: the node has left the mesh of all its spaces, or has rejoined it. N: 1 if it is a leaf now, and otherwise 0.
	NoteLeaf

	noteKinds
)

// NoteKinds is the greatest NoteKind plus one.
const NoteKinds = int(noteKinds)

var noteNames = [...]string{"none", "authored", "saved", "applied", "refused", "dropped", "blamed", "receipt", "durable", "buffered",
	"forgotten", "recovered", "synced", "taken", "result", "settled", "consent", "version", "unknown", "lie", "evicted", "cache", "neighbour", "task", "agent",
	"incompatible", "disk", "withheld", "update", "ignored", "limit", "payloads", "leaf"}

func (k NoteKind) String() string {
	if int(k) < len(noteNames) {
		return noteNames[k]
	}
	return "invalid"
}

// Reasons of NoteRefused.
const (
	RefuseMalformed = "malformed" // not canonical, a missing field, a body hash mismatch, or over a size limit
	RefuseSignature = "signature" // the signature or the identity's certificate does not verify
	RefuseChain     = "chain"     // seq, prev and the chain's first operation are inconsistent
	RefuseClock     = "clock"     // the clock is not 1 + the parents' greatest clock
	RefuseSpace     = "space"     // another space's operation, or a genesis that does not hash to the space
	RefuseRights    = "rights"    // the author was not authorized in the operation's causal past
	RefuseCause     = "cause"     // a parent was refused
	RefuseBody      = "body"      // the body is invalid for its kind
)

// Values of N in NoteWithheld.
const (
	WithheldWrite   = 0 // the operation stays in memory only
	WithheldReceipt = 1 // it gets no receipt, although one was requested
	WithheldPin     = 2 // it is not pinned, although the user's own work cannot be shown without it
)

// Texts of NoteCache.
const (
	CacheVerified = "verified" // signatures verified in an earlier boot are not verified again
	CacheState    = "state"    // a space's long texts and full-text index are loaded, not rebuilt
	CacheModel    = "model"    // a model is loaded, not downloaded again
	CacheDamaged  = "damaged"  // a cache does not match its checksum
	CacheStale    = "stale"    // a cache covers operations that are missing, or is from another node release
	CacheShed     = "shed"     // all caches were deleted because the disk is full
)

// Texts of NoteDisk.
const (
	DiskMigrating    = "migrating"     // the migration begins or resumes. N: the records that it has to copy or remove
	DiskMigrated     = "migrated"      // it has finished
	DiskWindowClosed = "window closed" // the rollback window has passed, so the records of the previous format will go
	DiskUnreadable   = "unreadable"    // a later release wrote the disk, so the node does not open it. Data: the reason
)
