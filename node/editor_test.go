package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

type object = map[string]any

// writers is a stage with three members. What they write is concurrent until sync is called.
type writers struct {
	*stage
	document []byte
}

func newWriters(t *testing.T) *writers { return newWritersOf(t, wire.Newest, wire.Newest, wire.Newest) }

// newWritersOf returns members whose nodes are of some releases.
func newWritersOf(t *testing.T, ann, bob, cat uint8) *writers {
	w := &writers{stage: newStage(t, "ann:owner", "bob:member", "cat:member")}
	w.add("ann", ann)
	w.add("bob", bob, "ann")
	w.add("cat", cat, "ann", "bob")
	for _, p := range w.peers {
		p.boot()
		p.signIn(p.name)
	}
	w.tick(3 * time.Second)
	return w
}

func (w *writers) sync() { w.tick(300 * time.Millisecond) }

// reply returns the status and the body of the reply in a peer's last step, if it has one.
func (w *writers) reply(p *peer) (status step.Status, body object) {
	mode, _ := cbor.DecOptions{DefaultMapType: reflect.TypeOf(body), MaxNestedLevels: 64}.DecMode()
	for _, e := range p.out.List {
		if r, ok := e.(*step.Reply); ok {
			if err := mode.Unmarshal(r.Body, &body); err != nil {
				w.t.Fatal(err)
			}
			return r.Status, body
		}
	}
	return 0, nil
}

// try makes a write, and returns the first element that it creates, or why it was denied.
func (w *writers) try(who int, do string, fields object) (created []byte, denial any) {
	p := w.peers[who]
	p.ask(2, do, fields)
	for {
		if status, body := w.reply(p); status == step.Accepted {
			return append(body["op"].([]byte), 0), nil
		} else if status == step.Denied || !p.disked(0) {
			return nil, fmt.Sprint(body)
		}
	}
}

func (w *writers) write(who int, do string, fields object) []byte {
	w.t.Helper()
	created, denial := w.try(who, do, fields)
	if denial != nil {
		w.t.Fatalf("%s %v: %v", do, fields, denial)
	}
	return created
}

func (w *writers) view(who int, fields object) object {
	request := object{"document": w.document}
	maps.Copy(request, fields)
	w.peers[who].ask(3, "view_document", request)
	_, body := w.reply(w.peers[who])
	return body
}

func (w *writers) create(blocks ...string) {
	w.document = w.write(0, "create_document", object{"title": "t", "content": block("doc", blocks...)})
	w.sync()
}

// on returns the fields of an operation on the n-th block that a member sees.
func (w *writers) on(who, n int, op string, fields object) object {
	request := object{"document": w.document, "op": op, "block": w.view(who, nil)["blocks"].([]any)[n].(object)["block"]}
	maps.Copy(request, fields)
	return request
}

func (w *writers) edit(who, n int, op string, fields object) {
	w.t.Helper()
	w.write(who, "apply_block_op", w.on(who, n, op, fields))
}

// expect synchronizes the members, and compares a sketch of what each shows.
func (w *writers) expect(want string, fields object) {
	w.t.Helper()
	w.sync()
	for who := range w.peers {
		if got := sketch(w.view(who, fields)["content"].(object)); got != "doc("+want+")" {
			w.t.Fatalf("member %d shows %s, want %s", who, got, want)
		}
	}
}

// sketch abbreviates ProseMirror JSON. A text has a star for each mark.
func sketch(n object) string {
	if marks, _ := n["marks"].([]any); n["type"] == "text" {
		return n["text"].(string) + strings.Repeat("*", len(marks))
	}
	var parts []string
	children, _ := n["content"].([]any)
	for _, child := range children {
		parts = append(parts, sketch(child.(object)))
	}
	return strings.Replace(n["type"].(string), "paragraph", "p", 1) + "(" + strings.Join(parts, "|") + ")"
}

func block(kind string, content ...string) string {
	return fmt.Sprintf(`{"type":%q,"content":[%s]}`, kind, strings.Join(content, ","))
}

func paragraph(text string) string {
	return block("paragraph", fmt.Sprintf(`{"type":"text","text":%q}`, text))
}

func TestConcurrentBlockOpsKeepTheirIntent(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("onetwo"), paragraph("three"))
	w.edit(0, 0, "split", object{"at": 3})
	w.edit(1, 0, "type", object{"at": 6, "text": "!"})
	w.edit(2, 0, "annotate", object{"at": 4, "length": 1, "mark": "bold"})
	w.expect("p(one)|p(t|w*|o!)|p(three)", nil)

	w.edit(0, 2, "merge", nil)
	w.edit(1, 2, "merge", nil)
	w.edit(2, 2, "type", object{"at": 5, "text": "?"})
	w.expect("p(one)|p(t|w*|o!three?)", nil)

	for typist := range 2 { // the order of the authors' keys must not matter
		w.create(paragraph("a"))
		w.edit(1-typist, 0, "insert", object{"content": paragraph("b")})
		w.edit(typist, 0, "type", object{"at": 1, "text": "x"})
		w.edit(2, 0, "annotate", object{"length": 1, "mark": "bold"})
		w.expect("p(ax*)|p(b)", nil)
	}

	w.create(block("horizontalRule"), paragraph("gone"), block("bulletList", block("listItem", paragraph("old"))))
	w.edit(0, 2, "delete", nil)
	w.edit(0, 1, "delete", nil)
	w.edit(1, 3, "insert", object{"content": block("listItem", paragraph("new"))})
	w.edit(2, 1, "type", object{"at": 2, "text": "kept"})
	w.expect("horizontalRule()|bulletList(listItem(p(new)))", nil)
}

func TestCharactersNameTextAndGuardEdits(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("aaa"), block("paragraph"))
	characters := func(n int) []byte {
		return w.view(0, object{"characters": true})["blocks"].([]any)[n].(object)["characters"].([]byte)
	}
	run := func(inserter []byte, offset, length byte) []byte {
		return append(bytes.Clone(inserter[:8]), 0, 0, 0, offset, 0, 0, 0, length)
	}
	seen := characters(0)
	typed := w.write(1, "apply_block_op", w.on(1, 0, "type", object{"at": 1, "length": 1, "text": "a", "expect": seen}))
	w.expect("p(aaa)|p()", nil)
	if got, want := characters(0), slices.Concat(run(w.document, 1, 1), run(typed, 0, 1), run(w.document, 3, 1)); !bytes.Equal(got, want) {
		t.Fatalf("characters: want %x, got %x", want, got)
	}
	if _, denial := w.try(0, "apply_block_op", w.on(0, 0, "type", object{"text": "x", "expect": seen})); !strings.Contains(fmt.Sprint(denial), "not-found") {
		t.Fatalf("an edit of replaced characters: want not-found, got %v", denial)
	}
	w.edit(0, 0, "type", object{"text": "x", "expect": characters(0)})
	w.edit(0, 1, "type", object{"text": "y", "expect": characters(1)})
	w.expect("p(xaaa)|p(y)", nil)

	w.create(block("blockquote", paragraph("a"), paragraph("b")))
	seen = characters(0)
	w.edit(0, 2, "type", object{"text": "unseen "})
	if _, denial := w.try(0, "apply_block_op", w.on(0, 0, "delete", object{"expect": seen})); denial == nil {
		t.Fatal("a container was deleted with text that the client had not seen")
	}
	w.edit(0, 0, "delete", object{"expect": characters(0)})
}

// TestCommentsNameTheirEnds: the ends are those of the quoted text that is left, also after a split.
func TestCommentsNameTheirEnds(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("ab ab ab"))
	block := w.view(0, object{"characters": true})["blocks"].([]any)[0].(object)
	comment := object{"document": w.document, "block": block["block"], "at": 3, "length": 4, "text": "why?", "expect": block["characters"]}
	w.write(0, "add_comment", comment)
	w.edit(0, 0, "type", object{"at": 3, "length": 1})
	w.edit(0, 0, "split", object{"at": 4})
	character := func(offset byte) []byte { return append(bytes.Clone(w.document[:8]), 0, 0, 0, offset, 0, 0, 0, 1) }
	got, _ := w.view(0, object{"characters": true})["comments"].([]any)[0].(object)["ends"].([]byte)
	want := slices.Concat(character(5), character(7))
	if !bytes.Equal(got, want) {
		t.Errorf("ends (want %x, got %x)", want, got)
	}
	_, denial := w.try(0, "add_comment", comment)
	if !strings.Contains(fmt.Sprint(denial), "not-found") {
		t.Errorf("a comment on changed characters (want not-found, got %v)", denial)
	}
}

func TestMergeTakesOnlyTheChangesThatItFollows(t *testing.T) {
	w := newWriters(t)
	w.create(paragraph("base"))
	branch := w.write(1, "create_branch", object{"document": w.document, "title": "b"})
	w.write(1, "apply_block_op", w.on(1, 0, "type", object{"branch": branch, "length": 1, "text": "c"}))
	w.expect("p(base)", nil)
	version := w.write(0, "save_version", object{"document": w.document, "title": "v"})
	w.write(0, "review_branch", object{"branch": branch, "verdict": "approve"})
	w.sync()
	w.write(0, "merge_branch", object{"branch": branch})
	w.write(2, "merge_branch", object{"branch": branch})
	w.write(1, "apply_block_op", w.on(1, 0, "type", object{"branch": branch, "at": 4, "text": " late"}))
	w.write(1, "reject_branch", object{"branch": branch})
	w.expect("p(case)", nil)
	w.expect("p(case late)", object{"as_of": branch})
	w.expect("p(base)", object{"as_of": version})
	if card := w.view(1, nil)["branches"].([]any)[0].(object); card["status"] != "merged" || card["unmerged"] != uint64(1) {
		t.Errorf("the branch is %v, want it merged with one unmerged change", card)
	}
}

func everyBlock() []string {
	cell := func(text string) string { return block("tableCell", paragraph(text)) }
	return []string{
		`{"type":"heading","attrs":{"level":2},"content":[{"type":"text","text":"Title"}]}`, paragraph("some\nwords ж🙂"),
		block("orderedList", block("listItem", paragraph("first"), block("blockquote", paragraph("quoted")))),
		`{"type":"image","attrs":{"src":"sha256:` + strings.Repeat("0f", 32) + `"}}`, block("codeBlock", `{"type":"text","text":"a\nb"}`),
		block("table", block("tableRow", `{"type":"tableHeader","attrs":{"colspan":2}}`), block("tableRow", cell("left"), cell("right"))),
		block("horizontalRule"),
	}
}

// scribble lets a member try a random block operation, and reports whether it was accepted.
func (w *writers) scribble(who int, r *rand.Rand) bool {
	blocks, samples := w.view(who, nil)["blocks"].([]any), everyBlock()
	b := blocks[r.IntN(len(blocks))].(object)
	size, content := utf8.RuneCountInString(b["text"].(string)), samples[r.IntN(len(samples))]
	if kind := b["type"].(string); kind == "listItem" || kind == "tableCell" || kind == "tableRow" {
		content = block(kind)
	}
	at := r.IntN(size + 1)
	ops := strings.Fields("insert delete split merge annotate annotate type type retype wrap unwrap indent outdent move insert_column")
	op := ops[r.IntN(len(ops))]
	switch op {
	case "retype", "wrap":
		content = block([]string{"heading", "codeBlock", "blockquote", "bulletList"}[r.IntN(4)])
	case "insert_column":
		content = block("tableRow")
	}
	_, denial := w.try(who, "apply_block_op", object{
		"document": w.document, "block": b["block"], "at": at, "length": r.IntN(size - at + 1), "text": "new", "content": content,
		"op": op, "to": blocks[r.IntN(len(blocks))].(object)["block"],
		"mark": []string{"bold", "code", "link", "italic"}[r.IntN(4)], "href": "https://example.org",
	})
	return denial == nil
}

// asJSON returns a value as encoding/json decodes it.
func asJSON(t *testing.T, v any) (text string, decoded any) {
	b, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(b, &decoded)
	}
	if err != nil {
		t.Fatal(err)
	}
	return string(b), decoded
}

// withHardBreaks replaces the newlines that TipTap leaves in a paragraph which was a code block, as the node does.
func withHardBreaks(n object) object {
	children, _ := n["content"].([]any)
	if len(children) == 0 || n["type"] == "codeBlock" {
		return n
	}
	var content []any
	for _, child := range children {
		child := child.(object)
		text, isText := child["text"].(string)
		if !isText {
			content = append(content, withHardBreaks(child))
		}
		for line := range strings.Lines(text) {
			part, broken := maps.Clone(child), maps.Clone(child)
			part["text"], broken["type"] = strings.TrimSuffix(line, "\n"), "hardBreak"
			delete(broken, "text")
			if part["text"] != "" {
				content = append(content, part)
			}
			if part["text"] != line {
				content = append(content, broken)
			}
		}
	}
	n["content"] = content
	return n
}

// TestDocumentsInTipTap loads documents that three members edited concurrently in the real TipTap, which must accept them
// unchanged. TipTap then edits them, and what it writes must come back equal from another member's node (APP-EDITOR).
func TestDocumentsInTipTap(t *testing.T) {
	const packages = "../third_party/tiptap"
	if _, err := os.Stat(packages + "/node_modules/.lock"); err != nil {
		t.Fatalf("run scripts/tiptap.sh, which fetches the packages: %v", err)
	}
	w, r := newWriters(t), rand.New(rand.NewPCG(1, 2))
	var documents []any
	accepted := 0
	for range 16 {
		w.create(everyBlock()...)
		for range 2 {
			for i := range 24 {
				if w.scribble(i%3, r) {
					accepted++
				}
			}
			w.sync()
		}
		_, content := asJSON(t, w.view(0, nil)["content"])
		if _, other := asJSON(t, w.view(2, nil)["content"]); !reflect.DeepEqual(content, other) {
			t.Fatalf("two members differ: %v and %v", content, other)
		}
		documents = append(documents, content)
	}
	if accepted < 10*len(documents) {
		t.Fatalf("only %d edits were accepted", accepted)
	}

	input, _ := asJSON(t, documents)
	cmd := exec.Command("node", "testdata/tiptap/edit.mjs", packages)
	cmd.Stdin, cmd.Stderr = bytes.NewBufferString(input), os.Stderr
	var results []struct{ Loaded, Edited object }
	output, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(output, &results)
	}
	if err != nil || len(results) != len(documents) {
		t.Fatalf("TipTap gave %d results: %v", len(results), err)
	}
	for i, result := range results {
		if !reflect.DeepEqual(any(result.Loaded), documents[i]) || reflect.DeepEqual(result.Edited, result.Loaded) {
			t.Errorf("document %d changed on loading, or not on editing:\n%v\n%v", i, documents[i], result.Loaded)
		}
		w.create()
		for _, top := range result.Edited["content"].([]any) { // each goes before the new document's empty paragraph
			text, _ := asJSON(t, top)
			w.edit(0, len(w.view(0, nil)["blocks"].([]any))-1, "insert", object{"content": text, "before": true})
		}
		w.edit(0, len(w.view(0, nil)["blocks"].([]any))-1, "delete", nil)
		w.sync()
		if text, got := asJSON(t, w.view(1, nil)["content"]); !reflect.DeepEqual(got, any(withHardBreaks(result.Edited))) {
			want, _ := asJSON(t, result.Edited)
			t.Errorf("document %d: TipTap wrote\n%s\nand the node shows\n%s", i, want, text)
		}
	}
	t.Logf("%d documents after %d concurrent edits", len(documents), accepted)
}
