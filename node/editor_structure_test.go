package node

import (
	"bytes"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const ann, bob, cat = 0, 1, 2

func list(kind string, items ...string) string {
	var content []string
	for _, text := range items {
		content = append(content, block("listItem", paragraph(text)))
	}
	return block(kind, content...)
}

func row(cells ...string) string {
	var content []string
	for _, text := range cells {
		content = append(content, block("tableCell", paragraph(text)))
	}
	return block("tableRow", content...)
}

func prices() string { return block("table", row("Rope", "10"), row("Lamp", "20")) }

// brief abbreviates a sketch further: a paragraph is its text, or _ if it has none.
func brief(n object) string {
	if n["type"] == "paragraph" {
		text := strings.ReplaceAll(strings.TrimSuffix(sketch(n)[2:], ")"), "|", "")
		return map[bool]string{true: "_", false: text}[text == ""]
	}
	if n["type"] == "text" {
		return sketch(n)
	}
	var parts []string
	children, _ := n["content"].([]any)
	for _, child := range children {
		parts = append(parts, brief(child.(object)))
	}
	names := map[any]string{
		"bulletList": "ul", "orderedList": "ol", "listItem": "li", "blockquote": "q", "table": "t", "tableRow": "r", "tableCell": "c",
		"tableHeader": "th", "heading": "h", "codeBlock": "code", "horizontalRule": "hr",
	}
	if n["type"] == "doc" {
		return strings.Join(parts, " ")
	}
	return names[n["type"]] + "(" + strings.Join(parts, " ") + ")"
}

// named returns the id of the block that a member sees with a text. Each ^ before the text leads to the parent.
func (w *writers) named(who int, name string) any {
	w.t.Helper()
	text, parents := strings.TrimLeft(name, "^"), map[string]any{}
	var found any
	for _, b := range w.view(who, nil)["blocks"].([]any) {
		b := b.(object)
		parents[string(b["block"].([]byte))] = b["parent"]
		if found == nil && (b["text"] == text || text == "_" && b["text"] == "" && b["type"] == "paragraph") {
			found = b["block"]
		}
	}
	if found == nil {
		w.t.Fatalf("member %d sees no block %q in %s", who, text, w.shown(who))
	}
	for range len(name) - len(text) {
		found = parents[string(found.([]byte))]
	}
	return found
}

func (w *writers) request(who int, op, name string, fields object) object {
	w.t.Helper()
	request := object{"document": w.document, "op": op, "block": w.named(who, name)}
	maps.Copy(request, fields)
	for _, field := range []string{"last", "to"} {
		other, isName := request[field].(string)
		if isName {
			request[field] = w.named(who, other)
		}
	}
	return request
}

// do applies an operation to a named block, and returns the edit's id.
func (w *writers) do(who int, op, name string, fields object) []byte {
	w.t.Helper()
	return w.write(who, "apply_block_op", w.request(who, op, name, fields))[:32]
}

func (w *writers) append(who int, name, text string) []byte {
	w.t.Helper()
	return w.do(who, "type", name, object{"at": len(strings.Trim(name, "_")), "text": text})
}

func (w *writers) undo(who int) { w.write(who, "undo_edit", object{"document": w.document}) }
func (w *writers) redo(who int) { w.write(who, "redo_edit", object{"document": w.document}) }

func (w *writers) shown(who int) string { return brief(w.view(who, nil)["content"].(object)) }

// shows synchronizes the members, each of which must then show the same one of some documents.
func (w *writers) shows(wanted ...string) {
	w.t.Helper()
	w.sync()
	for _, want := range wanted {
		if w.shown(ann) == want && w.shown(bob) == want && w.shown(cat) == want {
			return
		}
	}
	w.t.Errorf("want %s, got %s, %s and %s", strings.Join(wanted, " or "), w.shown(ann), w.shown(bob), w.shown(cat))
}

func as(kind string) object { return object{"content": block(kind)} }

// TestConcurrentChangesOfStructure plays each pair of edits in both orders of their clocks.
func TestConcurrentChangesOfStructure(t *testing.T) {
	type edit = func(w *writers, who int)
	do := func(op, name string, fields object) edit {
		return func(w *writers, who int) { w.do(who, op, name, fields) }
	}
	types := func(name, text string) edit { return func(w *writers, who int) { w.append(who, name, text) } }
	both := func(a, b edit) edit {
		return func(w *writers, who int) {
			a(w, who)
			b(w, who)
		}
	}
	abc := []string{paragraph("a"), paragraph("b"), paragraph("c")}
	bullets := []string{list("bulletList", "a", "b", "c")}
	table := []string{prices()}
	wrapAll := do("wrap", "a", object{"last": "c", "content": block("orderedList")})
	emptyRow := do("insert", "^^Rope", object{"content": block("tableRow", block("tableCell"), block("tableCell"))})
	column := do("insert_column", "^Rope", nil)
	twoLines := both(do("insert", "a", as("paragraph")), do("insert", "_", as("paragraph")))
	quoteEmpty := do("wrap", "_", as("blockquote"))
	w := newWriters(t)
	for _, c := range []struct {
		name          string
		start         []string
		first, second edit
		want          []string
	}{
		{"typing in a deleted block", abc, do("delete", "b", nil), types("b", "x"), []string{"a c"}},
		{"typing in a deleted row", table, do("delete", "^^Lamp", nil), types("20", "5"), []string{"t(r(c(Rope) c(10)))"}},
		{"a new paragraph after a deleted one", abc, do("delete", "b", nil), both(do("split", "b", object{"at": 1}), types("_", "x")), []string{"a x c"}},
		{"a split of a deleted block", []string{paragraph("ab"), paragraph("c")}, do("delete", "ab", nil), do("split", "ab", object{"at": 1}), []string{"c"}},
		{"a merge into a deleted block", abc, do("delete", "b", nil), do("merge", "c", nil), []string{"a c"}},
		{"a merge of a deleted block", abc, do("delete", "b", nil), both(types("b", "x"), do("merge", "bx", nil)), []string{"a c"}},
		{"a merge across an insertion", abc, do("insert", "a", object{"content": paragraph("x")}), do("merge", "b", nil), []string{"ab x c"}},
		{"an insertion after a split", []string{paragraph("ab")}, do("split", "ab", object{"at": 1}), do("insert", "ab", object{"content": paragraph("x")}), []string{"a b x"}},
		{"a merge into a split block", []string{paragraph("ab"), paragraph("c")}, do("split", "ab", object{"at": 1}), do("merge", "c", nil), []string{"a bc"}},
		{"the same split", []string{paragraph("ab")}, do("split", "ab", object{"at": 1}), both(do("split", "ab", object{"at": 1}), types("b", "x")), []string{"a bx"}},
		{"the same new paragraph", abc, do("split", "a", object{"at": 1}), do("split", "a", object{"at": 1}), []string{"a _ b c"}},
		{"the same two new paragraphs", abc, twoLines, twoLines, []string{"a _ _ b c"}},
		{"the same change of a placeholder", []string{block("table", row("a", "b"), row("c"))}, quoteEmpty, quoteEmpty, []string{"t(r(c(a) c(b)) r(c(c) c(q(_))))"}},
		{"two new paragraphs with text", abc, both(do("split", "c", object{"at": 1}), types("_", "x")), both(do("split", "c", object{"at": 1}), types("_", "y")), []string{"a b c x y", "a b c y x"}},
		{"typing in a retyped list", bullets, do("retype", "^^a", as("orderedList")), types("b", "x"), []string{"ol(li(a) li(bx) li(c))"}},
		{"two types", abc, do("retype", "a", as("heading")), do("retype", "a", as("codeBlock")), []string{"h(a) b c", "code(a) b c"}},
		{"the same list", abc, wrapAll, both(wrapAll, do("insert", "^c", object{"content": block("listItem", paragraph("x"))})), []string{"ol(li(a) li(b) li(c) li(x))"}},
		{"overlapping lists", abc, do("wrap", "a", object{"last": "b", "content": block("bulletList")}), do("wrap", "b", object{"last": "c", "content": block("bulletList")}), []string{"ul(li(a) li(b) li(c))"}},
		{"the same indent", bullets, do("indent", "^b", nil), both(do("indent", "^b", nil), types("b", "x")), []string{"ul(li(a ul(li(bx))) li(c))"}},
		{"the same outdent", bullets, do("outdent", "^b", nil), do("outdent", "^b", nil), []string{"ul(li(a)) b ul(li(c))"}},
		{"an item after an outdent", bullets, do("outdent", "^b", nil), do("insert", "^c", object{"content": block("listItem", paragraph("x"))}), []string{"ul(li(a)) b ul(li(c) li(x))"}},
		{"an item and a paragraph at the end", bullets, do("insert", "^^a", object{"content": paragraph("x")}), do("insert", "^c", object{"content": block("listItem", paragraph("y"))}), []string{"ul(li(a) li(b) li(c) li(y)) x"}},
		{"typing in a moved block", abc, do("move", "a", object{"to": "c"}), types("a", "x"), []string{"b c ax"}},
		{"two moves", abc, do("move", "a", object{"to": "c"}), do("move", "a", object{"to": "b"}), []string{"b c a", "b a c"}},
		{"moves into each other", []string{block("blockquote", paragraph("a")), block("blockquote", paragraph("b"))}, do("move", "^a", object{"to": "b"}), do("move", "^b", object{"to": "a"}), []string{"q(b q(a))", "q(a q(b))", "q(q(a) b)", "q(q(b) a)"}},
		{"a row and a column", table, column, do("insert", "^^Lamp", object{"content": row("Tent", "30")}), []string{"t(r(c(Rope) c(_) c(10)) r(c(Lamp) c(_) c(20)) r(c(Tent) c(_) c(30)))"}},
		{"a row and a deleted column", table, do("delete_column", "^Rope", nil), do("insert", "^^Lamp", object{"content": row("Tent", "30")}), []string{"t(r(c(10)) r(c(20)) r(c(30)))"}},
		{"a column and a deleted row", table, column, do("delete", "^^Lamp", nil), []string{"t(r(c(Rope) c(_) c(10)))"}},
		{"the same column", table, column, both(column, types("_", "x")), []string{"t(r(c(Rope) c(x) c(10)) r(c(Lamp) c(_) c(20)))"}},
		{"the same row", table, emptyRow, emptyRow, []string{"t(r(c(Rope) c(10)) r(c(_) c(_)) r(c(Lamp) c(20)))"}},
		{"typing in one placeholder", []string{block("table", row("a", "b"), row("c"))}, types("_", "x"), types("_", "x"), []string{"t(r(c(a) c(b)) r(c(c) c(x x)))"}},
	} {
		for _, late := range []int{ann, bob} {
			t.Run(c.name, func(t *testing.T) {
				w.t = t
				w.create(c.start...)
				for range 3 {
					w.write(late, "rename_document", object{"document": w.document, "title": "later"})
				}
				c.first(w, ann)
				c.second(w, bob)
				w.shows(c.want...)
			})
		}
	}
}

func TestSameInsertionAfterABlockThatOneUserHasFilled(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("a"))
	w.do(ann, "insert", "a", as("paragraph"))
	w.sync()
	w.append(ann, "_", "x")
	w.do(ann, "insert", "x", as("paragraph"))
	w.do(bob, "insert", "_", as("paragraph"))
	w.shows("a x _")
}

func TestBlocksKeepTheirIdentity(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("a"), paragraph("b"), paragraph("c"))
	id := fmt.Sprint(w.named(ann, "b"))
	w.do(ann, "wrap", "a", object{"last": "c", "content": block("bulletList")})
	w.do(ann, "indent", "^b", object{"last": "^c"})
	w.shows("ul(li(a ul(li(b) li(c))))")
	w.do(bob, "outdent", "^b", nil)
	w.shows("ul(li(a) li(b ul(li(c))))")
	w.do(cat, "unwrap", "^^a", nil)
	w.do(cat, "retype", "b", as("heading"))
	w.do(cat, "move", "b", object{"to": "a", "before": true})
	w.shows("h(b) a ul(li(c))")
	if got := fmt.Sprint(w.named(ann, "b")); got != id {
		t.Errorf("the block's id: want %s, got %s", id, got)
	}
	section := w.view(ann, nil)["sections"].([]any)[0].(object)["section"]
	if fmt.Sprint(section) != id {
		t.Errorf("the heading's section: want the block's id %s, got %v", id, section)
	}
	w.write(ann, "lock_logical_section", object{"section": section})
	w.write(ann, "build_course", object{"title": "c", "lessons": []object{{"module": "m", "title": "l", "section": section}}})
	if locks := w.view(ann, nil)["sections"].([]any)[0].(object)["locks"].([]any); len(locks) != 1 {
		t.Errorf("want one lock, got %v", locks)
	}
	w.do(ann, "merge", "a", nil)
	w.do(ann, "annotate", "ba", object{"length": 2, "mark": "bold"})
	w.write(ann, "add_comment", object{"document": w.document, "block": w.named(ann, "ba"), "at": 0, "length": 2, "text": "why?"})
	w.shows("h(ba*) ul(li(c))")
	if got := w.view(bob, nil)["comments"].([]any)[0].(object)["quote"]; got != "ba" {
		t.Errorf("the quote: want ba, got %v", got)
	}
}

func TestListsNestTenDeep(t *testing.T) {
	w := newWriters(t)
	names := strings.Split("abcdefghijk", "")
	w.create(list("bulletList", names...))
	for _, name := range names[1:10] {
		w.do(ann, "indent", "^"+name, object{"last": "^k"})
	}
	w.shows("ul(li(a ul(li(b ul(li(c ul(li(d ul(li(e ul(li(f ul(li(g ul(li(h ul(li(i ul(li(j) li(k)" + strings.Repeat(")", 19))
	_, denial := w.try(ann, "apply_block_op", w.request(ann, "indent", "^k", nil))
	if !strings.Contains(fmt.Sprint(denial), "more than 20 containers") {
		t.Errorf("an eleventh level: want a denial that names the limit, got %v", denial)
	}
}

func TestUndoTakesBackOnlyOwnChanges(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("a"))
	w.do(ann, "insert", "a", object{"content": block("table", block("tableRow", block("tableCell"), block("tableCell")))})
	w.sync()
	w.append(bob, "_", "x")
	w.undo(ann)
	w.shows("a t(r(c(x) c(_)))")
	w.undo(bob)
	w.shows("a")
	w.redo(bob)
	w.shows("a t(r(c(x) c(_)))")

	w.create(paragraph("ab"))
	split := w.do(ann, "split", "ab", object{"at": 1})
	typed := w.append(ann, "b", "cd")
	w.sync()
	w.do(bob, "type", "bcd", object{"at": 2, "text": "x"})
	w.sync()
	w.write(ann, "undo_edit", object{"document": w.document, "edits": [][]byte{split, typed}})
	w.shows("abx")
	if _, denial := w.try(bob, "redo_edit", object{"document": w.document, "edits": [][]byte{typed}}); denial == nil {
		t.Error("a member could redo another's edit")
	}
	w.redo(ann)
	w.shows("a bcxd")

	w.do(ann, "delete", "a", nil)
	w.do(bob, "delete", "a", nil)
	w.sync()
	w.undo(ann)
	w.shows("bcxd")
	w.undo(bob)
	w.shows("a bcxd")
}

func TestRestoredHeadingCanBeLocked(t *testing.T) {
	w := newWriters(t)
	w.create(block("heading", `{"type":"text","text":"a"}`), paragraph("b"))
	w.do(ann, "delete", "a", nil)
	w.undo(ann)
	w.write(ann, "lock_logical_section", object{"section": w.named(ann, "a")})
}

// The paragraph that is left when all blocks are deleted has the document's id.
func TestSubgraphListsTheDocumentOnce(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("gone"))
	w.do(ann, "delete", "gone", nil)
	w.append(ann, "_", "a")
	w.do(ann, "retype", "a", as("heading"))
	if !bytes.Equal(w.named(ann, "a").([]byte), w.document) || w.shown(ann) != "h(a)" {
		t.Fatalf("want a heading with the document's id, got %s with %x", w.shown(ann), w.named(ann, "a"))
	}
	w.peers[ann].ask(3, "get_document_subgraph", object{"document": w.document})
	_, graph := w.reply(w.peers[ann])
	if len(graph["vertices"].([]any)) != 1 || len(graph["relations"].([]any)) != 0 {
		t.Errorf("want only the document's vertex, got the vertices %v and the relations %v", graph["vertices"], graph["relations"])
	}
}

func TestTextInADeletedBlockCanBeRecovered(t *testing.T) {
	w := newWriters(t)
	w.create(prices())
	w.do(ann, "delete", "^^Lamp", nil)
	w.do(bob, "type", "20", object{"length": 2, "text": "25"})
	w.shows("t(r(c(Rope) c(10)))")
	w.peers[bob].ask(3, "view_deleted_blocks", object{"document": w.document})
	_, view := w.reply(w.peers[bob])
	deletion := view["deletions"].([]any)[0].(object)
	if got := deletion["blocks"].([]any)[1].(object)["text"]; got != "25" {
		t.Errorf("the deleted cell: want 25, got %v", got)
	}
	w.write(bob, "restore_blocks", object{"document": w.document, "edit": deletion["edit"]})
	w.shows("t(r(c(Rope) c(10)) r(c(Lamp) c(25)))")
}

func TestRivalSuggestionsAcceptedOnTwoNodes(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("Pay 10"))
	suggest := func(who int, text string) []byte {
		return w.write(who, "suggest_block_op", w.request(who, "type", "Pay 10", object{"title": "t", "at": 4, "length": 2, "text": text}))
	}
	more, most := suggest(bob, "25"), suggest(cat, "40")
	w.sync()
	w.write(ann, "accept_suggestion", object{"suggestion": more})
	w.write(bob, "accept_suggestion", object{"suggestion": most})
	w.shows("Pay 25", "Pay 40")
	if got := fmt.Sprint(w.view(cat, nil)["suggestions"]); strings.Count(got, "superseded") != 1 {
		t.Errorf("want one superseded suggestion, got %s", got)
	}
}

// TestOlderNodesLoseNothing has Cat's node know only schema 4, in which a deleted block's text joins the block before it.
func TestOlderNodesLoseNothing(t *testing.T) {
	w := newWritersOf(t, wire.V5, wire.V5, wire.V4)
	expect := func(newer, older string) {
		t.Helper()
		w.sync()
		if w.shown(ann) != newer || w.shown(cat) != older {
			t.Fatalf("want %s and, on the older node, %s; got %s and %s", newer, older, w.shown(ann), w.shown(cat))
		}
	}
	w.create(paragraph("a"), paragraph("b"), paragraph("c"), prices())
	w.do(ann, "delete", "b", nil)
	w.do(cat, "merge", "c", nil)
	w.do(ann, "insert_column", "^Rope", nil)
	w.do(cat, "insert", "^^Lamp", object{"content": row("Tent", "30")})
	w.sync()
	if got := w.shown(ann); !strings.HasSuffix(got, "r(c(Tent) c(_) c(30)))") {
		t.Fatalf("want the older node's price in the last column, got %s", got)
	}
	w.do(ann, "delete", "^^^Rope", nil)
	expect("ac", "ac")

	w.create(paragraph("a"), paragraph("b"), paragraph("c"))
	w.do(ann, "delete", "b", nil)
	w.append(bob, "b", "x")
	expect("a c", "ax c")
	w.append(cat, "ax", "y")
	expect("ay c", "axy c")
	w.do(ann, "move", "ay", object{"to": "c"})
	w.do(ann, "wrap", "ay", as("blockquote"))
	w.do(cat, "split", "axy", object{"at": 1})
	expect("c q(a) y", "a xy c")
}

// TestSplitRevealsNoDeletedText has Cat's older node type around the capitals that a deletion conceals. Z is in a second block.
func TestSplitRevealsNoDeletedText(t *testing.T) {
	w := newWritersOf(t, wire.V5, wire.V5, wire.V4)
	for _, c := range []struct {
		at          int
		want, older string // the older node shows all text that is not deleted in the body
	}{
		{at: 1, want: "a 123 d", older: "a W1X2Y3Z d"},
		{at: 2, want: "a1 23 d", older: "aW1X 23Z d"},
		{at: 3, want: "a12 3 d", older: "aW1X2Y 3Z d"},
		{at: 4, want: "a123 _ d", older: "aW1X2Y3 Z d"},
	} {
		w.create(paragraph("a"), paragraph("b"), paragraph("c"), paragraph("d"))
		w.do(ann, "delete", "b", object{"last": "c"})
		w.append(bob, "b", "WXY")
		w.append(bob, "c", "Z")
		w.sync()
		w.do(cat, "type", "aWXYZ", object{"at": 4, "text": "3"})
		w.do(cat, "type", "aWXY3Z", object{"at": 3, "text": "2"})
		w.do(cat, "type", "aWX2Y3Z", object{"at": 2, "text": "1"})
		w.sync()
		w.do(ann, "split", "a123", object{"at": c.at})
		w.sync()
		if w.shown(bob) != c.want || w.shown(cat) != c.older {
			t.Errorf("split at %d: want %s and, on the older node, %s; got %s and %s", c.at, c.want, c.older, w.shown(bob), w.shown(cat))
		}
	}
}

// TestPolicyForTheBodyStillPermitsMerges uses a grant as one would write it for schema 4, which records no changes.
func TestPolicyForTheBodyStillPermitsMerges(t *testing.T) {
	w := newWriters(t)
	w.document = w.write(cat, "create_document", object{"title": "t", "content": block("doc", paragraph("a"), paragraph("b"), paragraph("c"))})
	w.sync()
	who := []any{w.view(ann, nil)["author"]}
	w.write(ann, "revoke", object{"who": who})
	w.write(ann, "grant", object{"who": who, "role": 2, "policy": []object{{"fields": []string{"body"}}}})
	w.sync()
	w.do(cat, "merge", "b", nil)
	w.do(cat, "delete", "c", nil)
	w.shows("ab")
	if _, denial := w.try(cat, "apply_block_op", w.request(cat, "retype", "ab", as("codeBlock"))); !strings.Contains(fmt.Sprint(denial), "rights") {
		t.Errorf("a change of type: want a denial for lack of rights, got %v", denial)
	}
}

func TestBranchWithTextInADeletedBlockCannotBeApproved(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("a"), paragraph("b"))
	branch := w.write(bob, "create_branch", object{"document": w.document, "title": "b"})
	w.do(bob, "type", "b", object{"branch": branch, "text": "unseen"})
	w.do(ann, "delete", "b", nil)
	w.sync()
	approval := object{"branch": branch, "verdict": "approve"}
	if _, denial := w.try(ann, "review_branch", approval); !strings.Contains(fmt.Sprint(denial), "restore those blocks") {
		t.Fatalf("want a denial that says what to do, got %v", denial)
	}
	w.undo(ann)
	w.write(ann, "review_branch", approval)
}
