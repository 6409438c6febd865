package checkers

import (
	"math"
	"testing"

	"github.com/fxamacker/cbor/v2"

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

// FuzzQuota: node and judge take the same values for the quota of a genesis, and read the same number from them.
func FuzzQuota(f *testing.F) {
	for _, value := range []any{0, 1, 8 << 10, uint64(math.MaxUint64), -1, nil, true, cbor.SimpleValue(7), 1.5, "1", []byte{1}, []int{1}} {
		f.Add(encode(value))
	}
	f.Add([]byte{0xc2, 0x41, 1}) // a big number
	b := newBook(&Truth{})
	f.Fuzz(func(t *testing.T, value []byte) {
		args := (&op.Founding{Members: []op.Membership{{Role: op.Owner}}, Charter: op.Charter{Quota: 1}}).Args()
		if args = append(args[:len(args)-1], value...); canonical(args) != nil {
			return
		}
		want, ok := op.FoundingOf(args)
		r, err := b.readRule(&operation{kind: op.SpaceCreate, args: args})
		if ok != (err == nil) || ok && r.quota != want.Quota {
			t.Fatalf("%x: the node takes it: %v, as %d; the judge says %+v, %v", value, ok, want.Quota, r, err)
		}
	})
}

// TestSealedQuota: neither node nor judge takes a genesis with both secrecy and a quota.
func TestSealedQuota(t *testing.T) {
	args := (&op.Founding{Members: []op.Membership{{Role: op.Owner}}, Charter: op.Charter{Secrecy: op.SharedHistory, Quota: 1}}).Args()
	if _, ok := op.FoundingOf(args); ok {
		t.Error("the node takes it")
	}
	if _, err := newBook(&Truth{}).readRule(&operation{kind: op.SpaceCreate, args: args}); err == nil {
		t.Error("the judge takes it")
	}
}
