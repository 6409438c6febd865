package setdiff

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// initialCells is enough to decode a few differences, or to estimate how many there are.
const initialCells = 32

// Decoder decodes the difference of two sketches by peeling. It peels at most as many items as it has cells. Honest
// cells cannot hold more, and forged ones could otherwise make it loop forever.
type Decoder struct {
	Gap int64 // this end's number of operations minus the other's

	cells       []wire.Cell // ours minus theirs, minus the peeled items
	peeled      []cellCursor
	estimateSum int64 // sum of the difference-size estimates of all cells but the first
}

// Len returns the number of cells added.
func (d *Decoder) Len() int { return len(d.cells) }

// Add takes the next cells of both ends, equally many of each, and reports whether the difference is fully decoded.
func (d *Decoder) Add(ours, theirs []wire.Cell) (done bool) {
	var changed []int
	for i, c := range ours {
		c.Sum, c.Check, c.Count = c.Sum^theirs[i].Sum, c.Check^theirs[i].Check, c.Count-theirs[i].Count
		d.updateEstimate(int64(len(d.cells)), c.Count)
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
		w := newCellCursor(c.Sum, -c.Count)
		for w.at < len(d.cells) {
			changed = append(changed, w.at)
			w.step(d.cells)
		}
		d.peeled = append(d.peeled, w)
	}
	return !slices.ContainsFunc(d.cells, func(c wire.Cell) bool { return c != wire.Cell{} })
}

// updateEstimate estimates the size of the difference from the count of cell i. Each of n differences maps to the cell
// with probability p = 1 - ((2i+1)/(2i+3))², so the count has mean Gap·p and variance n·p·(1-p).
func (d *Decoder) updateEstimate(i int64, count uint8) {
	if i == 0 {
		return
	}
	den, num := (2*i+3)*(2*i+3), 8*(i+1) // p is num/den
	off := int64(int8(count - uint8((d.Gap*num+den/2)/den)))
	d.estimateSum += off * off * den / num * den / (den - num)
}

// Need returns the total number of cells to try next: 1.5 per estimated difference, and at least a quarter more than
// before. A few round trips thus replace the paper's streaming.
func (d *Decoder) Need() int64 {
	n := int64(len(d.cells))
	differences := max(d.Gap, -d.Gap, d.estimateSum/max(n-1, 1))
	return max(differences*3/2, n*5/4) + initialCells
}

// Ours returns the sorted indexes of those among our first n operations that the other end lacks. It scans from the
// newest and stops as early as it can. ok is false if the cells named an operation that we do not have.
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
