package crdt

// children are lists of chars by their parent. Go's maps take three times the memory, and most of the time in which a text is
// loaded.
type children struct {
	at      Table // of parents
	parents []char
	lists   [][]char
}

func hashOfChar(c char) uint64 { return uint64(c) * 0x9e3779b97f4a7c15 >> 32 }

func (l *children) find(parent char) (uint32, bool) {
	return l.at.Find(hashOfChar(parent), func(i uint32) bool { return l.parents[i] == parent })
}

// childrenFor has room for the lists of so many parents, and for some that will come.
func childrenFor(n int) children {
	n += n/8 + 8
	return children{tableFor(n), make([]char, 0, n), make([][]char, 0, n)}
}

// of is a parent's list; nil if there is none.
func (l *children) of(parent char) []char {
	if i, ok := l.find(parent); ok {
		return l.lists[i]
	}
	return nil
}

func (l *children) put(parent char, list []char) {
	if i, ok := l.find(parent); ok {
		l.lists[i] = list
		return
	}
	l.add(parent, list)
}

// add is put for a parent that has no list.
func (l *children) add(parent char, list []char) {
	l.at.Add(hashOfChar(parent), func(i uint32) uint64 { return hashOfChar(l.parents[i]) })
	l.parents, l.lists = append(l.parents, parent), append(l.lists, list)
}
