package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// HeadsWithRights implements journal.HeadChooser. An operation is authorized by its causal past alone, so the result covers
// the rights operations that concern the author, and then the others, each newest first.
func (r *Rights) HeadsWithRights(l *journal.Log, author op.Key, heads []uint32) (chosen []uint32) {
	b := r.indexOf(l)
	b.catchUp()
	var covered bitset
	cover := func(k uint32) {
		if covered.has(k) || len(chosen) == op.MaxDeps {
			return
		}
		for _, head := range heads {
			if past := b.sets.all[b.runs.of(head).set]; past.has(k) {
				chosen = append(chosen, head)
				past.each(covered.set)
				return
			}
		}
	}
	if x, isKnown := b.numberOf(author); isKnown {
		for _, k := range b.concerning(x) {
			cover(k)
		}
	}
	for k := range slices.Backward(b.rightsOps) {
		cover(uint32(k))
	}
	return chosen
}

// concerning returns the numbers of the rights operations that name an identity, followed by those that name its delegators,
// and so on. A delegate's rights last only as long as theirs.
func (s *space) concerning(x uint32) (numbers []uint32) {
	identities := []uint32{x}
	for i := 0; i < len(identities); i++ {
		for k := range slices.Backward(s.rightsOps) {
			o := &s.rightsOps[k]
			isOwnAcceptance := o.kind == kindAccept && o.author == identities[i]
			if !isOwnAcceptance && !slices.Contains(o.targets, identities[i]) {
				continue
			}
			numbers = append(numbers, uint32(k))
			if o.kind == kindDelegate && !slices.Contains(identities, o.author) {
				identities = append(identities, o.author)
			}
		}
	}
	return numbers
}
