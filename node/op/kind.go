package op

import "github.com/lifegraph-os/lgos-sim/node/internal/kinds"

// Names of operation kinds. The table in node/internal/kinds gives each its schema and says whether it is sealable. An
// application needs rows there, but may name its kinds in its own package.
const (
	SpaceCreate    = "space.create"
	RightsGrant    = "rights.grant"
	RightsRevoke   = "rights.revoke"
	RightsDelegate = "rights.delegate" // lets others act on the author's behalf
	RightsRecall   = "rights.recall"   // ends a delegation
	RightsTime     = "rights.time"     // a timekeeper attests its clock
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
	AddReaction    = "add_reaction"
	RemoveReaction = "remove_reaction"
	StructureEdit  = "structure.edit" // a graph.edit that may also use the mutation codes of schema 2
	Place          = "replica.place"  // names the beacons that store the space; it changes no graph
	KeysShare      = "keys.share"     // the key of an epoch, for some members of a sealed space
	Sealed         = "sealed"         // an operation of another kind, encrypted under such a key
	KeysPrivate    = "keys.private"   // like KeysShare, for the members of a scope, in any space
	Private        = "private"        // like Sealed, under such a key
)

// RightsCheckpoint is the kind of a certificate: see Certified. It is no rights operation in the sense of IsRights, but
// its name makes older releases refuse it, as every release does in a space without voters.
const RightsCheckpoint = "rights.checkpoint"

// Kinds of private tasks, which belong to schema 3.
const (
	ComputeTerms    = "compute.terms"    // where a worker can be reached, and its user's limits
	ComputeEvidence = "compute.evidence" // a worker's signed result, and a referee's that contradicts it
)

// SchemaOf returns the schema that a kind belongs to, or 0 and false for an unknown kind.
func SchemaOf(kind string) (schema uint64, known bool) {
	k, known := kinds.Lookup(kind)
	return k.Schema, known
}

// Sealable reports whether a kind affects only the graph, and so is encrypted in a sealed space. What every replica of a
// space must read, above all the rights, is never sealed.
func Sealable(kind string) bool {
	k, _ := kinds.Lookup(kind)
	return k.Sealable
}

// SealedComputeSchema is the schema from which on nodes run tasks in sealed spaces.
const SealedComputeSchema = 5

// SealsArgs reports whether a kind is about a task, and is encrypted in a sealed space although it changes no graph.
func SealsArgs(kind string) bool {
	k, _ := kinds.Lookup(kind)
	return k.SealsArgs
}

// Knows reports whether a kernel that supports schemas up to the given one applies the operation. A kernel stores and
// forwards the operations that it does not know.
func (o *Operation) Knows(schema uint64) bool {
	s, known := SchemaOf(o.Kind)
	return known && o.Known && s == o.Schema && s <= schema
}
