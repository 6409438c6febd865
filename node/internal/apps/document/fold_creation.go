package document

import "slices"

// creation is the leaves that one operation created.
type creation struct {
	leaves []*element
	undone bool
	twins  []*creation // of the first among equal concurrent creations: all of them
	first  *creation   // nil unless it has twins
}

// layOut places the leaves of the operations before the first recorded one. Their containers are in the order of their first
// leaves in the body.
func (f *folder) layOut(segments []*segment) {
	lead := f.segments[0]
	f.begin(lead, &creation{})
	f.insert(f.root, lead.own, nil)
	firstLeaf, ranks := map[*element]int{}, map[*segment][]int{}
	for _, s := range segments {
		for e := s.own; e != f.root; e = e.origin {
			if firstLeaf[e] == 0 {
				firstLeaf[e] = s.index
			}
			ranks[s] = append(ranks[s], firstLeaf[e])
		}
		slices.Reverse(ranks[s])
	}
	slices.SortFunc(segments, func(a, b *segment) int { return slices.Compare(ranks[a], ranks[b]) })
	previous := lead
	for _, s := range segments {
		f.begin(s, &creation{undone: f.IsUndone(s.created.ID)})
		f.attach(s.own, place{after: previous.own})
		if s.isSplit() && previous.own.origin == s.own.origin {
			set(f, &s.root, previous.root)
		}
		previous = s
	}
}

// begin makes a segment a leaf of its own.
func (f *folder) begin(s *segment, made *creation) {
	set(f, &s.leaf, s.own)
	set(f, &s.own.segments, []*segment{s})
	set(f, &s.own.made, made)
	made.leaves = append(made.leaves, s.own)
}

// create places the markers of the current operation. c is nil if that did not record where they go.
func (f *folder) create(c *Change) {
	made := &creation{undone: f.IsUndone(f.op)}
	var at place
	if c != nil {
		at = f.placeOf(*c)
	}
	for _, s := range f.markers[f.op] {
		if s.leaf != nil {
			continue
		}
		if s.isSplit() && s.own.Type != TableRow && f.split(s, made, c) {
			continue
		}
		if at.after == nil {
			at.after = f.before(s).leaf
		}
		f.begin(s, made)
		f.attach(s.own, at)
		at = place{after: s.own, owner: at.owner}
	}
	if c != nil && len(c.Data) > 0 && len(made.leaves) > 0 && !made.undone {
		f.register(string(c.Data), made)
	}
}

// twinOf returns the concurrent creation that the current operation repeats, or nil.
func (f *folder) twinOf(signature string) *creation {
	first := f.twins[signature]
	if first == nil || f.hasSeen(first.leaves[0].id.Op()) {
		return nil
	}
	return first
}

func (f *folder) register(signature string, made *creation) {
	first := f.twinOf(signature)
	switch {
	case first == nil:
		before := f.twins[signature]
		if f.step != nil {
			f.step.rollback = append(f.step.rollback, func() { f.twins[signature] = before })
		}
		f.twins[signature] = made
	case first.twins == nil:
		set(f, &first.first, first)
		set(f, &first.twins, []*creation{first})
		fallthrough
	default:
		made.first = first
		set(f, &first.twins, append(first.twins, made))
	}
}

// before returns the placed segment to which the current operation's author saw the text before a marker belong.
func (f *folder) before(s *segment) *segment {
	for _, p := range slices.Backward(f.segments[1:s.index]) {
		if p.leaf != nil && !p.isGone && !slices.ContainsFunc(p.deletedBy, f.hasSeen) {
			return p
		}
	}
	return f.segments[0]
}

// split gives a new marker the rest of the leaf before it, and reports whether it could.
func (f *folder) split(s *segment, made *creation, c *Change) bool {
	source := f.before(s)
	leaf := source.leaf
	if leaf.Type == TableRow {
		return false
	}
	inherits := source.own.origin == s.own.origin
	if inherits {
		set(f, &s.root, source.root)
	}
	if c != nil && !c.Before && !made.undone && f.joinTwin(s, source, f.twinOf(string(c.Data))) {
		return true
	}
	f.begin(s, made)
	rest := slices.Index(leaf.segments, source) + 1
	f.take(s.own, 1, leaf.segments[rest:])
	set(f, &leaf.segments, slices.Clip(leaf.segments[:rest]))
	set(f, &s.own.needsText, source.deletedBy != nil)
	if inherits {
		set(f, &s.own.parent, leaf.parent)
		set(f, &s.own.wrapped, leaf.wrapped)
		f.insert(leaf.owner, s.own, leaf)
	} else {
		f.attach(s.own, place{after: leaf})
	}
	return true
}

// joinTwin adds a segment to the leaf that the same split by another user has made, and reports whether there is one.
func (f *folder) joinTwin(s, source *segment, first *creation) bool {
	if first == nil {
		return false
	}
	other := first.leaves[0].segment
	leaf := other.leaf
	if leaf != other.own || leaf.Type == TableRow {
		return false
	}
	at := 0
	if source.leaf == leaf {
		at = slices.Index(leaf.segments, source) + 1
	} else if other.index < s.index {
		return false
	}
	f.take(leaf, at, []*segment{s})
	set(f, &s.own.alias, leaf)
	set(f, &s.twin, other)
	set(f, &s.deletedBy, other.deletedBy)
	return true
}

// take inserts segments into a leaf.
func (f *folder) take(e *element, at int, segments []*segment) {
	set(f, &e.segments, slices.Insert(slices.Clip(e.segments), at, segments...))
	for _, s := range segments {
		set(f, &s.leaf, e)
	}
}

// rejoinSplits merges the leaves that undone operations split off back into their first parts.
func (f *folder) rejoinSplits(c Change) {
	for _, id := range c.Blocks {
		if !f.UndoneBy(id.Op(), f.op) {
			continue
		}
		for _, s := range f.markers[id.Op()] {
			if s.root != s && s.leaf == s.own && s.isLive() {
				f.rejoin(s)
			}
		}
	}
}

func (f *folder) rejoin(s *segment) {
	for _, p := range slices.Backward(f.segments[:s.index]) {
		if p.root != s.root || p.leaf == nil || p.isGone || p.leaf == s.own {
			continue
		}
		if p.isLive() {
			f.take(p.leaf, slices.Index(p.leaf.segments, p)+1, s.own.segments)
			set(f, &s.own.segments, nil)
		}
		return
	}
}
