package apps

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// MaxMentions is the most users that a message mentions.
const MaxMentions = 32

// MentionEdit is an edit that gives a message a new list of mentions, in the arguments of its operation.
type MentionEdit struct {
	Op    *model.Operation
	Users []decode.Key // distinct
}

// mentionEditsKey is the key of all messages' edits among a graph's cached views.
type mentionEditsKey struct{}

// MentionEdits returns the effective edits of a message's mentions, the last writer last, whatever the graph's schema.
func MentionEdits(g *views.Graph, message ID) []MentionEdit {
	all, cached := g.Rendered[mentionEditsKey{}].(map[ID][]MentionEdit)
	if cached {
		return all[message]
	}
	all = map[ID][]MentionEdit{}
	g.Rendered[mentionEditsKey{}] = all
	if !slices.ContainsFunc(g.Set.Ops, setsMentions) {
		return nil
	}
	edits := slices.SortedFunc(slices.Values(Where(Effective(g), setsMentions)), g.State.Times.CompareWriters)
	for _, o := range edits {
		for _, c := range o.Changes() {
			if c.Code == model.SetRegister && c.Name == "text" {
				all[c.Element] = append(all[c.Element], MentionEdit{o, DistinctUsers(mentionsOf(o))})
			}
		}
	}
	return all[message]
}

// EditedMentions returns the users that a message mentions in a graph's schema. ok is false if they are those with which
// it was sent.
func EditedMentions(g *views.Graph, message ID) (users []decode.Key, ok bool) {
	if g.State.Schema() < PromiseSchema {
		return nil, false
	}
	for _, edit := range MentionEdits(g, message) {
		users, ok = edit.Users, true
	}
	return users, ok
}

// DistinctUsers returns the users of a list of identity keys, each at its first place.
func DistinctUsers(keys [][]byte) (users []decode.Key) {
	for _, key := range keys {
		if !slices.Contains(users, decode.ToKey(key)) {
			users = append(users, decode.ToKey(key))
		}
	}
	return users
}

func mentionsOf(o *model.Operation) [][]byte {
	type args struct {
		Mentions [][]byte `cbor:"0,keyasint"`
	}
	return As[args](o.Args).Mentions
}

func setsMentions(o *model.Operation) bool {
	if o.Kind != "edit_message" || o.Args == nil {
		return false
	}
	keys := mentionsOf(o)
	malformed := func(key []byte) bool { return len(key) != len(decode.Key{}) }
	return keys != nil && len(keys) <= MaxMentions && !slices.ContainsFunc(keys, malformed)
}
