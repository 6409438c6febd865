package kit

// cell is something that a memo can read, such as one register, one list of relations, or another memo.
type cell struct {
	first  reading    // of its readers; most cells have no other. Its memo is nil if there is none
	others *[]reading // may be nil
}

// reading is the entry with an index in a memo's sources.
type reading struct {
	memo  *memo
	index int32
}

// source is the entry with an index in a cell's readers. Each side knows its place in the other, to be removed at once.
type source struct {
	cell  *cell
	index int32
}

func (c *cell) isRead() bool { return c.first.memo != nil }

// addReader returns the index of the new entry.
func (c *cell) addReader(r reading) int32 {
	if !c.isRead() {
		c.first = r
		return 0
	}
	if c.others == nil {
		c.others = new([]reading)
	}
	*c.others = append(*c.others, r)
	return int32(len(*c.others))
}

// removeReader moves the last entry to the place of another.
func (c *cell) removeReader(index int32) {
	if c.others == nil || len(*c.others) == 0 {
		c.first = reading{}
		return
	}
	others := *c.others
	moved := others[len(others)-1]
	if index == 0 {
		c.first = moved
	} else {
		others[index-1] = moved
	}
	moved.memo.sources[moved.index].index = index
	*c.others = others[:len(others)-1]
}

// invalidate drops the values of the memos that depend on a cell.
func (c *cell) invalidate() {
	if !c.isRead() {
		return
	}
	c.first.memo.expire()
	if c.others != nil {
		for _, r := range *c.others {
			r.memo.expire()
		}
	}
}

// memo is a computed value, with what that depends on.
type memo struct {
	holder interface{ dropValue() } // of the value; nil if that must be computed
	cell
	sources []source // of its last computation, in order
	reread  int      // how many of them the current computation has read
}

// expire drops a memo's value, and those that depend on it.
func (m *memo) expire() {
	if m.holder != nil {
		m.holder.dropValue()
		m.holder = nil
		m.invalidate()
	}
}

// read records that the memo which is being computed depends on a cell. Most computations read what the last one did, and
// then nothing needs to change.
func (c *cache) read(from *cell) {
	m := c.computing
	switch {
	case m == nil || m.reread > 0 && m.sources[m.reread-1].cell == from:
	case m.reread < len(m.sources) && m.sources[m.reread].cell == from:
		m.reread++
	default:
		m.truncate(m.reread)
		m.sources = append(m.sources, source{from, from.addReader(reading{m, int32(m.reread)})})
		m.reread++
	}
}

// truncate drops all but the first n sources of a memo.
func (m *memo) truncate(n int) {
	for len(m.sources) > n {
		s := m.sources[len(m.sources)-1]
		s.cell.removeReader(s.index)
		m.sources = m.sources[:len(m.sources)-1]
	}
}
