package crdt

// children are sorted lists of chars. A run holds the numbers of its own, from 1: only its first char has left children, and only
// its last one other right children than the next char.
type children [][]char

// of is the list of a number; nil for 0.
func (l children) of(list uint32) []char {
	if list == 0 {
		return nil
	}
	return l[list-1]
}

// put replaces a list, or gives it a number.
func (l *children) put(list *uint32, siblings []char) {
	if *list == 0 {
		*l = push(*l, nil)
		*list = uint32(len(*l))
	}
	(*l)[*list-1] = siblings
}

// lefts are the left children of a char.
func (t *Text) lefts(c char) []char {
	if x := &t.runs[t.where[c]]; x.start == c {
		return t.children.of(x.lefts)
	}
	return nil
}

// rights are the right children of the last char of a run, or of the start; nil where they are just the next char.
func (t *Text) rights(c char) []char {
	if t.root == 0 {
		return nil
	}
	return t.children.of(t.runs[t.where[c]].rights)
}
