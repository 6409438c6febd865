package appview

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/viewkeys"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// busyHost is a host at the end of a short run in which three users work in all applications.
var busyHost = sync.OnceValues(func() (Host, error) {
	s, _ := scenarios.Find("links-day")
	s.Nodes, s.Duration, s.Faults, s.Groups = 3, 20*time.Second, nil, s.Groups[:2]
	s.Work = []scenarios.Work{{Spec: &workload.Apps{Groups: []string{"owners", "people"}, Operations: 400}}}
	image := `{"type":"image","attrs":{"src":"sha256:` + strings.Repeat("0", 64) + `","alt":"diagram"}}`
	table := `{"type":"table","content":[{"type":"tableRow","content":[{"type":"tableCell","content":[{"type":"paragraph"}]}]}]}`
	s.Steps = []scenarios.Step{ // what the users make seldom, or only through an agent
		{By: "1", Do: "save_room_search", With: Fields{"phrase": "trip", "ranking": "lexical", "hits": []any{}}},
		{At: 19900 * time.Millisecond, By: "1", Do: "create_document", With: Fields{"title": "plan", "content": `{"type":"doc","content":[` + image + "," + table + `]}`}}, // too late to be edited
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		return Host{}, err
	}
	plan, err := scenarios.ReadPlan("plan", o.Plan)
	if err != nil {
		return Host{}, err
	}
	stage, err := plan.Stage()
	if err != nil {
		return Host{}, err
	}
	answers := map[string][]byte{} // the tests ask for each view many times
	return NewHost(stage, 1, true, func(query string) []byte {
		if answers[query] == nil {
			answers[query] = o.World.Inspect(1, query)
		}
		return answers[query]
	}), nil
})

func host(t *testing.T) Host {
	t.Helper()
	h, err := busyHost()
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// places returns the first page of an application, and the page of one element of each type that it shows.
func places(t *testing.T, h Host, app string) []Place {
	t.Helper()
	r, err := Open(h, "")
	if err != nil {
		t.Fatal(err)
	}
	all, seen := []Place{{App: app}}, map[string]bool{}
	for _, id := range r.query("*") {
		if s := r.summary(id); s.text("state") == "live" && appOf(s) == app && !seen[s.text("type")] {
			all, seen[s.text("type")] = append(all, Place{app, id}), true
		}
	}
	return all
}

// render returns a page as text, JSON and HTML.
func render(t *testing.T, h Host, at Place) (text, asJSON, html string) {
	t.Helper()
	var out [3]bytes.Buffer
	r, err := Open(h, "")
	if err != nil {
		t.Fatal(err)
	}
	if p, err := r.Page(at); err != nil {
		out[0].WriteString(err.Error())
	} else {
		p.WriteText(&out[0])
		p.View.WriteText(&out[0])
		if err := WriteJSON(&out[1], p.View); err != nil || !json.Valid(out[1].Bytes()) {
			t.Fatalf("%v: invalid JSON: %v", at, err)
		}
	}
	if err := WriteHTML(&out[2], h, at, url.Values{"host": {"1"}}); err != nil {
		t.Fatalf("%v: %v", at, err)
	}
	return out[0].String(), out[1].String(), out[2].String()
}

// TestPages checks that each application shows the elements of a real run, so that it reads the fields that its views have.
func TestPages(t *testing.T) {
	h := host(t)
	for _, app := range Names() {
		all := places(t, h, app)
		if len(all) == 1 {
			t.Errorf("%s: the run has none of its elements", app)
		}
		for _, at := range all {
			text, asJSON, html := render(t, h, at)
			if asJSON == "" || strings.HasPrefix(text, app+": 0 ") || !strings.Contains(text, shortID(at.Element)) || !strings.Contains(html, "app-"+app) {
				t.Errorf("%v is not shown:\n%s", at, text)
			}
		}
	}
}

// TestKeysExist builds the page of every element, and fails for a key that the pages read and no view had.
func TestKeysExist(t *testing.T) {
	r, err := Open(host(t), "")
	if err != nil {
		t.Fatal(err)
	}
	keysRead = new(viewkeys.Log)
	defer func() { keysRead = nil }()
	var all []Place
	for _, app := range Names() {
		all = append(all, Place{App: app})
	}
	for _, id := range r.query("*") {
		all = append(all, Place{Element: id})
	}
	for _, at := range all {
		_, err := r.Page(at)
		if err != nil {
			t.Errorf("%v: %v", at, err)
		}
	}
	for _, problem := range keysRead.Problems() {
		t.Error(problem)
	}
}

// forging returns a host whose views are rewritten, value by value. The key is that of the value's field.
func forging(h Host, forge func(key string, value any) any) Host {
	var rewrite func(key string, value any) any
	rewrite = func(key string, value any) any {
		switch x := value.(type) {
		case []any:
			for i := range x {
				x[i] = rewrite(key, x[i])
			}
		case map[any]any:
			keys := make([]any, 0, len(x))
			for k := range x {
				keys = append(keys, k)
			}
			slices.SortFunc(keys, func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
			for _, k := range keys {
				x[k] = rewrite(fmt.Sprint(k), x[k])
			}
		}
		return forge(key, value)
	}
	honest := h.inspect
	h.inspect = func(query string) []byte {
		answer := honest(query)
		var view any
		if !strings.HasPrefix(query, step.InspectView+" ") || len(answer) < 2 || decoder.Unmarshal(answer[2:], &view) != nil {
			return answer
		}
		body, _ := cbor.Marshal(rewrite("", view))
		return append(slices.Clone(answer[:2]), body...)
	}
	return h
}

const hostile = "\x1b[2J\r\a\u009b\u202e\"'><script>x</script><img src=x>"

var (
	htmlTag   = regexp.MustCompile(`<[^>]*>`)
	activeTag = regexp.MustCompile(`^<(script|img|iframe|link|style|object|embed|image|use)\b|\shref="[^#]|" ?(src|style|on\w+)=`)
)

func checkHarmless(t *testing.T, at Place, text, asJSON, html string) {
	t.Helper()
	if i := strings.IndexAny(text+asJSON, "\x1b\r\a\u009b\u202e"); i >= 0 {
		t.Errorf("%v: a control character reaches the terminal: %.80q", at, (text + asJSON)[max(i-40, 0):])
	}
	for _, tag := range htmlTag.FindAllString(html, -1) {
		if activeTag.MatchString(tag) {
			t.Errorf("%v: the page has %q", at, tag)
		}
	}
}

// TestHostileText replaces every text in every view, except those that select what is shown.
func TestHostileText(t *testing.T) {
	h := forging(host(t), func(key string, value any) any {
		if _, isText := value.(string); isText && !slices.Contains([]string{"state", "app", "type"}, key) {
			return hostile
		}
		return value
	})
	for _, app := range Names() {
		for _, at := range places(t, host(t), app) {
			text, asJSON, html := render(t, h, at)
			checkHarmless(t, at, text, asJSON, html)
			if !strings.Contains(text, `\x1b[2J\r\a\u009b\u202e`) || !strings.Contains(html, "&lt;script&gt;") {
				t.Errorf("%v does not show the text:\n%s", at, text)
			}
		}
	}
}

// TestForgedValues replaces some values in every view with ones of other types.
func TestForgedValues(t *testing.T) {
	values := []any{
		nil, true, hostile, -1, math.MinInt64, math.MaxInt64, uint64(math.MaxUint64), math.NaN(), 0.5, []byte{1}, make([]byte, 32), make([]byte, 33),
		[]any{}, []any{nil, []any{hostile}}, map[int]int{1: 2}, map[string]any{hostile: hostile}, cbor.Tag{Number: 99, Content: hostile},
	}
	random := rand.New(rand.NewPCG(1, 2))
	h := forging(host(t), func(key string, value any) any {
		if key != "" && random.IntN(12) == 0 {
			return values[random.IntN(len(values))]
		}
		return value
	})
	for _, app := range Names() {
		for _, at := range places(t, host(t), app) {
			text, asJSON, html := render(t, h, at)
			checkHarmless(t, at, text, asJSON, html)
		}
	}
}

func valueOf(t *testing.T, v any) Value {
	t.Helper()
	b, err := cbor.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return Value{decode(b)}
}

// TestDocument checks that links and images are shown and not followed, and that a comment's quotation is marked across marks.
func TestListKeepsItsNumbers(t *testing.T) {
	type m = map[string]any
	item := m{"type": "listItem", "content": []m{{"type": "paragraph", "content": []m{{"type": "text", "text": "x"}}}}}
	list := documentOf(valueOf(t, m{"type": "orderedList", "attrs": m{"start": 4, "type": "I"}, "content": []m{item, item}}))
	var text, html strings.Builder
	textWriter{out: &text}.node(*list, "")
	page, err := pageTemplate().Clone()
	if err == nil {
		err = page.ExecuteTemplate(&html, "node", list)
	}
	if err != nil || text.String() != "IV. x\nV. x\n" || !strings.Contains(html.String(), `<ol start="4" type="I">`) {
		t.Errorf("got %q and %q with the error %v, want the numbers IV and V", &text, &html, err)
	}
}

func TestDocument(t *testing.T) {
	type m = map[string]any
	link := []m{{"type": "link", "attrs": m{"href": "javascript:x()"}}, {"type": hostile}}
	document := documentOf(valueOf(t, m{"type": "doc", "content": []m{
		{"type": "paragraph", "content": []m{{"type": "text", "text": "see thé "}, {"type": "text", "text": "manual", "marks": link}}},
		{"type": "image", "attrs": m{"src": "https://example.invalid/a.png", "alt": hostile}},
	}}))
	document.highlight("see thé manual", "thé man")
	var text, html strings.Builder
	textWriter{out: &text}.node(*document, "")
	page, err := pageTemplate().Clone()
	if err == nil {
		err = page.ExecuteTemplate(&html, "node", document)
	}
	if err != nil {
		t.Fatal(err)
	}
	checkHarmless(t, Place{}, text.String(), "", html.String())
	for _, want := range []string{"see thé manual <javascript:x()>\n", `mark-comment ">thé </span>`, `mark-comment " title="javascript:x()">man<`, "a.png</small>"} {
		if !strings.Contains(text.String()+html.String(), want) {
			t.Errorf("want %q in:\n%s%s", want, &text, &html)
		}
	}
}

// TestLayers checks that a vertex stands to the right of its predecessors, and that a cycle still gets a layout.
func TestLayers(t *testing.T) {
	g := &Graph{
		Vertices: []Vertex{{ID: "c"}, {ID: "b"}, {ID: "a"}, {ID: "x"}, {ID: "y"}},
		Edges:    []Edge{{From: "a", To: "b"}, {From: "b", To: "c"}, {From: "a", To: "c"}, {From: "x", To: "y"}, {From: "y", To: "x"}, {From: "a", To: "none"}},
	}
	d := g.Draw()
	if b := d.Boxes; b[2].X >= b[1].X || b[1].X >= b[0].X || len(d.Lines) != 5 {
		t.Errorf("got %+v", d)
	}
	for i, a := range d.Boxes {
		if slices.ContainsFunc(d.Boxes[:i], func(b Box) bool { return a.X == b.X && max(a.Y-b.Y, b.Y-a.Y) < boxHeight }) {
			t.Errorf("box %d covers another: %+v", i, d.Boxes)
		}
	}
}

func TestNothingToShow(t *testing.T) {
	answering := func(query string, answer ...byte) Host {
		h := host(t)
		h.inspect = func(q string) []byte {
			if q == query {
				return append([]byte{step.InspectLayout}, answer...)
			}
			return host(t).inspect(q)
		}
		return h
	}
	for want, h := range map[string]Host{
		"host 1 is down":      {id: 1, inspect: host(t).inspect},
		"runs no node":        answering(step.InspectVersion),
		"replicates no space": answering(step.InspectSpaces),
	} {
		if _, err := Open(h, ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
