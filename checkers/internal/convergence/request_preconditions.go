package convergence

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxSubscriptions is how many texts a node shows whenever they change, and how many channels.
const maxSubscriptions = 256

// manyEdits of a property are too many to read it anew for each.
const manyEdits = 256

// vain says why a host must deny a sound request by what it held for certain. It is free to be granted where it is certain that
// nothing that the host held forbids it.
func (s *sense) vain(r *model.Request, w *model.RequestArgs) (why string, free bool) {
	sp := s.SpaceByID[r.Space]
	if r.Kind == "watch_text" || r.Kind == "view_chat" {
		if r.Kind == "view_chat" && !w.Subscribe {
			return "", true
		}
		k := watcher{r.Host, r.Life, r.Kind}
		if s.watching[k]++; s.watching[k] > maxSubscriptions {
			return fmt.Sprintf("the host shows %d such things already", maxSubscriptions), false
		}
		return "", true
	}
	if truth.SchemaIn(s.Truth.Host(r.Host), r.Life) < model.SchemaForRequest(r.Kind) {
		return "its kernel does not know how", false
	}
	if r.IsRemote() { // it does not depend on what the host holds
		return "", r.Kind == "view_quorum" && s.Truth.Spaces[sp.Number].Acks > 0 && truth.Speaks(s.Truth.Host(r.Host), 3, r.Life)
	}
	if r.Kind == "import_space" {
		why := s.astrayFile(sp, w.Bundle)
		return why, why == ""
	}
	free = true
	for _, x := range [...]struct {
		id   []byte
		kind string // empty for any
	}{{w.Element, ""}, {w.From, ""}, {w.To, ""}, {w.Child, ""}, {w.Parent, ""}, {w.Channel, "Channel"}, {w.Thread, "Thread"}, {w.Message, "Message"}} {
		if x.id == nil {
			continue
		}
		why, stands := s.stands(r, decode.ElementID(x.id), x.kind)
		if why != "" {
			return why, false
		}
		free = free && stands
	}
	switch r.Kind {
	case "send_message":
		if w.Thread != nil {
			return s.astray(sp, decode.ElementID(w.Thread), decode.ElementID(w.Channel), free)
		}
	case "edit_message", "delete_message":
		if o := s.made[decode.ElementID(w.Message)].by; o.Honest && o.Signer != r.Identity {
			if s.highest(sp, r.Identity) < model.RoleAdmin {
				return "the message is another person's", false
			}
			return "", free && len(sp.Grants[r.Identity]) == 1 && sp.Grants[r.Identity][0].Op.ID == sp.Genesis
		}
	case "add_reaction", "remove_reaction":
		return s.reacted(r, w, free)
	case "graph_move":
		if !s.relations[w.Type] {
			return "nobody ever made a relation " + w.Type, false
		}
		return "", free && s.leads(r, decode.ElementID(w.From), w.Type)
	case "edit_text":
		return s.beyond(r, w, free)
	case "list_insert", "list_move", "list_set", "list_remove": // an item may have been taken out
		return "", free && r.Kind == "list_insert" && w.Behind == nil
	case "mark_text":
		n, shown := s.read[reading{r.Host, r.Life, model.PropertyRef{Element: decode.ElementID(w.Element), Prop: w.Prop}, r.At}]
		if shown && w.Length > n-w.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", w.Length, w.At, n), false
		}
		return "", free && shown
	case "tree_move", "tree_remove":
		if bytes.Equal(w.Child, w.Parent) || bytes.Equal(w.Child, w.Element) {
			return "nothing goes under itself, nor a root anywhere", false
		}
		if r.Kind == "tree_move" && !bytes.Equal(w.Parent, w.Element) {
			return s.misplaced(r, w, free)
		}
	case "submit_task":
		if w.Workers < w.Quorum {
			return fmt.Sprintf("%d workers cannot have %d voices", w.Workers, w.Quorum), false
		}
	}
	return "", free
}

// stands tells whether a host held a live element for certain, or says why it held none.
func (s *sense) stands(r *model.Request, e decode.ElementID, kind string) (why string, stands bool) {
	sp, x := s.SpaceByID[r.Space], s.made[e]
	switch {
	case x == nil:
		return fmt.Sprintf("nobody ever made %.6x", e), false
	case x.by.Header.Space != nil && decode.ToKey(x.by.Header.Space) != r.Space:
		return fmt.Sprintf("%.6x is of another space", e), false
	case kind != "" && x.kind != kind:
		return fmt.Sprintf("%.6x is a %s, no %s", e, x.kind, kind), false
	case s.unsure[sp]:
		return "", false
	}
	for _, o := range s.ended[e] {
		if !x.relation && s.before(o, r) { // a relation may just have been moved
			return fmt.Sprintf("%.6x was deleted before, by operation %s", e, o), false
		}
	}
	seen, ever := s.seen[sight{r.Host, r.Life, e}]
	return "", len(s.ended[e]) == 0 && (ever && seen <= r.Index || s.before(x.by, r))
}

// leads tells whether a host held for certain a relation of a type from an element, which nobody had deleted yet. Who moves one
// turns its other end alone.
func (s *sense) leads(r *model.Request, from decode.ElementID, kind string) bool {
	return slices.ContainsFunc(s.leading[views.Adjacency{Element: from, Kind: kind}], func(e decode.ElementID) bool {
		return s.before(s.made[e].by, r) && !slices.ContainsFunc(s.ended[e], func(o *model.Operation) bool {
			q := s.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
			return !o.Honest || q == nil || q.At < r.At && q.Kind != r.Kind
		})
	})
}

// before tells whether a host had accepted an operation of its own person in the same life before it was asked for something.
func (s *sense) before(o *model.Operation, r *model.Request) bool {
	q := s.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
	return o.Honest && q != nil && q.Host == r.Host && q.Life == r.Life && q.FirstStatus == step.Accepted && q.RepliedAt < r.At
}

// highest is the highest role that anybody ever gave somebody.
func (s *sense) highest(sp *model.Space, who decode.Key) (most int) {
	for _, g := range sp.Grants[who] {
		most = max(most, g.Roles[who])
	}
	return most
}

// astray judges a message in a thread: in the channel in which the thread was made, unless somebody changed that.
func (s *sense) astray(sp *model.Space, thread, channel decode.ElementID, free bool) (string, bool) {
	for i := range model.MaxMutations {
		in := model.ElementOf(s.made[thread].by, i)
		if x := s.made[in]; x != nil && x.kind == "in_channel" && len(s.ended[in]) == 0 && !s.unsure[sp] {
			if x.to != channel {
				return "the thread is in another channel", false
			}
			return "", free
		}
	}
	return "", false
}

// reacted judges reactions by those that the same person gave.
func (s *sense) reacted(r *model.Request, w *model.RequestArgs, free bool) (string, bool) {
	if !s.Identities[r.Identity] || s.unsure[s.SpaceByID[r.Space]] || s.lied[s.SpaceByID[r.Space]] {
		return "", false
	}
	k := reactionOf{r.Space, r.Identity, string(w.Message), w.Emoji}
	x, ever := s.reactions[k]
	if !ever {
		x = &reacting{host: r.Host, life: r.Life}
	}
	x.roams = x.roams || x.host != r.Host || x.life != r.Life
	if r.Kind == "remove_reaction" {
		if !ever {
			return "its person never reacted so", false
		}
		x.gave, x.took = nil, r
		return "", false // whether there is one to take back is judged by unreacted
	}
	s.reactions[k] = x
	heard := func(q *model.Request) bool {
		return q != nil && q.Host == r.Host && q.Life == r.Life && q.FirstStatus == step.Accepted && q.RepliedAt < r.At
	}
	last := x.gave
	if last == nil || last.FirstStatus != step.Accepted {
		x.gave = r
	}
	if heard(last) {
		return "its person reacted so already", false
	}
	return "", free && (!ever || last == nil && heard(x.took) && !x.roams)
}

// beyond judges places in a text that its person was shown at that instant, or that nobody else edits.
func (s *sense) beyond(r *model.Request, w *model.RequestArgs, free bool) (string, bool) {
	for _, id := range w.Version {
		if s.Ops[decode.ToKey(id)] == nil {
			return "nobody ever made operation " + decode.ShortID(decode.ToKey(id)) + " of its version", false
		}
	}
	text := model.PropertyRef{Element: decode.ElementID(w.Element), Prop: w.Prop}
	edits := s.edits[text]
	if w.Version != nil || !free {
		return "", false
	}
	if n, shown := s.read[reading{r.Host, r.Life, text, r.At}]; shown {
		return w.Fits(n)
	}
	before, sure := s.alone(edits, r)
	words, err := spec.Text(before, text.Element, text.Prop)
	if err != nil || !sure {
		return "", false
	}
	return w.Fits(utf8.RuneCountInString(words))
}

// alone gives those of some writes to one property that a host held when it was asked for something. It is sure where there are
// not too many, and nobody else wrote any.
func (s *sense) alone(writes []*model.Operation, r *model.Request) (before []spec.Op, sure bool) {
	if len(writes) > manyEdits {
		return nil, false
	}
	for _, o := range writes {
		if s.before(o, r) {
			before = append(before, o.ToSpec())
		} else if q := s.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; q == nil || q.Host != r.Host || q.At < r.At {
			return nil, false
		}
	}
	return before, true
}

// misplaced judges where something is put in a tree that nobody else arranges: under what is in it, and not under itself.
func (s *sense) misplaced(r *model.Request, w *model.RequestArgs, free bool) (string, bool) {
	tree, child := model.PropertyRef{Element: decode.ElementID(w.Element), Prop: w.Prop}, decode.ElementID(w.Child)
	before, sure := s.alone(s.branches[tree], r)
	if !sure || !free {
		return "", false
	}
	parents, err := spec.Tree(before, tree.Element, tree.Prop)
	if err != nil {
		return "", false
	}
	for e := decode.ElementID(w.Parent); e != tree.Element; e = parents[e] {
		if _, in := parents[e]; !in {
			return fmt.Sprintf("%.6x is not in the tree", e), false
		}
		if e == child {
			return fmt.Sprintf("%.6x would be under itself", e), false
		}
	}
	return "", true
}
