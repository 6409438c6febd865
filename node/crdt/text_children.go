package crdt

// children holds sorted lists of child chars, numbered from 1. A run stores the numbers of its two lists: only its
// first char can have left children, and only its last char can have right children other than the next char.
type children [][]char

// of returns the list with the given number, or nil for 0.
func (l children) of(list uint32) []char {
	if list == 0 {
		return nil
	}
	return l[list-1]
}

// put stores a list, and assigns it a number if it has none.
func (l *children) put(list *uint32, siblings []char) {
	if *list == 0 {
		*l = push(*l, nil)
		*list = uint32(len(*l))
	}
	(*l)[*list-1] = siblings
}

// lefts returns the left children of a char.
func (t *Text) lefts(c char) []char {
	if x := &t.runs[t.runOf[c]]; x.start == c {
		return t.children.of(x.lefts)
	}
	return nil
}

// rights returns the right children of the last char of a run, or of the start. It is nil if the only child is the next
// char.
func (t *Text) rights(c char) []char {
	if t.root == 0 {
		return nil
	}
	return t.children.of(t.runs[t.runOf[c]].rights)
}
