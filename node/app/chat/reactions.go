package chat

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/fold"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// reaction is one value in a message's set of reactions: an emoji and the identity that added it.
type reaction struct {
	_     struct{} `cbor:",toarray"`
	Emoji string
	Who   []byte
}

// sameEmoji reports whether two spellings count as one reaction in a graph.
func sameEmoji(g *graph.Graph, a, b string) bool {
	return a == b || g.Folds() && fold.Emoji(a) == fold.Emoji(b)
}

// Tally is one emoji among the reactions to a message.
type Tally struct {
	Emoji string // the longest of its spellings, since that has the selector of emoji presentation
	Users map[string]bool
}

// AddToTallies counts a user's reaction, and keeps the list in the byte order of the emoji.
func AddToTallies(g *graph.Graph, all []Tally, emoji string, user []byte) []Tally {
	i := slices.IndexFunc(all, func(t Tally) bool { return sameEmoji(g, t.Emoji, emoji) })
	if i < 0 {
		i = len(all)
		all = append(all, Tally{Users: map[string]bool{}})
	}
	t := &all[i]
	t.Users[string(user)] = true
	if cmp.Or(cmp.Compare(len(emoji), len(t.Emoji)), cmp.Compare(emoji, t.Emoji)) > 0 {
		t.Emoji = emoji
	}
	slices.SortFunc(all, func(a, b Tally) int { return cmp.Compare(a.Emoji, b.Emoji) })
	return all
}

// react adds or removes the user's own reaction. A removal takes all its spellings.
func (c *Chat) react(s *Scene, d *op.Draft, r *request) error {
	e, err := s.live(Message, r.Message)
	if err != nil {
		return err
	}
	mutation := func(code op.Code, emoji string) op.Mutation {
		return op.Mutation{Code: code, Element: e, Prop: propReactions, Value: codec.Encode(&reaction{Emoji: emoji, Who: s.Me[:]})}
	}
	// Pending removals count. Pending additions do not, because their commit may still fail.
	removals := slices.DeleteFunc(slices.Clone(s.Pending), func(o *op.Operation) bool { return o.Kind != op.RemoveReaction })
	for _, emoji := range s.ownSpellings(e, *r.Emoji) {
		m := mutation(op.SetRemove, emoji)
		if d.Kind == op.AddReaction {
			if len(s.Graph.Observed(m, removals)) > 0 {
				return step.DenyNoChange.Errorf("cannot add reaction: you have already added it to this message")
			}
		} else if m.Dots = s.Graph.Observed(m, s.Pending); len(m.Dots) > 0 {
			d.Add(m)
		}
	}
	if d.Kind == op.AddReaction {
		d.Add(mutation(op.SetAdd, *r.Emoji))
	}
	if len(d.Mutations) == 0 {
		return step.DenyNoChange.Errorf("cannot remove reaction: you have not added it to this message")
	}
	return nil
}

// ownSpellings returns an emoji, and its other spellings with which the user has reacted to a message.
func (s *Scene) ownSpellings(message op.Element, emoji string) []string {
	spellings := []string{emoji}
	for _, value := range s.Graph.Set(message, propReactions) {
		var r reaction
		if cbor.Unmarshal(value, &r) != nil || !bytes.Equal(r.Who, s.Me[:]) {
			continue
		}
		if sameEmoji(s.Graph, r.Emoji, emoji) && !slices.Contains(spellings, r.Emoji) {
			spellings = append(spellings, r.Emoji)
		}
	}
	return spellings
}
