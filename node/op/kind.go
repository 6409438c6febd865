package op

// Kinds of schema 1.
const (
	SpaceCreate    = "space.create"
	RightsGrant    = "rights.grant"
	RightsRevoke   = "rights.revoke"
	RightsDelegate = "rights.delegate" // others may act in its author's stead
	RightsRecall   = "rights.recall"   // no longer
	RightsTime     = "rights.time"     // a timekeeper attests what its clock shows
	RightsEpoch    = "rights.epoch"    // an owner begins an epoch
	GraphEdit      = "graph.edit"
	TextEditing    = "text.edit"
	CreateChannel  = "create_channel"
	CreateThread   = "create_thread"
	SendMessage    = "send_message"
	EditMessage    = "edit_message"
	DeleteMessage  = "delete_message"
	ComputeOffer   = "compute.offer"
	ComputeTask    = "compute.task"
	ComputeExtend  = "compute.extend"
	ComputeResult  = "compute.result"
	ComputeAccept  = "compute.accept"
	AddReaction    = "add_reaction"    // schema 2
	RemoveReaction = "remove_reaction" // schema 2
	StructureEdit  = "structure.edit"  // schema 2: a graph.edit that may hold the codes of schema 2 too
	Place          = "replica.place"   // schema 2, for it changes no graph: which beacons keep the space
	KeysShare      = "keys.share"      // schema 2: the key of an epoch, for some members of a sealed space
	Sealed         = "sealed"          // schema 2: another kind, encrypted under such a key
)

// SchemaOf is the schema that a kind belongs to.
func SchemaOf(kind string) (schema uint64, known bool) {
	switch kind {
	case SpaceCreate, RightsGrant, RightsRevoke, GraphEdit, TextEditing, CreateChannel, CreateThread, SendMessage, EditMessage,
		DeleteMessage, ComputeOffer, ComputeTask, ComputeExtend, ComputeResult, ComputeAccept, RightsDelegate, RightsRecall, RightsTime, RightsEpoch:
		return 1, true
	case AddReaction, RemoveReaction, StructureEdit:
		return 2, true
	case Place, KeysShare, Sealed:
		return 2, true
	}
	return 0, false
}

// Knows tells whether a kernel that speaks schemas up to this one projects the operation. What it does not know it keeps
// and forwards.
func (o *Operation) Knows(schema uint64) bool {
	s, known := SchemaOf(o.Kind)
	return known && o.Known && s == o.Schema && s <= schema
}
