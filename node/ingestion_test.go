package node

import (
	"runtime"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// importer is a node whose parser the test plays.
type importer struct {
	*peer
	job   uint64
	reply []byte // the last
}

type importReply struct {
	State, Reason string
	Document      []byte
	Content       *ingest.Node
}

func newImporter(t *testing.T) *importer {
	g := newStage(t, "ann:owner")
	p := &importer{peer: g.add("ann", wire.Newest)}
	p.boot()
	p.signIn("ann")
	g.settle()
	g.intercept = func(_ *peer, e step.Effect) bool {
		switch e := e.(type) {
		case *step.Run:
			p.job = e.ID
		case *step.Reply:
			p.reply = e.Body
			return true
		}
		return false
	}
	return p
}

func (p *importer) lastReply() (reply importReply) {
	err := replycbor.Unmarshal(p.reply, &reply)
	if err != nil {
		p.g.t.Fatal(err)
	}
	return reply
}

func (p *importer) ingest(output []byte) importReply {
	p.ask(2, "ingest_file", map[string]any{"file": "the parser is not run"})
	p.step(&step.JobDone{ID: p.job, Out: output})
	p.g.settle()
	return p.lastReply()
}

func (p *importer) view(document []byte) *ingest.Node {
	p.ask(3, "view_document", map[string]any{"document": document})
	return p.lastReply().Content
}

func TestImportKeepsTheTypeOfAList(t *testing.T) {
	p := newImporter(t)
	reply := p.ingest([]byte(`{"content": {"type": "doc", "content": [{"type": "orderedList", "attrs": {"start": 3, "type": "a"},
		"content": [{"type": "listItem", "content": [{"type": "paragraph", "content": [{"type": "text", "text": "x"}]}]}]}]}}`))
	got := p.view(reply.Document).Content[0].Attrs
	if got != (ingest.Attrs{Start: 3, Type: "a"}) {
		t.Errorf("the list has the attributes %+v", got)
	}
	reply = p.ingest([]byte(`{"content": {"type": "doc", "content": [null]}}`))
	if reply.State != "failed" || reply.Reason != "compute" {
		t.Errorf("a faulty output gives %+v", reply)
	}
}

// parsedBook returns the parser's output for paragraphs of 50 long Tamil words, 10 of them bold, and the bytes of its text.
func parsedBook(words int) (output []byte, size int) {
	const word = "அஇஉஎகசடதப "
	root := &ingest.Node{Type: "doc"}
	plain := &ingest.Node{Type: "text", Text: strings.Repeat(word, 20)}
	bold := &ingest.Node{Type: "text", Text: strings.Repeat(word, 5), Marks: []ingest.Mark{{Type: "bold"}}}
	for range words / 50 {
		root.Content = append(root.Content, &ingest.Node{Type: "paragraph", Content: []*ingest.Node{plain, bold, plain, bold}})
	}
	return (&ingest.Result{Content: root}).Encode(), words * len(word)
}

// TestImportOfABook imports and views 500,000 words. The bytes that this allocates stand for its time.
func TestImportOfABook(t *testing.T) {
	slow.Skip(t)
	importBook := func(words int) (allocated, kept uint64) {
		output, want := parsedBook(words)
		var before, after runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&before)
		p := newImporter(t)
		reply := p.ingest(output)
		if reply.State != "done" {
			t.Fatalf("the import ends with %+v", reply)
		}
		got := 0
		for _, paragraph := range p.view(reply.Document).Content {
			for _, run := range paragraph.Content {
				got += len(run.Text)
			}
		}
		if got != want {
			t.Errorf("the view has %d bytes of text, want %d", got, want)
		}
		runtime.GC()
		runtime.ReadMemStats(&after)
		runtime.KeepAlive(p)
		return after.TotalAlloc - before.TotalAlloc, after.HeapAlloc - min(before.HeapAlloc, after.HeapAlloc)
	}
	tenth, _ := importBook(50_000)
	allocated, kept := importBook(500_000)
	t.Logf("the book allocates %d MB and keeps %d MB; a tenth of it allocates %d MB", allocated/1e6, kept/1e6, tenth/1e6)
	if allocated > 13*tenth || kept > 400e6 {
		t.Error("the import is not linear, or keeps over 400 MB")
	}
}
