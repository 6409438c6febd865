package checkers

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxSubscriptions is how many texts a node shows whenever they change, and how many channels.
const maxSubscriptions = 256

// manyEdits of a property are too many to read it anew for each.
const manyEdits = 256

// vain says why a host must deny a sound request by what it held for certain. It is free to be granted where it is certain that
// nothing that the host held forbids it.
func (s *sense) vain(r *request, w *wish) (why string, free bool) {
	sp := s.byID[r.space]
	if r.do == "watch_text" || r.do == "view_chat" {
		if r.do == "view_chat" && !w.Subscribe {
			return "", true
		}
		k := watcher{r.host, r.life, r.do}
		if s.watching[k]++; s.watching[k] > maxSubscriptions {
			return fmt.Sprintf("the host shows %d such things already", maxSubscriptions), false
		}
		return "", true
	}
	if s.truth.host(r.host).schemaIn(r.life) < schemaFor(r.do) {
		return "its kernel does not know how", false
	}
	if r.remote() { // it does not depend on what the host holds
		return "", r.do == "view_quorum" && s.truth.Spaces[sp.number].Acks > 0 && s.truth.host(r.host).speaks(3, r.life)
	}
	if r.do == "import_space" {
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
		why, stands := s.stands(r, element(x.id), x.kind)
		if why != "" {
			return why, false
		}
		free = free && stands
	}
	switch r.do {
	case "send_message":
		if w.Thread != nil {
			return s.astray(sp, element(w.Thread), element(w.Channel), free)
		}
	case "edit_message", "delete_message":
		if o := s.made[element(w.Message)].by; o.honest && o.signer != r.who {
			if s.highest(sp, r.who) < admin {
				return "the message is another person's", false
			}
			return "", free && len(sp.grants[r.who]) == 1 && sp.grants[r.who][0].op.id == sp.genesis
		}
	case "add_reaction", "remove_reaction":
		return s.reacted(r, w, free)
	case "graph_move":
		if !s.relations[w.Type] {
			return "nobody ever made a relation " + w.Type, false
		}
		return "", free && s.leads(r, element(w.From), w.Type)
	case "edit_text":
		return s.beyond(r, w, free)
	case "list_insert", "list_move", "list_set", "list_remove": // an item may have been taken out
		return "", free && r.do == "list_insert" && w.Behind == nil
	case "mark_text":
		n, shown := s.read[reading{r.host, r.life, property{element(w.Element), w.Prop}, r.at}]
		if shown && w.Length > n-w.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", w.Length, w.At, n), false
		}
		return "", free && shown
	case "tree_move", "tree_remove":
		if bytes.Equal(w.Child, w.Parent) || bytes.Equal(w.Child, w.Element) {
			return "nothing goes under itself, nor a root anywhere", false
		}
		if r.do == "tree_move" && !bytes.Equal(w.Parent, w.Element) {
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
func (s *sense) stands(r *request, e element, kind string) (why string, stands bool) {
	sp, x := s.byID[r.space], s.made[e]
	switch {
	case x == nil:
		return fmt.Sprintf("nobody ever made %.6x", e), false
	case x.by.head.Space != nil && array(x.by.head.Space) != r.space:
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
	seen, ever := s.seen[sight{r.host, r.life, e}]
	return "", len(s.ended[e]) == 0 && (ever && seen <= r.nth || s.before(x.by, r))
}

// leads tells whether a host held for certain a relation of a type from an element, which nobody had deleted yet. Who moves one
// turns its other end alone.
func (s *sense) leads(r *request, from element, kind string) bool {
	return slices.ContainsFunc(s.leading[side{from, kind}], func(e element) bool {
		return s.before(s.made[e].by, r) && !slices.ContainsFunc(s.ended[e], func(o *operation) bool {
			q := s.book.asked[asking{o.host, o.request}]
			return !o.honest || q == nil || q.at < r.at && q.do != r.do
		})
	})
}

// before tells whether a host had accepted an operation of its own person in the same life before it was asked for something.
func (s *sense) before(o *operation, r *request) bool {
	q := s.book.asked[asking{o.host, o.request}]
	return o.honest && q != nil && q.host == r.host && q.life == r.life && q.first == step.Accepted && q.replied < r.at
}

// highest is the highest role that anybody ever gave somebody.
func (s *sense) highest(sp *space, who key) (most int) {
	for _, g := range sp.grants[who] {
		most = max(most, g.roles[who])
	}
	return most
}

// astray judges a message in a thread: in the channel in which the thread was made, unless somebody changed that.
func (s *sense) astray(sp *space, thread, channel element, free bool) (string, bool) {
	for i := range maxMutations {
		in := elementOf(s.made[thread].by, i)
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
func (s *sense) reacted(r *request, w *wish, free bool) (string, bool) {
	if !s.people[r.who] || s.unsure[s.byID[r.space]] || s.lied[s.byID[r.space]] {
		return "", false
	}
	k := reactionOf{r.space, r.who, string(w.Message), w.Emoji}
	x, ever := s.reactions[k]
	if !ever {
		x = &reacting{host: r.host, life: r.life}
	}
	x.roams = x.roams || x.host != r.host || x.life != r.life
	if r.do == "remove_reaction" {
		if !ever {
			return "its person never reacted so", false
		}
		x.gave, x.took = nil, r
		return "", false // whether there is one to take back is judged by unreacted
	}
	s.reactions[k] = x
	heard := func(q *request) bool {
		return q != nil && q.host == r.host && q.life == r.life && q.first == step.Accepted && q.replied < r.at
	}
	last := x.gave
	if last == nil || last.first != step.Accepted {
		x.gave = r
	}
	if heard(last) {
		return "its person reacted so already", false
	}
	return "", free && (!ever || last == nil && heard(x.took) && !x.roams)
}

// beyond judges places in a text that its person was shown at that instant, or that nobody else edits.
func (s *sense) beyond(r *request, w *wish, free bool) (string, bool) {
	for _, id := range w.Version {
		if s.ops[array(id)] == nil {
			return "nobody ever made operation " + short(array(id)) + " of its version", false
		}
	}
	text := property{element(w.Element), w.Prop}
	edits := s.edits[text]
	if w.Version != nil || !free {
		return "", false
	}
	if n, shown := s.read[reading{r.host, r.life, text, r.at}]; shown {
		return w.fits(n)
	}
	before, sure := s.alone(edits, r)
	words, err := spec.Text(before, text.element, text.prop)
	if err != nil || !sure {
		return "", false
	}
	return w.fits(utf8.RuneCountInString(words))
}

// alone gives those of some writes to one property that a host held when it was asked for something. It is sure where there are
// not too many, and nobody else wrote any.
func (s *sense) alone(writes []*operation, r *request) (before []spec.Op, sure bool) {
	if len(writes) > manyEdits {
		return nil, false
	}
	for _, o := range writes {
		if s.before(o, r) {
			before = append(before, o.toSpec())
		} else if q := s.book.asked[asking{o.host, o.request}]; q == nil || q.host != r.host || q.at < r.at {
			return nil, false
		}
	}
	return before, true
}

// misplaced judges where something is put in a tree that nobody else arranges: under what is in it, and not under itself.
func (s *sense) misplaced(r *request, w *wish, free bool) (string, bool) {
	tree, child := property{element(w.Element), w.Prop}, element(w.Child)
	before, sure := s.alone(s.branches[tree], r)
	if !sure || !free {
		return "", false
	}
	parents, err := spec.Tree(before, tree.element, tree.prop)
	if err != nil {
		return "", false
	}
	for e := element(w.Parent); e != tree.element; e = parents[e] {
		if _, in := parents[e]; !in {
			return fmt.Sprintf("%.6x is not in the tree", e), false
		}
		if e == child {
			return fmt.Sprintf("%.6x would be under itself", e), false
		}
	}
	return "", true
}

// fits tells whether patches lie within a text of n characters, and are short enough for one operation.
func (w *wish) fits(n int) (string, bool) {
	for _, p := range w.Patches {
		if p.At > n || p.Out > n-p.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", p.Out, p.At, n), false
		}
		n += utf8.RuneCountInString(p.In) - p.Out
	}
	return "", !slices.ContainsFunc(w.Patches, func(p patch) bool { return len(p.In) > maxOperation/2 })
}
