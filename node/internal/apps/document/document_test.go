package document

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// replica is a graph with one author. Its operations pass through the real decoder, which enforces their limits.
type replica struct {
	*graph.Graph
	store *op.Store
	last  op.Header
	count int
	log   []*op.Operation
}

func newReplica() *replica {
	return &replica{
		Graph: graph.New(func(*op.Operation) bool { return true }), store: op.NewStore(1 << 20),
		last: op.Header{Format: 1, Incarnation: 1, Seq: 1, Clock: 1, Schema: 4, Prev: op.ID{1}},
	}
}

func (r *replica) commit(t testing.TB, d *op.Draft) op.ID {
	device := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	d.Kind, r.last.Device = "create_document", op.KeyOf(device)
	r.last.Seq++
	r.last.Clock++
	o, err := r.store.Sign(r.last, d.Body(), device)
	if err != nil || !o.Known {
		t.Fatalf("a draft of %d mutations and %d bytes is invalid: %v", len(d.Mutations), len(d.Body()), err)
	}
	r.Apply(o, op.Key{}, false)
	r.last.Prev = o.ID
	r.count++
	r.log = append(r.log, o)
	return o.ID
}

func (r *replica) write(t testing.TB, content Node) op.Element {
	w := NewWriter("title", content)
	for !w.Done() {
		var d op.Draft
		w.Fill(&d)
		w.Signed(r.commit(t, &d))
	}
	return w.Document()
}

func (r *replica) read(document op.Element) (n Node) {
	source := func(op.Element) *graph.Graph { return r.Graph }
	NewLayout(source, Line{Document: document, Schema: ChangesSchema}).WithTree(source, func(t *Tree, _ *crdt.Text) {
		n = withoutPlaceholders(t.Root).Node()
	})
	return n
}

func withoutPlaceholders(b *Block) *Block {
	b.Children = slices.DeleteFunc(b.Children, func(child *Block) bool { return withoutPlaceholders(child).Placeholder })
	return b
}

func node(nodeType string, content ...string) string {
	return fmt.Sprintf(`{"type":%q,"content":[%s]}`, nodeType, strings.Join(content, ","))
}

func marked(text string, marks ...string) string {
	quoted, _ := json.Marshal(text)
	return fmt.Sprintf(`{"type":"text","text":%s,"marks":[%s]}`, quoted, strings.Join(marks, ","))
}

func link(href string) string { return fmt.Sprintf(`{"type":"link","attrs":{"href":%q}}`, href) }

func repeat(n int, items ...string) string {
	return strings.TrimSuffix(strings.Repeat(strings.Join(items, ",")+",", n), ",")
}

func quoted(levels int) string {
	s := node(Paragraph, marked("deep", link("x")))
	for range levels {
		s = node(Blockquote, s)
	}
	return node(Doc, s)
}

const bold = `{"type":"bold"}`

func sample() string {
	p := node(Paragraph, marked("plain "), marked("bold\n", bold), marked("both", link("https://example.org"), bold))
	return node(Doc, `{"type":"heading","attrs":{"level":2},"content":[{"type":"text","text":"Ж🙂"}]}`, p,
		node(BulletList, node(ListItem, p, node(OrderedList, node(ListItem)))), node(CodeBlock, marked("a\nb")), node(HorizontalRule),
		`{"type":"image","attrs":{"width":3,"src":"sha256:`+strings.Repeat("ab", 32)+`"}}`,
		node(Table, node(TableRow, `{"type":"tableHeader","attrs":{"rowspan":2,"colwidth":[90]}}`), node(TableRow)))
}

func roundTrip(t *testing.T, content Node) (operations int) {
	r := newReplica()
	if got := r.read(r.write(t, content)); !reflect.DeepEqual(got, content) {
		t.Fatalf("wrote %.2000s\n read %.2000s", fmt.Sprint(content), fmt.Sprint(got))
	}
	return r.count
}

func TestContentOfAnySizeIsReadBack(t *testing.T) {
	for name, c := range map[string]struct {
		json       string
		operations int // at least
	}{
		"every type":  {sample(), 1},
		"empty":       {node(Doc), 1},
		"deepest":     {quoted(MaxNesting), 1},
		"long text":   {node(Doc, node(Paragraph, marked(strings.Repeat("ж🙂a", 40_000), bold))), 5},
		"many marks":  {node(Doc, node(Paragraph, repeat(900, marked("a", bold), marked("b", link("x"))))), 8},
		"long links":  {node(Doc, node(Paragraph, repeat(80, marked("a", link(strings.Repeat("x", 2048))), marked(" ")))), 3},
		"large table": {node(Doc, node(Table, repeat(60, node(TableRow, repeat(5, node(TableCell, node(Paragraph, marked("c")))))))), 8},
	} {
		t.Run(name, func(t *testing.T) {
			content, err := Parse([]byte(c.json))
			if err != nil {
				t.Fatal(err)
			}
			if n := roundTrip(t, content); n < c.operations {
				t.Errorf("took %d operations, want at least %d", n, c.operations)
			}
		})
	}
}

func TestListingHasTheVerticesOfTheGraph(t *testing.T) {
	content, _ := Parse([]byte(sample()))
	r, entries := newReplica(), List(content)
	ids := []op.Element{r.write(t, content)}
	for _, relation := range r.ByType(BlockOf) {
		edge, _ := r.Get(relation)
		vertex, _ := r.Get(edge.From)
		if e := entries[len(ids)]; e.Vertex != vertex.Type || ids[e.Parent] != edge.To {
			t.Errorf("entry %d is %+v, but the graph has a %s of %s", len(ids), e, vertex.Type, edge.To)
		}
		ids = append(ids, edge.From)
	}
	if p := entries[2]; len(ids) != len(entries) || p.Text != "plain bold\nboth" || len(p.Marks) != 2 || p.Marks[0].From != 6 || p.Marks[0].To != 15 {
		t.Errorf("%d entries for %d vertices; the paragraph is %+v", len(entries), len(ids), p)
	}
}

func TestParseRefuses(t *testing.T) {
	for want, json := range map[string]string{
		"not ProseMirror JSON":     `{"type":"doc"`,
		"more follows":             node(Doc) + "{}",
		"unknown field":            `{"type":"doc","id":1}`,
		"exceeded max depth":       strings.Repeat(`{"content":[`, 6000),
		"root must be a doc":       node(Paragraph),
		`cannot contain a "video"`: node(Doc, node("video")),
		"must be a text":           node(Doc, node(Paragraph, node(Image))),
		"marks must be distinct":   node(Doc, node(Paragraph, marked("a", bold, bold))),
		"integer from 1 to 6":      node(Doc, `{"type":"heading","attrs":{"level":7}}`),
		"sha256:":                  node(Doc, `{"type":"image","attrs":{"src":"https://example.org/a.png"}}`),
		`no attribute "color"`:     node(Doc, `{"type":"paragraph","attrs":{"color":1}}`),
	} {
		if _, err := Parse([]byte(json)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: got %v, want an error with %q", json, err, want)
		}
	}
	for _, json := range []string{quoted(MaxNesting + 1), node(Doc) + strings.Repeat(" ", MaxJSON)} {
		if _, err := Parse([]byte(json)); !errors.Is(err, ErrLimit) {
			t.Errorf("%.80s: got %v, want ErrLimit", json, err)
		}
	}
}

// FuzzParse checks that any input is refused, or has a normal form that is stable and survives the graph.
func FuzzParse(f *testing.F) {
	for _, seed := range []string{sample(), quoted(MaxNesting), node(Doc, node(Table), node(Paragraph, marked("\U000F0001")))} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		content, err := Parse(data)
		if err != nil {
			return
		}
		encoded, _ := json.Marshal(content)
		if again, err := Parse(encoded); err != nil || !reflect.DeepEqual(again, content) {
			t.Fatalf("the normal form %s is not stable: %v", encoded, err)
		}
		roundTrip(t, content)
	})
}
