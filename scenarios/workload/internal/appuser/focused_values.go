package appuser

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// This file has the moves on the value types of the graph. All values are properties of the first few notes.

const (
	treeNodes    = 5 // with the root
	relatedNotes = 4
)

// The properties are those that the workloads graph and queries, and the policies of passes, know too.
const (
	registerProp = "title"
	counterProp  = "votes"
	setProp      = "tags"
	textProp     = "body"
)

// propOf returns the property that a view shows.
func propOf(view string) string {
	if view == "view_set" {
		return setProp
	}
	return strings.TrimPrefix(view, "view_")
}

// holders returns how many notes hold a value in this run.
func (f *Focused) holders() int { return []int{1, 1, 1, 2}[f.choice("notes", 4)] }

// createNotes returns a move that creates notes.
func createNotes(n int) func(*Session) {
	return func(s *Session) {
		for range n {
			s.Write("graph_create", Fields{"type": noteType}, nil)
		}
	}
}

// findNotes calls then with the notes that the host has, in an order that all hosts share.
func findNotes(s *Session, then func(notes [][]byte)) {
	s.Read("find", Fields{"type": noteType}, func(v View) {
		notes := byteStrings(v, "elements")
		slices.SortFunc(notes, slices.Compare)
		then(notes)
	})
}

func byteStrings(v View, key string) (all [][]byte) {
	for _, item := range get[[]any](v, key) {
		b, _ := item.([]byte)
		all = append(all, b)
	}
	return all
}

// withNotes calls then with the first n notes, or with fewer if a fault has kept some from the host. A user who has none creates one.
func (f *Focused) withNotes(s *Session, n int, then func(notes [][]byte)) {
	const staleOneIn = 3 // one may have been deleted, or another have come before them
	if len(f.notes) >= n && s.Rand().IntN(staleOneIn) > 0 {
		then(f.notes[:n])
		return
	}
	findNotes(s, func(notes [][]byte) {
		f.notes = notes
		switch {
		case len(notes) > 0:
			then(notes[:min(n, len(notes))])
		case s.Now() < s.Calm():
			createNotes(1)(s)
		}
	})
}

// valueActivity returns the activity of a value type, given its write on one note and the request that shows it.
func valueActivity(write func(f *Focused, s *Session, note []byte), view string) func(*Focused) activity {
	return func(f *Focused) activity {
		move := func(s *Session) {
			f.withNotes(s, f.holders(), func(notes [][]byte) {
				note, _ := Pick(s, notes)
				write(f, s, note)
			})
		}
		return activity{setUp: createNotes(f.holders()), move: move, views: func(s *Session) { f.viewValues(s, view) }}
	}
}

// quorumActivity reads the notes on which the value types work from a quorum of beacons.
func quorumActivity(f *Focused) activity {
	read := func(s *Session) {
		f.withNotes(s, f.holders(), func(notes [][]byte) {
			for _, note := range notes {
				s.Read("view_quorum", Fields{"element": note}, ignoreView)
			}
		})
	}
	return activity{move: read, views: read}
}

func (f *Focused) viewValues(s *Session, view string) {
	if view == "query" {
		for _, query := range []string{"note | sum " + counterProp, "note[" + registerProp + "]", "note[" + registerProp + `="a"]`} {
			s.Read(view, Fields{"query": query}, ignoreView)
		}
		return
	}
	f.withNotes(s, f.holders(), func(notes [][]byte) {
		for _, note := range notes {
			s.Read(view, Fields{"element": note, "prop": propOf(view)}, ignoreView)
		}
	})
}

// anyValue mostly returns a value that nobody else writes, so that the state shows whose write has won.
func (f *Focused) anyValue(s *Session) any {
	if f.pickKind(s, "own value", "own value", "common value") == "own value" {
		return tokens(s, 2)
	}
	value, _ := Pick(s, []any{"a", "a", "", 0, -1, 7, true})
	return value
}

// anyKey returns one of the run's one to three keys.
func (f *Focused) anyKey(s *Session) string {
	return []string{"a", "b", "c"}[s.Rand().IntN(1+f.choice("keys", 3))]
}

func (f *Focused) writeRegister(s *Session, note []byte) {
	if f.pickKind(s, "graph_set", "graph_meta") == "graph_meta" {
		s.Write("graph_meta", Fields{"element": note, "key": f.anyKey(s), "value": f.anyValue(s)}, nil)
		return
	}
	s.Write("graph_set", Fields{"element": note, "prop": registerProp, "value": f.anyValue(s)}, nil)
}

func (f *Focused) writeValues(s *Session, note []byte) {
	s.Write("graph_assign", Fields{"element": note, "prop": propOf("view_values"), "value": f.anyValue(s)}, nil)
}

func (f *Focused) writeCounter(s *Session, note []byte) {
	delta, _ := Pick(s, []int64{1, 1, -1, -7, 100, 1 << 40})
	s.Write("graph_count", Fields{"element": note, "prop": counterProp, "delta": delta}, nil)
}

func (f *Focused) writeSet(s *Session, note []byte) {
	fields := Fields{"element": note, "prop": setProp}
	s.Read("view_set", fields, func(v View) {
		value, has := Pick(s, get[[]any](v, "values"))
		if has && f.pickKind(s, "graph_remove", "graph_add") == "graph_remove" && s.Rand().IntN(4) > 0 {
			s.Write("graph_remove", with(fields, "value", value), nil)
			return
		}
		s.Write("graph_add", with(fields, "value", f.anyKey(s)), nil)
	})
}

func (f *Focused) writeMap(s *Session, note []byte) {
	fields := Fields{"element": note, "prop": propOf("view_map"), "key": f.anyKey(s)}
	if f.pickKind(s, "map_put", "map_put", "map_remove") == "map_remove" {
		s.Write("map_remove", fields, nil)
		return
	}
	s.Write("map_put", with(fields, "value", f.anyValue(s)), nil)
}

// with returns a copy of some fields that has one more.
func with(fields Fields, name string, value any) Fields {
	more := Fields{name: value}
	for k, v := range fields {
		more[k] = v
	}
	return more
}

// hotIndex returns an index from 0 to n-1. Most are at the run's favourite place, so that users meet.
func (f *Focused) hotIndex(s *Session, n int) int {
	if s.Rand().IntN(3) == 0 {
		return s.Rand().IntN(n)
	}
	return []int{0, min(1, n-1), n / 2, n - 1}[f.choice("place", 4)]
}

func (f *Focused) writeList(s *Session, note []byte) {
	fields := Fields{"element": note, "prop": propOf("view_list")}
	s.Read("view_list", fields, func(v View) {
		items := byteStrings(v, "items")
		placed := fields
		if place := f.hotIndex(s, len(items)+1); place > 0 {
			placed = with(fields, "behind", items[place-1])
		}
		do := f.pickKind(s, "list_insert", "list_move", "list_set", "list_remove")
		if len(items) < 2 || do == "list_insert" {
			s.Write("list_insert", with(placed, "value", f.anyValue(s)), nil)
			return
		}
		item := items[f.hotIndex(s, len(items))]
		switch do {
		case "list_move":
			s.Write(do, with(placed, "item", items[s.Rand().IntN(len(items))]), nil)
		case "list_set":
			s.Write(do, with(with(fields, "item", item), "value", f.anyValue(s)), nil)
		default:
			s.Write(do, with(fields, "item", item), nil)
		}
	})
}

func treeActivity(f *Focused) activity {
	nodes := 3 + f.choice("nodes", treeNodes-2)
	return activity{
		setUp: createNotes(nodes),
		move:  func(s *Session) { f.withNotes(s, nodes, func(notes [][]byte) { f.writeTree(s, notes) }) },
		views: func(s *Session) { f.viewValues(s, "view_tree") },
	}
}

// writeTree moves one of some notes in the tree of the first, or removes it.
func (f *Focused) writeTree(s *Session, notes [][]byte) {
	fields := Fields{"element": notes[0], "prop": propOf("view_tree")}
	s.Read("view_tree", fields, func(v View) {
		child, found := Pick(s, notes[1:])
		if !found {
			return
		}
		parents, isPlaced := [][]byte{notes[0]}, false
		for _, item := range get[[]any](v, "branches") {
			branch, _ := item.([]any)
			if len(branch) == 0 {
				continue
			}
			other, _ := branch[0].([]byte)
			if slices.Equal(other, child) {
				isPlaced = true
			} else {
				parents = append(parents, other)
			}
		}
		fields := with(fields, "child", child)
		if isPlaced && f.pickKind(s, "tree_move", "tree_move", "tree_remove") == "tree_remove" {
			s.Write("tree_remove", fields, nil)
			return
		}
		parent, _ := Pick(s, parents)
		s.Write("tree_move", with(with(fields, "parent", parent), "value", f.anyValue(s)), nil)
	})
}

// typist is what a user remembers of a text during one boot.
type typist struct {
	*Focused
	caret    int // behind what it has last typed
	cursors  []any
	watching bool
}

func textActivity(f *Focused) activity {
	t := &typist{Focused: f}
	a := valueActivity(func(_ *Focused, s *Session, note []byte) { t.edit(s, note) }, "")(f)
	a.views = func(s *Session) { f.withNotes(s, f.holders(), func(notes [][]byte) { t.view(s, notes) }) }
	return a
}

func (t *typist) view(s *Session, notes [][]byte) {
	for _, note := range notes {
		fields := Fields{"element": note, "prop": textProp}
		s.Read("view_text", fields, ignoreView)
		s.Read("view_blocks", fields, ignoreView)
		s.Read("view_cursors", with(fields, "cursors", append([]any{}, t.cursors...)), ignoreView)
	}
}

// blockSeparator begins a block of a text.
const blockSeparator = "\u2029"

func (t *typist) edit(s *Session, note []byte) {
	fields := Fields{"element": note, "prop": textProp}
	if !t.watching && t.choice("watch", 3) == 0 {
		t.watching = true
		s.Read("watch_text", fields, ignoreView)
	}
	s.Read("view_text", fields, func(v View) {
		length := utf8.RuneCountInString(v.Text("text"))
		at := t.hotIndex(s, length+1)
		span := min(length-at, 1+s.Rand().IntN(4))
		patch := func(patches ...[]any) { s.Write("edit_text", with(fields, "patches", patches), nil) }
		kind := t.pickKind(s, "insert", "insert", "type on", "word", "delete", "replace", "two places", "split", "mark", "cursor")
		switch {
		case kind == "type on":
			at = min(t.caret, length)
			patch([]any{at, 0, tokens(s, 1)})
		case kind == "word":
			word, _ := Pick(s, []string{"red ", "green ", " blue"})
			patch([]any{at, 0, word})
		case kind == "delete" && span > 0:
			patch([]any{at, span, ""})
		case kind == "replace" && span > 0:
			patch([]any{at, span, tokens(s, 1)})
		case kind == "two places":
			patch([]any{at, 0, tokens(s, 1)}, []any{s.Rand().IntN(length + 1), 1, tokens(s, 1)})
		case kind == "split":
			patch([]any{at, 0, blockSeparator})
		case kind == "mark" && span > 0:
			value, _ := Pick(s, []any{true, true, nil, tokens(s, 1)})
			s.Write("mark_text", Fields{
				"element": note, "prop": textProp, "at": at, "length": span, "key": t.anyKey(s), "value": value, "grows": s.Rand().IntN(2) == 0,
			}, nil)
		case kind == "cursor" && len(t.cursors) < poolSize:
			s.Read("view_cursors", with(fields, "positions", []int{at}), func(v View) { t.cursors = append(t.cursors, get[[]any](v, "cursors")...) })
		default:
			patch([]any{at, 0, tokens(s, 1+s.Rand().IntN(3))})
		}
		t.caret = at + 1
	})
}

func relationsActivity(f *Focused) activity {
	views := func(s *Session) {
		for _, query := range []string{"note", "note ->refers_to note", "note <-follows note | count", "note ->*:3 note"} {
			s.Read("query", Fields{"query": query}, ignoreView)
		}
	}
	move := func(s *Session) {
		findNotes(s, func(notes [][]byte) { f.relate(s, notes[:min(len(notes), relatedNotes)]) })
	}
	return activity{setUp: createNotes(relatedNotes), move: move, views: views}
}

// relate creates, moves or deletes a relation among some notes, or one of those.
func (f *Focused) relate(s *Session, notes [][]byte) {
	if len(notes) < 2 {
		createNotes(1)(s)
		return
	}
	from, to := notes[f.hotIndex(s, len(notes))], notes[s.Rand().IntN(len(notes))]
	fields := Fields{"from": from, "to": to, "type": []string{"refers_to", "follows"}[s.Rand().IntN(1+f.choice("types", 2))]}
	switch f.pickKind(s, "graph_relate", "graph_move", "graph_delete", "passing relation", "neighbours") {
	case "graph_move":
		s.Read("query", Fields{"query": fmt.Sprintf("#%x ->%s *", from, fields["type"])}, func(v View) {
			do := "graph_move"
			if len(get[[]any](v, "elements")) == 0 {
				do = "graph_relate"
			}
			s.Write(do, fields, nil)
		})
	case "graph_delete":
		s.Write("graph_delete", Fields{"element": to}, func([]byte) { createNotes(1)(s) })
	case "passing relation":
		s.Write("graph_relate", fields, func(relation []byte) { s.Write("graph_delete", Fields{"element": relation}, nil) })
	case "neighbours":
		s.Read("query", Fields{"query": fmt.Sprintf("#%x <->*:%d *", from, 1+s.Rand().IntN(3))}, ignoreView)
	default:
		s.Write("graph_relate", fields, nil)
	}
}
