// Package mention reads and writes the mentions that an edit gives a message (APP-CHAT).
//
// The rules of released nodes let only send_message create a Mention, and replicas must agree on the rules. So an edit
// carries its list in the operation's arguments, which older nodes ignore while they apply the new text. The list of the last
// such edit, by (clock, id), replaces the mentions that the message was sent with.
package mention

import (
	"iter"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Schema is the first schema in which an edit can change mentions.
const Schema = 5

// Max is the most users that a message mentions.
const Max = 32

// args are the arguments of an edit_message.
type args struct {
	Mentions [][]byte `cbor:"0,keyasint"`
}

// Args returns the arguments of an edit that sets a message's mentions to a list, which is not nil.
func Args(users [][]byte) cbor.RawMessage { return codec.Encode(args{users}) }

// Of returns the distinct users that an edit mentions. ok is false if it leaves the mentions as they are, or is malformed.
func Of(o *op.Operation) (users []op.Key, ok bool) {
	var a args
	if o.Kind != op.EditMessage || o.Args == nil || cbor.Unmarshal(o.Args, &a) != nil || a.Mentions == nil || len(a.Mentions) > Max {
		return nil, false
	}
	for _, who := range a.Mentions {
		if len(who) != len(op.Key{}) {
			return nil, false
		}
		if !slices.Contains(users, op.Key(who)) {
			users = append(users, op.Key(who))
		}
	}
	return users, true
}

// Edit is an effective operation that has set a message's mentions.
type Edit struct {
	Op    op.ID
	Users []op.Key
}

// Edits returns those of a message, the last first.
func Edits(g *graph.Graph, message op.Element) iter.Seq[Edit] {
	return func(yield func(Edit) bool) {
		if g.Schema() < Schema {
			return
		}
		for o := range g.Writers(message, "text") {
			users, ok := Of(o)
			if ok && !yield(Edit{o.ID, users}) {
				return
			}
		}
	}
}

// Edited returns the users that a message mentions now. ok is false if no edit has changed them.
func Edited(g *graph.Graph, message op.Element) (users []op.Key, ok bool) {
	for last := range Edits(g, message) {
		return last.Users, true
	}
	return nil, false
}
