package compute

import "github.com/lifegraph-os/lgos-sim/node/journal"

// causalPast is the causal past of one entry, down to a floor. It is computed once per task and then serves hundreds of
// offer lookups.
type causalPast struct {
	set   []uint64
	stack []uint32
}

// compute walks back from an entry. It skips entries below floor, which is safe because parents have lower indices.
func (p *causalPast) compute(l *journal.Log, at, floor uint32) {
	n := int(at/64) + 1
	if len(p.set) < n {
		p.set = make([]uint64, 2*n)
	}
	clear(p.set)
	p.stack = append(p.stack[:0], at)
	for len(p.stack) > 0 {
		e := l.Entries[p.stack[len(p.stack)-1]]
		p.stack = p.stack[:len(p.stack)-1]
		for c := range l.Causes(e) {
			if c >= floor && !p.has(c) {
				p.set[c/64] |= 1 << (c % 64)
				p.stack = append(p.stack, c)
			}
		}
	}
}

func (p *causalPast) has(i uint32) bool { return int(i/64) < len(p.set) && p.set[i/64]>>(i%64)&1 == 1 }
