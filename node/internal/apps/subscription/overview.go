package subscription

import (
	"cmp"
	"iter"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// settings returns the newest Space element.
func settings(s *kit.Space) (op.Element, bool) {
	all := s.ByTime(s.All(spaceType))
	if len(all) == 0 {
		return op.Element{}, false
	}
	return all[len(all)-1], true
}

func configureSpace(s *kit.Space, a kit.Args, d *kit.Draft) error {
	setOnNewest(s, d, spaceType, s.ByTime(s.All(spaceType)), a, "title", "description")
	return nil
}

func viewAccess(s *kit.Space, a kit.Args) kit.Object {
	space, found := settings(s)
	charter, members := s.Roster().Charter(), visibleMembers(s)
	spaceCard := kit.Object{
		"id": idOrNull(space, found), "title": s.Text(space, "title"), "description": s.Text(space, "description"),
		"epoch": s.Roster().Epoch(), "timekeepers": len(charter.Timekeepers), "sealed": charter.Secrecy != op.Plain,
	}
	if feature.MembershipViews.InSchema(s.Schema()) {
		spaceCard["version"] = charter.Version.Number()
	}
	return kit.Object{
		"space":         spaceCard,
		"me":            memberCard(s, op.Membership{Identity: s.Me, Role: s.Roster().Role(s.Me)}),
		"members":       cards(s, a, slices.All(members), memberCard),
		"member_count":  len(members),
		"policies":      cards(s, a, slices.Backward(s.All(policyType)), policyCard),
		"roles":         cards(s, a, slices.Backward(s.All(roleType)), roleCard),
		"plans":         cards(s, a, slices.Backward(s.All(planType)), planCard),
		"subscriptions": cards(s, a, slices.Backward(visibleRecords(s)), subscriptionCard),
	}
}

const defaultLimit = limits.PageItems

// cards renders as many items as a view's limit allows.
func cards[T any](s *kit.Space, a kit.Args, items iter.Seq2[int, T], card func(*kit.Space, T) cbor.RawMessage) (all []cbor.RawMessage) {
	for _, item := range items {
		if all = append(all, card(s, item)); int64(len(all)) == cmp.Or(a.Int("limit"), defaultLimit) {
			break
		}
	}
	return all
}

func idOrNull(e op.Element, found bool) any {
	if !found {
		return nil
	}
	return e
}

// orNull keeps a nil object from being encoded as an empty one.
func orNull(o kit.Object) any {
	if o == nil {
		return nil
	}
	return o
}
