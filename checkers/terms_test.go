package checkers

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// FuzzRightsArguments: node and judge take the same arguments of each kind of right, and read the same terms from them.
func FuzzRightsArguments(f *testing.F) {
	kinds := []string{op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall, op.RightsTime, op.RightsEpoch}
	policy := op.Policy{{Kinds: []string{"a"}, Types: []string{"b", "c"}}, {Fields: []string{"d"}, Under: op.Element{1}}}
	for kind := range uint8(len(kinds)) {
		f.Add(kind, (&op.Change{Who: []op.Key{{1}, {2}}, Role: op.Member, Terms: op.Terms{Until: 1 << 40, Epoch: 2, Policy: policy}}).Args())
		f.Add(kind, (&op.Change{Who: []op.Key{{1}}, Role: op.Admin, Terms: op.Terms{Epoch: 1}}).Args())
		f.Add(kind, encode(map[uint64]any{0: [][]byte{make([]byte, 32)}, 1: 1, 1 << 63: 0}))
		f.Add(kind, op.Tick(7).Args())
	}
	b := newBook(&Truth{})
	f.Fuzz(func(t *testing.T, n uint8, args []byte) {
		d := op.Draft{Kind: kinds[int(n)%len(kinds)], Args: args}
		if canonical(d.Body()) != nil || canonical(args) != nil {
			return
		}
		c, ok := op.ChangeOf(d.Kind, args)
		tick, ticks := op.TickOf(args)
		if d.Kind == op.RightsTime || d.Kind == op.RightsEpoch {
			c, ok = op.Change{}, ticks
		}
		o := &operation{kind: d.Kind, args: args, rawBody: d.Body(), head: header{Schema: 1}}
		var r *rule
		if b.unfit(o) == "" {
			if read, err := b.readRule(o); err == nil {
				r = read
			}
		}
		if ok != (r != nil) {
			t.Fatalf("%s %x: the node takes it: %v", d.Kind, args, ok)
		}
		want := terms{Until: c.Terms.Until, Epoch: c.Terms.Epoch}
		for _, x := range c.Terms.Policy {
			want.Policy = append(want.Policy, permit{Kinds: x.Kinds, Types: x.Types, Fields: x.Fields, Under: x.Under[:]})
		}
		if ok && (!r.terms.equal(&want) || len(r.named) != len(c.Who) || c.Who == nil && r.tick != uint64(tick)) {
			t.Fatalf("%s %x: the node reads %+v, the judge %+v", d.Kind, args, c, r)
		}
	})
}
