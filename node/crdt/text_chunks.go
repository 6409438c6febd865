package crdt

import "strings"

// chunkChars is the most visible characters in a chunk.
const chunkChars = 512

// chunks holds the visible text of the largest subtrees of runs that fit in a chunk, by their roots. An entry is valid while
// its root has the flag unchanged.
type chunks map[uint32]string

// String returns the visible text. Beside copying that, it reads only the chunks that have changed since the last call.
func (t *Text) String() string {
	if t.loaded.unchanged {
		return t.loaded.text
	}
	if t.visible() <= chunkChars {
		t.chunks = nil
		return t.textUnder(t.root)
	}
	before := t.chunks
	t.chunks = make(chunks, len(before))
	pieces := make([]string, 0, 3*len(before))
	add := func(s string) { pieces = append(pieces, s) }
	t.eachChunk(t.root, before, add)
	return strings.Join(pieces, "")
}

// eachChunk passes the visible text of a subtree to f, and keeps its chunks.
func (t *Text) eachChunk(r uint32, before chunks, f func(string)) {
	switch x := &t.runs[r]; {
	case x.sumVisible == 0:
	case x.sumVisible > chunkChars:
		t.eachChunk(x.low, before, f)
		if x.hidden() == 0 {
			t.read(x.start, x.n, f)
		}
		t.eachChunk(x.high, before, f)
	default:
		text, kept := before[r]
		if !kept || !x.unchanged {
			text = t.textUnder(r)
		}
		x.unchanged = true
		t.chunks[r] = text
		f(text)
	}
}

// textUnder returns the visible text of a subtree.
func (t *Text) textUnder(r uint32) string {
	if r == 0 {
		return ""
	}
	var b strings.Builder
	b.Grow(int(t.runs[r].sumVisible))
	t.eachUnder(r, func(s string) { b.WriteString(s) })
	return b.String()
}

// eachUnder passes the visible text of a subtree to f in pieces. It skips the subtrees that have none.
func (t *Text) eachUnder(r uint32, f func(string)) {
	for ; r != 0 && t.runs[r].sumVisible > 0; r = t.runs[r].high {
		x := &t.runs[r]
		t.eachUnder(x.low, f)
		if x.hidden() == 0 {
			t.read(x.start, x.n, f)
		}
	}
}
