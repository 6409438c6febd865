package node

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

// wordsPerParagraph is the length of the paragraphs of a typist's document.
const wordsPerParagraph = 36

// typist is a node whose user types in the middle of a document.
type typist struct {
	*writers
	key object
}

// newTypist writes a document in which each paragraph has a bold word.
func newTypist(t testing.TB, words int) *typist {
	w := &writers{stage: newStage(t, "ann:owner")}
	w.intercept = isReply
	p := w.add("ann", 5)
	p.boot()
	p.signIn("ann")
	filler := block("paragraph", `{"type":"text","text":"Bold","marks":[{"type":"bold"}]}`,
		`{"type":"text","text":"`+strings.Repeat(" words", wordsPerParagraph-1)+`"}`)
	w.create(filler)
	for left := words/wordsPerParagraph - 1; left > 0; left -= 30 {
		w.edit(0, 0, "insert", object{"content": block("doc", slices.Repeat([]string{filler}, min(left, 30))...)})
	}
	return &typist{w, w.on(0, words/wordsPerParagraph/2, "type", object{"at": 20, "length": 1, "text": "x"})}
}

// subscribe opens the views that the page has while it shows the document.
func (w *typist) subscribe() {
	w.peers[0].ask(20, "view_documents", object{"subscribe": true})
	w.peers[0].ask(21, "view_document", object{"subscribe": true, "document": w.document, "characters": true})
}

// press replaces a character, and lets the views follow.
func (w *typist) press() {
	w.write(0, "apply_block_op", w.key)
	w.tick(50 * time.Millisecond)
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
}
