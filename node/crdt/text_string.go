package crdt

import "strings"

// shortText is the most visible characters of a text that String reads whole, and of which it keeps nothing.
const shortText = 512

// lastString is a result of String, and says which part of it each run gave.
type lastString struct {
	text  string
	sizes []runSize // by run; zero for one that was added since
}

// runSize is the bytes of a run, and of its subtree, in lastString.text.
type runSize struct{ own, subtree uint32 }

// String returns the visible text. It reads only the runs that have changed since the last call, and copies the rest.
func (t *Text) String() string {
	if t.loaded.unchanged {
		return t.loaded.text
	}
	if t.visible() <= shortText {
		t.lastString = nil
		return t.readAll()
	}
	s := splice{Text: t, isFirst: t.lastString == nil}
	if s.isFirst {
		t.lastString = new(lastString)
	}
	last := t.lastString
	last.sizes = append(last.sizes, make([]runSize, len(t.runs)-len(last.sizes))...)
	s.addSubtree(t.root)
	s.flush()
	last.text = strings.Join(s.pieces, "")
	return last.text
}

// splice makes the visible text from the last one. Runs never change their order, so it passes over both texts together.
type splice struct {
	*Text
	isFirst  bool // there is no last text, whatever the flags of the runs say
	pieces   []string
	from, to uint32 // the part of the last text that follows the pieces
}

// addSubtree adds the text of a subtree, and returns its size.
func (s *splice) addSubtree(r uint32) uint32 {
	if r == 0 {
		return 0
	}
	x, size := &s.runs[r], &s.lastString.sizes[r]
	if x.unchanged && !s.isFirst {
		s.to += size.subtree
		return size.subtree
	}
	low := s.addSubtree(x.low)
	if x.sameText && !s.isFirst {
		s.to += size.own
	} else {
		size.own = s.replace(x, size.own)
	}
	high := s.addSubtree(x.high)
	size.subtree = low + size.own + high
	x.unchanged = true
	x.sameText = true
	return size.subtree
}

// replace adds the text of a run in place of the next bytes of the last text, and returns its size.
func (s *splice) replace(x *run, replaced uint32) (size uint32) {
	s.flush()
	s.to += replaced
	s.from = s.to
	if x.hidden() == 0 {
		s.read(x.start, x.n, func(piece string) {
			s.pieces = append(s.pieces, piece)
			size += uint32(len(piece))
		})
	}
	return size
}

func (s *splice) flush() {
	if s.from < s.to {
		s.pieces = append(s.pieces, s.lastString.text[s.from:s.to])
	}
}

// readAll returns the visible text from the runs alone.
func (t *Text) readAll() string {
	var b strings.Builder
	b.Grow(t.Len())
	t.eachUnder(t.root, func(s string) { b.WriteString(s) })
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
