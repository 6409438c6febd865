package lens

import "math/bits"

// change is what an edit did at one word of its base, or at the end.
type change struct {
	before  []string // inserted before it, with nothing deleted
	instead []string // inserted in place of the deleted words that begin with it
	kept    bool
}

// diffWords returns a change for each word of the base, and one for its end. It keeps a longest common subsequence. Which
// one is part of the graph format, and is the reason not to use a library: the common prefix is kept; the rest is compared
// from the end, keeping equal words, and deleting rather than inserting where both are as good.
func diffWords(base, edited []string) []change {
	changes := make([]change, len(base)+1)
	start := commonPrefix(base, edited)
	for i := range start {
		changes[i].kept = true
	}
	rest, base, edited := changes[start:], base[start:], edited[start:]
	table := newLCSTable(base, edited)
	i, j := len(base), len(edited)
	keptI, keptJ := i, j // the last words that were kept
	for i > 0 && j > 0 {
		switch {
		case base[i-1] == edited[j-1]:
			rest[i].insert(edited[j:keptJ], i < keptI)
			i, j = i-1, j-1
			keptI, keptJ, rest[i].kept = i, j, true
		case table.dispensable(i-1, j):
			i--
		default:
			j--
		}
	}
	rest[0].insert(edited[:keptJ], keptI > 0)
	return changes
}

func (c *change) insert(words []string, replaces bool) {
	if replaces {
		c.instead = words
	} else {
		c.before = words
	}
}

func commonPrefix(a, b []string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// lcsTable is the table of the longest common subsequences of all prefixes of two lists, a and b. A cell is one bit, the
// difference from its neighbour, and 64 are computed at once. The largest values, of 4,096 words each, need 2 MiB.
type lcsTable struct {
	width int      // of a row, in uint64s
	rows  []uint64 // one row for each prefix of b
}

func newLCSTable(a, b []string) lcsTable {
	t := lcsTable{width: (len(a) + 63) / 64}
	positions := map[string][]uint64{}
	for i, word := range a {
		if positions[word] == nil {
			positions[word] = make([]uint64, t.width)
		}
		positions[word][i/64] |= 1 << (i % 64)
	}
	t.rows = make([]uint64, t.width, t.width*(len(b)+1))
	for k := range t.rows {
		t.rows[k] = ^uint64(0)
	}
	for _, word := range b {
		t.rows = append(t.rows, t.rows[len(t.rows)-t.width:]...)
		row, carry := t.rows[len(t.rows)-t.width:], uint64(0)
		for k, matches := range positions[word] {
			var sum uint64
			sum, carry = bits.Add64(row[k], row[k]&matches, carry)
			row[k] = sum | row[k]&^matches
		}
	}
	return t
}

// dispensable reports whether a[:i] has as long a subsequence in common with b[:j] as a[:i+1] has.
func (t lcsTable) dispensable(i, j int) bool { return t.rows[j*t.width+i/64]&(1<<(i%64)) != 0 }
