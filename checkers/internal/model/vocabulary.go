package model

import (
	"github.com/fxamacker/cbor/v2"
)

// Vocabulary is what the model needs of the applications' tables, which are in package apps.
type Vocabulary struct {
	Kinds    map[string]Kind
	Requests map[string]RequestTraits
	Lenses   []Lens // those of one property in ascending order of schemas

	vertexRules     map[string]VertexRules // see AddRules
	relationSchemas map[string]uint8       // the types of relation that vertexRules name, with the earliest schema of each
}

// Kind describes a kind of operation. The zero Kind is an unknown one.
type Kind struct {
	Schema   uint8 // the schema that introduced it
	Sealable bool  // it is encrypted in a sealed space

	SealsArgs bool // it changes no graph, but is about a task, and so is encrypted there from SealedComputeSchema on
}

// RequestTraits are the parts of a request's description that all checkers share.
type RequestTraits struct {
	MayPatch bool // it takes the field "patches"
	ReadOnly bool // the host signs no operation for it
	Remote   bool // other hosts take part in answering it

	Spaceless    bool // it names no space
	RunsTask     bool // it submits a private task
	MayEndDenied bool // it follows a task, so a denial may come after other replies

	// Subscribes, if not nil, reports whether a request with this body subscribes to a view, of which each reply
	// replaces the one before.
	Subscribes func(mode cbor.DecMode, body []byte) bool
}

// SchemaOf returns the schema that a kind of operation belongs to, or 0 for an unknown kind.
func (v *Vocabulary) SchemaOf(kind string) uint8 { return v.Kinds[kind].Schema }

// Projects reports whether a node that knows the schemas up to this one applies an operation to its state. No node
// applies one whose header names another schema than its kind has.
func (v *Vocabulary) Projects(o *Operation, schema uint8) bool {
	s := v.SchemaOf(o.Kind)
	return s != 0 && s <= schema && uint64(s) == o.Header.Schema && (schema >= PrivateSchema || !o.Private())
}
