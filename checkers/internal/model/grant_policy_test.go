package model

import (
	"math"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// FuzzRightsArguments checks that the node and the model accept the same arguments for each kind of rights operation,
// and decode the same terms.
func FuzzRightsArguments(f *testing.F) {
	kinds := []string{op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall, op.RightsTime, op.RightsEpoch}
	policy := op.Policy{{Kinds: []string{"a"}, Types: []string{"b", "c"}}, {Fields: []string{"d"}, Under: op.Element{1}}}
	for kind := range uint8(len(kinds)) {
		f.Add(kind, (&op.Change{Who: []op.Key{{1}, {2}}, Role: op.Member, Terms: op.Terms{Until: 1 << 40, Epoch: 2, Policy: policy}}).Args())
		f.Add(kind, (&op.Change{Who: []op.Key{{1}}, Role: op.Admin, Terms: op.Terms{Epoch: 1}}).Args())
		f.Add(kind, decode.Encode(map[uint64]any{0: [][]byte{make([]byte, 32)}, 1: 1, 1 << 63: 0}))
		f.Add(kind, op.Tick(7).Args())
	}
	b := newTestHistory(&truth.Truth{})
	f.Fuzz(func(t *testing.T, n uint8, args []byte) {
		d := op.Draft{Kind: kinds[int(n)%len(kinds)], Args: args}
		if decode.IsCanonical(d.Body()) != nil || decode.IsCanonical(args) != nil {
			return
		}
		c, ok := op.ChangeOf(d.Kind, args)
		tick, ticks := op.TickOf(args)
		if d.Kind == op.RightsTime || d.Kind == op.RightsEpoch {
			c, ok = op.Change{}, ticks
		}
		o := &Operation{Kind: d.Kind, Args: args, RawBody: d.Body(), Header: header{Schema: 1}}
		var r *RightsOp
		if b.argumentError(o) == "" {
			if read, err := b.DecodeRightsOp(o); err == nil {
				r = read
			}
		}
		if ok != (r != nil) {
			t.Fatalf("%s %x: the node takes it: %v", d.Kind, args, ok)
		}
		want := GrantTerms{Until: c.Terms.Until, Epoch: c.Terms.Epoch}
		for _, x := range c.Terms.Policy {
			want.Policy = append(want.Policy, policyClause{Kinds: x.Kinds, Types: x.Types, Fields: x.Fields, Under: x.Under[:]})
		}
		if ok && (!r.Terms.Equal(&want) || len(r.Named) != len(c.Who) || c.Who == nil && r.Tick != uint64(tick)) {
			t.Fatalf("%s %x: the node reads %+v, the judge %+v", d.Kind, args, c, r)
		}
	})
}

// FuzzQuota checks that the node and the model accept the same values as the quota of a genesis, and decode the same
// number.
func FuzzQuota(f *testing.F) {
	for _, value := range []any{0, 1, 8 << 10, uint64(math.MaxUint64), -1, nil, true, cbor.SimpleValue(7), 1.5, "1", []byte{1}, []int{1}} {
		f.Add(decode.Encode(value))
	}
	f.Add([]byte{0xc2, 0x41, 1}) // a big number
	b := newTestHistory(&truth.Truth{})
	f.Fuzz(func(t *testing.T, value []byte) {
		args := (&op.Founding{Members: []op.Membership{{Role: op.Owner}}, Charter: op.Charter{Quota: 1}}).Args()
		if args = append(args[:len(args)-1], value...); decode.IsCanonical(args) != nil {
			return
		}
		want, ok := op.FoundingOf(args)
		r, err := b.DecodeRightsOp(&Operation{Kind: op.SpaceCreate, Args: args})
		if ok != (err == nil) || ok && r.quota != want.Quota {
			t.Fatalf("%x: the node takes it: %v, as %d; the judge says %+v, %v", value, ok, want.Quota, r, err)
		}
	})
}

// TestSealedQuota checks that the node and the model accept a genesis with both secrecy and a quota only under the second
// charter version, and no genesis of a later version.
func TestSealedQuota(t *testing.T) {
	for version, want := range map[op.CharterVersion]bool{op.CharterV1: false, op.CharterV2: true, op.CharterV3: true, op.CharterV3 + 1: false} {
		charter := op.Charter{Secrecy: op.SharedHistory, Quota: 1, Version: version}
		args := (&op.Founding{Members: []op.Membership{{Role: op.Owner}}, Charter: charter}).Args()
		_, node := op.FoundingOf(args)
		_, err := newTestHistory(&truth.Truth{}).DecodeRightsOp(&Operation{Kind: op.SpaceCreate, Args: args})
		if node != want || (err == nil) != want {
			t.Errorf("version %d: the node accepts it: %v; the model says: %v", version.Number(), node, err)
		}
	}
}
