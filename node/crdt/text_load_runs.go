package crdt

import (
	"math/bits"
	"unicode/utf8"
)

// hidden reads which characters are deleted, and how many times.
func (l *loader) hidden() {
	c, again := &l.columns[colHidden], l.rle(colAgain)
	l.deleted = make([]deletedChars, 0, len(c.b))
	for at, in := char(1), false; len(c.b) > 0 || in; in = !in {
		n := char(c.upTo(uint64(l.chars + 1 - at)))
		if n == 0 && (at > 1 || in) {
			c.fail("a range of none")
			return
		}
		if !in {
			at += n
			continue
		}
		for end := at + n; at < end; {
			if !again.more() || again.value >= 1<<32-1 {
				again.fail("characters are missing, or deleted too often")
				return
			}
			took := min(uint64(end-at), again.n)
			again.n -= took
			l.deleted = append(l.deleted, deletedChars{at, uint32(again.value) + 1}, deletedChars{at + char(took), 0})
			l.cuts.set(at)
			at += char(took)
			l.cuts.set(at)
		}
	}
	if again.n > 0 {
		again.fail("more characters than are deleted")
	}
	for i := range l.t.loaded.batches {
		if x := &l.t.loaded.batches[i]; x.void {
			l.cuts.set(x.base)
			l.cuts.set(x.base + char(x.n*x.charsPerOp))
		}
	}
}

// savedRun is a run as Save wrote it, before later insertions split it.
type savedRun struct {
	start, before, left, right char
	explicitOrigins            bool // its origins are not its neighbours
}

// places puts the characters in document order. Each saved run is linked in between two neighbours, so no search is
// needed. If the neighbours are its origins, that is where FugueMax puts it. If any run has other origins, the whole
// tree is validated.
func (l *loader) places() {
	all, explicit := l.readRuns()
	if l.columns[colRuns].failure != "" || l.columns[colPlaces].failure != "" || l.columns[colOrigins].failure != "" || l.chars == 0 {
		return
	}
	l.makeRuns()
	t := l.t
	next := make([]uint32, len(t.runs))
	for k := range all {
		s := &all[k]
		first, last := t.runOf[s.start], uint32(len(t.runs)-1)
		if k+1 < len(all) {
			last = t.runOf[all[k+1].start] - 1
		}
		p := t.runOf[s.before]
		if after := next[p]; !s.explicitOrigins {
			s.left, s.right = s.before, t.runs[after].start
		} else if s.left == s.before && s.right == t.runs[after].start {
			l.columns[colOrigins].fail("the neighbours of character %d are no exception", s.start)
			return
		}
		next[last], next[p] = next[p], first
		for r := first; r <= last; r++ {
			x := &t.runs[r]
			if x.left, x.right = x.start-1, s.right; r < last {
				next[r] = r + 1
			}
		}
		t.runs[first].left = s.left
	}
	forks := make(bitmap, len(l.cuts)) // characters with right children other than the next char
	lefts := 0
	for k := range all {
		s := &all[k]
		if s.right != 0 && t.leftOf(s.right) == s.left {
			t.runs[t.runOf[s.start]].flags |= onLeft
			lefts++
		} else if s.start != s.left+1 {
			forks.set(s.left)
		} else if k > 0 && s.before == s.left && s.right == all[k-1].right {
			l.columns[colRuns].fail("character %d does not begin one", s.start)
			return
		}
	}
	l.buildTrees(next, forks, lefts)
	if explicit && !t.validTree(next) {
		l.columns[colOrigins].fail("the characters are not where these put them")
	}
}

// readRuns reads the saved runs, and reports whether any has origins other than its neighbours.
func (l *loader) readRuns() (all []savedRun, explicit bool) {
	runs, places, origins := &l.columns[colRuns], &l.columns[colPlaces], &l.columns[colOrigins]
	all = make([]savedRun, 0, len(runs.b))
	same := int64(-1) // stretches before the next odd one
	if len(origins.b) > 0 {
		same = int64(origins.upTo(uint64(l.chars)))
	}
	for c := char(1); c <= l.chars; {
		n := char(runs.upTo(uint64(l.chars + 1 - c)))
		s := savedRun{start: c, before: c - 1 - char(places.upTo(uint64(c-1)))}
		if n == 0 {
			runs.fail("a run of none")
		}
		if runs.failure != "" || places.failure != "" {
			return all, explicit
		}
		if same == 0 {
			for _, x := range [...]*char{&s.left, &s.right} {
				to := int64(c) - unzigzag(origins.uint())
				if to < 0 || to > int64(l.chars) {
					origins.fail("character %d is none", to)
					return all, explicit
				}
				*x = char(to)
			}
			s.explicitOrigins, explicit = true, true
			l.cuts.set(s.left + 1)
			if len(origins.b) > 0 {
				same = int64(origins.upTo(uint64(l.chars))) + 1
			}
		}
		same--
		l.cuts.set(c)
		l.cuts.set(s.before + 1)
		all = append(all, s)
		c += n
	}
	if same >= 0 {
		origins.fail("there are no more runs")
	}
	return all, explicit
}

// makeRuns splits the characters into runs, in ascending order.
func (l *loader) makeRuns() {
	t := l.t
	const limit = 1024 // characters per run; bounds the scan for a character in non-ASCII text
	for c := char(limit); c <= l.chars; c += limit {
		l.cuts.set(c)
	}
	n := l.cuts.count()
	t.runs = make([]run, n, n+n/8+8) // with spare capacity for later edits
	t.runOf = make([]uint32, l.chars+1, int(l.chars)+int(l.chars)/8+64)
	r, start, deleted, times := uint32(0), char(0), l.deleted, uint32(0)
	for w, word := range l.cuts {
		for ; word != 0; word &= word - 1 {
			c := char(w*64 + bits.TrailingZeros64(word))
			for ; len(deleted) > 0 && deleted[0].from == start; deleted = deleted[1:] {
				times = deleted[0].times
			}
			x := &t.runs[r]
			x.start, x.n, x.deletions = start, uint32(c-start), times
			for ; start < c; start += 8 { // the next run overwrites any excess
				to := t.runOf[start:][:8]
				to[0], to[1], to[2], to[3], to[4], to[5], to[6], to[7] = r, r, r, r, r, r, r, r
			}
			r, start = r+1, c
		}
	}
	for i := range t.loaded.batches {
		if x := &t.loaded.batches[i]; x.void && x.charsPerOp > 0 {
			for r := t.runOf[x.base]; r < uint32(len(t.runs)) && t.runs[r].start < x.base+char(x.n*x.charsPerOp); r++ {
				t.runs[r].flags |= isVoid
			}
		}
	}
}

// buildTrees builds the balanced tree of runs and the FugueMax child lists.
func (l *loader) buildTrees(next []uint32, forks bitmap, lefts int) {
	t := l.t
	room := make([]char, lefts+forks.count()) // backing array for single-element lists
	t.children = make(children, 0, len(room)+len(room)/8+8)
	l.runOrder = make([]uint32, 0, len(next))
	for r := next[0]; r != 0; r = next[r] {
		l.runOrder = append(l.runOrder, r)
		var list *uint32
		x := &t.runs[r]
		if x.flags&onLeft != 0 {
			list = &t.runs[t.runOf[x.right]].lefts
		} else if forks.has(x.left) {
			list = &t.runs[t.runOf[x.left]].rights
		} else {
			continue
		}
		siblings := t.children.of(*list)
		if siblings == nil {
			siblings, room = room[:0:1], room[1:]
		}
		t.children.put(list, append(siblings, x.start))
	}
	t.root = t.balance(l.runOrder, 0)
}

// text reads the content of the visible characters.
func (l *loader) text() {
	c, t := &l.columns[colText], l.t
	p := &t.loaded
	p.text, c.b, p.unchanged = string(c.b), nil, true
	if n := utf8.RuneCountInString(p.text); n != t.Len() || !utf8.ValidString(p.text) {
		c.fail("%d characters of UTF-8, not %d", n, t.Len())
		return
	} else if l.chars == 0 {
		return
	}
	ascii := len(p.text) == t.Len()
	p.runTexts = make([]runText, len(t.runs))
	at := uint32(0)
	for _, r := range l.runOrder {
		x := &t.runs[r]
		from := at
		if x.hidden() != 0 {
		} else if at += x.n; !ascii {
			at = from + uint32(len(substring(p.text[from:], 0, 0, x.n)))
		}
		p.runTexts[r] = runText{x.start, x.visible(), from, at}
	}
}

// validTree reports whether an in-order walk of the FugueMax tree visits all characters in document order, and all
// siblings are sorted.
func (t *Text) validTree(next []uint32) bool {
	type step struct {
		c    char
		here bool // its left children have been visited
	}
	expected := next[0]
	var path []step
	descend := func(siblings []char) {
		for i := len(siblings) - 1; i >= 0; i-- {
			path = append(path, step{siblings[i], false})
		}
	}
	right := func(c char) bool {
		siblings := t.rights(c)
		if siblings == nil {
			if n := t.onlyRight(c); n != 0 {
				siblings = []char{n}
			}
		}
		for i := 1; i < len(siblings); i++ {
			if a, b := t.originRank(t.rightOf(siblings[i-1])), t.originRank(t.rightOf(siblings[i])); a < b || a == b && t.compareKeys(siblings[i-1], siblings[i]) >= 0 {
				return false
			}
		}
		descend(siblings)
		return true
	}
	if !right(0) {
		return false
	}
	for len(path) > 0 {
		s := path[len(path)-1]
		path = path[:len(path)-1]
		if !s.here {
			siblings := t.lefts(s.c)
			for i := 1; i < len(siblings); i++ {
				if t.compareKeys(siblings[i-1], siblings[i]) >= 0 {
					return false
				}
			}
			path = append(path, step{s.c, true})
			descend(siblings)
			continue
		}
		x := &t.runs[expected]
		if expected == 0 || x.start != s.c {
			return false
		}
		expected = next[expected]
		// The char after x.left, unless it is a left child, cannot have x as its right origin: it would be x's left
		// child.
		if c := x.left + 1; x.start != c && c <= t.chars() && t.leftOf(c) == x.left && t.rightOf(c) == x.start && !t.isLeft(c) {
			return false
		}
		if !right(x.end()) {
			return false
		}
	}
	return expected == 0
}
