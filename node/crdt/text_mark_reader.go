package crdt

// markReading describes one call of Marks.
type markReading struct {
	number  uint64    // it follows that of the previous reading only if no hidden character has become visible since
	reveals uint64    // see order
	end     charCount // of the text
	ranges  int       // that it found
	lookups int       // of borders in the tree of runs
}

// markReader finds the visible stretches of tracks. If two borders have moved by the same counts since the previous reading,
// nothing was inserted or hidden between them, and so the borders between them have moved by those counts too.
type markReader struct {
	markReading
	text        *Text
	name        string // of the current track
	marked      []Marked
	hidesWinner bool
}

// landmark is a border that a reader has found.
type landmark struct {
	position uint32
	moved    charCount // since the previous reading, if wasRead is set
	wasRead  bool
}

func (t *Text) newMarkReader() markReader {
	last := t.markIndex.last
	now := markReading{number: last.number + 1, reveals: t.reveals, end: t.countBefore(border{after: true})}
	if last.number == 0 || last.reveals != t.reveals {
		now.number++
	}
	const spare = 16
	return markReader{markReading: now, text: t, marked: make([]Marked, 0, last.ranges+spare)}
}

// addTrack appends the ranges of a track, ascending.
func (r *markReader) addTrack(k *markTrack) {
	r.name = k.name
	end := landmark{position: r.end.visible, moved: r.end.minus(r.text.markIndex.last.end), wasRead: true}
	r.add(k.stretches, landmark{wasRead: true}, end)
}

// add appends the ranges of consecutive stretches, which reach from one border to another. Halving them passes over deleted
// text in logarithmic time.
func (r *markReader) add(stretches []stretch, from, to landmark) {
	switch {
	case from.position == to.position:
	case len(stretches) > 1:
		half := len(stretches) / 2
		middle := r.locate(&stretches[half], from, to)
		r.add(stretches[:half], from, middle)
		r.add(stretches[half:], middle, to)
	case stretches[0].winner.op != nil:
		s := &stretches[0]
		r.hidesWinner = r.hidesWinner || r.text.isHiddenMark(s.winner)
		r.marked = appendMarked(r.marked, Marked{int(from.position), int(to.position), r.name, s.value})
	}
}

// locate finds the start of a stretch, which lies between two borders.
func (r *markReader) locate(s *stretch, from, to landmark) landmark {
	before, wasRead := s.at, s.readIn == r.number-1
	if wasRead && from.wasRead && to.wasRead && from.moved == to.moved {
		s.at = before.plus(from.moved)
	} else {
		s.at = r.text.countBefore(s.from)
		r.lookups++
	}
	s.readIn = r.number
	return landmark{position: s.at.visible, moved: s.at.minus(before), wasRead: wasRead}
}
