package node

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// wordsPerParagraph is the length of the paragraphs of a typist's document.
const wordsPerParagraph = 36

// typist is a node whose user types in the middle of a document.
type typist struct {
	*writers
	key     object
	replied int // bytes
}

// newTypist writes a document in which each paragraph has a bold word.
func newTypist(t testing.TB, words int) *typist {
	w := &typist{writers: &writers{stage: newStage(t, "ann:owner")}}
	w.intercept = func(_ *peer, e step.Effect) bool {
		r, ok := e.(*step.Reply)
		if ok {
			w.replied += len(r.Body)
		}
		return ok
	}
	p := w.add("ann", 5)
	p.boot()
	p.signIn("ann")
	filler := block("paragraph", `{"type":"text","text":"Bold","marks":[{"type":"bold"}]}`,
		`{"type":"text","text":"`+strings.Repeat(" words", wordsPerParagraph-1)+`"}`)
	w.create(filler)
	for left := words/wordsPerParagraph - 1; left > 0; left -= 30 {
		w.edit(0, 0, "insert", object{"content": block("doc", slices.Repeat([]string{filler}, min(left, 30))...)})
	}
	w.key = w.on(0, words/wordsPerParagraph/2, "type", object{"at": 20, "length": 1, "text": "x"})
	return w
}

// subscribe opens the views that the page has while it shows the document.
func (w *typist) subscribe() {
	w.peers[0].ask(20, "view_documents", object{"subscribe": true, "patches": true})
	w.peers[0].ask(21, "view_document", object{
		"subscribe": true, "patches": true, "document": w.document, "characters": true, "starts": false,
	})
}

// press replaces a character, and lets the views follow.
func (w *typist) press() {
	w.write(0, "apply_block_op", w.key)
	w.tick(50 * time.Millisecond)
}

// repliedPerKey returns the size of the replies that a keystroke causes.
func (w *typist) repliedPerKey() int {
	w.replied = 0
	w.press()
	return w.replied
}

// allocations returns the median number of objects and of bytes that a keystroke allocates.
func (w *typist) allocations() (objects, bytes uint64) {
	var counts, sizes []uint64
	for range 21 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		w.press()
		runtime.ReadMemStats(&after)
		counts = append(counts, after.Mallocs-before.Mallocs)
		sizes = append(sizes, after.TotalAlloc-before.TotalAlloc)
	}
	slices.Sort(counts)
	slices.Sort(sizes)
	return counts[len(counts)/2], sizes[len(sizes)/2]
}

func BenchmarkKeystroke(b *testing.B) {
	for _, words := range []int{36, 14_400} {
		b.Run(fmt.Sprint(words, "-words"), func(b *testing.B) {
			w := newTypist(b, words)
			w.subscribe()
			b.ReportAllocs()
			for keys := 1; b.Loop(); keys++ {
				w.press()
				if keys%200 == 0 { // a paragraph does not collect deleted characters without end
					b.StopTimer()
					w = newTypist(b, words)
					w.subscribe()
					b.StartTimer()
				}
			}
		})
	}
}

// TestTypingCostsItsBlock counts what a keystroke allocates in a short document and in one that is 400 times as long.
func TestTypingCostsItsBlock(t *testing.T) {
	short, long := newTypist(t, 36), newTypist(t, 14_400)
	_, shortBytes := short.allocations()
	_, longBytes := long.allocations()
	if longBytes > shortBytes*3/2 {
		t.Errorf("a keystroke allocates %d bytes in the long document, and %d in the short one", longBytes, shortBytes)
	}
	short.subscribe()
	long.subscribe()
	shortObjects, _ := short.allocations()
	longObjects, _ := long.allocations()
	if longObjects > shortObjects*5/4 {
		t.Errorf("with subscriptions a keystroke allocates %d objects in the long document, and %d in the short one",
			longObjects, shortObjects)
	}
	if long.repliedPerKey() > short.repliedPerKey()+16 { // larger indexes take more bytes
		t.Errorf("a keystroke's replies have %d bytes in the long document, and %d in the short one",
			long.repliedPerKey(), short.repliedPerKey())
	}
}

// TestRefreshViewsSendsChangesFirst shows that a client need not read a view again in order to see its own write.
func TestRefreshViewsSendsChangesFirst(t *testing.T) {
	w := newTypist(t, 36)
	w.subscribe()
	w.write(0, "apply_block_op", w.key)
	for _, want := range [][]uint64{{21, 30}, {30}} {
		w.peers[0].ask(30, "refresh_views", nil)
		var got []uint64
		for _, e := range w.peers[0].out.List {
			r, ok := e.(*step.Reply)
			if ok && r.Status == step.Shown && r.Request != 20 {
				got = append(got, r.Request)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the replies are to the requests %v, want %v", got, want)
		}
	}
}

// TestSplitReadsNoOtherBlock counts the objects that a split allocates in a document, and in one that is ten times as long.
func TestSplitReadsNoOtherBlock(t *testing.T) {
	cost := func(paragraphs int) uint64 {
		w := newTypist(t, paragraphs*wordsPerParagraph)
		w.key = w.on(0, paragraphs/2, "split", object{"at": 0})
		objects, _ := w.allocations()
		return objects
	}
	if short, long := cost(20), cost(200); long > short*5/4 {
		t.Errorf("a split allocates %d objects in the long document, and %d in the short one", long, short)
	}
}
