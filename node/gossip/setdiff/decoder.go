package setdiff

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// firstCells are enough for a few differences, and for a guess at how many there are.
const firstCells = 32

// Decoder peels the difference of two sketches. It peels no more items than it was given cells, which is all that honest cells
// can hold: forged ones could have it go round for ever.
type Decoder struct {
	Gap int64 // how many operations more this end has than the other

	cells  []wire.Cell // ours less theirs, less what is peeled
	peeled []walk
	spread int64 // sum of what each cell but the first says that the size of the difference is
}

// Len is how many cells it was given.
func (d *Decoder) Len() int { return len(d.cells) }

// Add takes the next cells of both ends, as many of each, and tells whether the whole difference is known.
func (d *Decoder) Add(ours, theirs []wire.Cell) (done bool) {
	var changed []int
	for i, c := range ours {
		c.Sum, c.Check, c.Count = c.Sum^theirs[i].Sum, c.Check^theirs[i].Check, c.Count-theirs[i].Count
		d.weigh(int64(len(d.cells)), c.Count)
		changed, d.cells = append(changed, len(d.cells)), append(d.cells, c)
	}
	for i := range d.peeled {
		for w := &d.peeled[i]; w.at < len(d.cells); {
			w.step(d.cells)
		}
	}
	for len(changed) > 0 && len(d.peeled) < len(d.cells) {
		c := d.cells[changed[len(changed)-1]]
		changed = changed[:len(changed)-1]
		if c.Count != 1 && -c.Count != 1 || c.Check != checksum(c.Sum) {
			continue
		}
		w := newWalk(c.Sum, -c.Count)
		for w.at < len(d.cells) {
			changed = append(changed, w.at)
			w.step(d.cells)
		}
		d.peeled = append(d.peeled, w)
	}
	return !slices.ContainsFunc(d.cells, func(c wire.Cell) bool { return c != wire.Cell{} })
}

// weigh learns from the count of cell i. Each of n differences is in it with the chance p = 1 - ((2i+1)/(2i+3))², so that the
// count has the mean Gap·p and the variance n·p·(1-p).
func (d *Decoder) weigh(i int64, count uint8) {
	if i == 0 {
		return
	}
	whole, in := (2*i+3)*(2*i+3), 8*(i+1) // p is in/whole
	off := int64(int8(count - uint8((d.Gap*in+whole/2)/whole)))
	d.spread += off * off * whole / in * whole / (whole - in)
}

// Need is how many cells in all to try with next: 1.5 for each difference that there seems to be, and a quarter more than
// before at least. So few round trips do what the paper does by streaming.
func (d *Decoder) Need() int64 {
	n := int64(len(d.cells))
	differences := max(d.Gap, -d.Gap, d.spread/max(n-1, 1))
	return max(differences*3/2, n*5/4) + firstCells
}

// Ours gives the indexes, ascending, of those among the first n operations of our set that the other end lacks. It looks at the
// newest first, and no further than it must. It is not ok where the cells told of one that we have not.
func (d *Decoder) Ours(set Set, n uint32, salt uint64) (indexes []uint32, ok bool) {
	left := map[uint64]bool{}
	for _, w := range d.peeled {
		if -w.item.Count == 1 {
			left[w.item.Sum] = true
		}
	}
	for ; n > 0 && len(left) > 0; n-- {
		if short := Short(salt, &set.Op(n-1).ID); left[short] {
			delete(left, short)
			indexes = append(indexes, n-1)
		}
	}
	slices.Reverse(indexes)
	return indexes, len(left) == 0
}
