package gossip

import "github.com/lifegraph-os/lgos-sim/node/journal"

// Backlog returns how many more operations of a space than this node a neighbour has advertised. A neighbour whose last pull
// did not deliver counts only while another pull from it does. A nil Reconciler knows of none.
func (r *Reconciler) Backlog(log *journal.Log) (operations int) {
	if r == nil {
		return 0
	}
	for _, s := range r.spaces {
		if s.log != log {
			continue
		}
		for _, p := range s.partners {
			isCredible := !p.suspect || p.pull != nil && p.pull.received > 0
			if isCredible && !s.gone(p) {
				operations = max(operations, int(p.advertisedCount)-log.Count())
			}
		}
	}
	return operations
}
