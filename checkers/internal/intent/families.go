package intent

import "slices"

// families groups the blocks between which splits and merges may have moved text.
type families struct {
	next    map[id]id // towards the block that names a family
	base    *families // smaller ones that these join, or nil; they must not change meanwhile
	unknown bool      // some split or merge may have joined any two
}

func newFamilies(base *families) *families { return &families{next: map[id]id{}, base: base} }

func (f *families) of(b id) id {
	if f.base != nil {
		b = f.base.of(b)
	}
	return f.root(b)
}

// root also shortens the path from a block.
func (f *families) root(b id) id {
	next, joined := f.next[b]
	if !joined {
		return b
	}
	root := f.root(next)
	if root != next {
		f.next[b] = root
	}
	return root
}

func (f *families) join(a, b id) {
	a, b = f.of(a), f.of(b)
	if a != b {
		f.next[a] = b
	}
}

func (f *families) related(a, b id) bool { return a == b || f.of(a) == f.of(b) }

// kinship is what a document keeps of its families from view to view.
type kinship struct {
	certain      *families   // by accepted splits and merges
	orphans      []id        // the blocks whose creator is not known yet
	createdAt    map[id][]id // the blocks that no split created, by the block that their creator named
	placeholders []id        // the blocks that were ever shown as one
}

// families returns those of the blocks that a view or an edit names. It counts proposed edits too, since a later edit of
// the same branch may name their blocks. The result is valid until the next request or reply.
func (d *document) families() *families {
	k, open := &d.kinship, d.openEdits()
	k.orphans = slices.DeleteFunc(k.orphans, d.adopt)
	f := newFamilies(k.certain)
	f.unknown = slices.ContainsFunc(d.blindMerges, (*edit).mayCount)
	for _, e := range open {
		switch {
		case e.into != id{}:
			f.join(e.block, e.into)
		case e.op == "split" || d.placeholders[e.block]:
			f.unknown = f.unknown || e.mayCount()
		}
	}
	for _, placeholder := range k.placeholders {
		for _, b := range k.createdAt[placeholder] {
			if d.placeholders[placeholder] && holdsText(d.kinds[b]) {
				f.join(b, placeholder)
			}
		}
	}
	return f
}

// adopt notes where a block comes from, and reports whether that is known.
func (d *document) adopt(b id) bool {
	k, creator := &d.kinship, d.creator(b)
	switch {
	case creator == nil:
	case creator.op == "split":
		k.certain.join(b, creator.block)
	default:
		k.createdAt[creator.block] = append(k.createdAt[creator.block], b)
	}
	return creator != nil
}
