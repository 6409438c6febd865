package crdt

import "slices"

// Writes returns the effective writes, the winner last.
func (r *Register) Writes() []Write {
	if r.winner.op == nil {
		return nil
	}
	all := []stamped{r.winner}
	if r.losers != nil {
		all = append(all, *r.losers...)
	}
	slices.SortFunc(all, stamped.compare)
	writes := make([]Write, len(all))
	for i, w := range all {
		writes[i] = Write{Op: w.op, Index: w.index, Time: w.time}
	}
	return writes
}
