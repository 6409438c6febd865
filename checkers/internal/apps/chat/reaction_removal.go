package chat

import (
	"maps"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkReactionRemovals checks that a client is not told that it has no reaction to remove if it added the reaction
// through the same host, and no host has been asked to remove it since. The client need not know whether the addition
// has reached the disk (VM-9).
func (c *oracle) checkReactionRemovals(f *apps.Facts) {
	type reaction struct {
		space          decode.Key
		message, emoji string
	}
	type hostReaction struct {
		reaction
		host sim.HostID
	}
	p := c.props.reactionRemoval
	additions := map[hostReaction]*model.Request{}
	deniedAt := map[hostReaction]time.Duration{} // when the last of the earlier removals was denied
	for _, r := range c.History.DecidedRequests() {
		if r.Kind == "sign_in" { // this may be a different client
			maps.DeleteFunc(additions, func(k hostReaction, _ *model.Request) bool { return k.host == r.Host })
		}
		s := c.History.SpaceByID[r.Space]
		var args struct {
			Message []byte `cbor:"message"`
			Emoji   string `cbor:"emoji"`
		}
		if r.Kind != "add_reaction" && r.Kind != "remove_reaction" || s == nil || c.History.CBOR.Unmarshal(r.Body, &args) != nil {
			continue
		}
		key := hostReaction{reaction{r.Space, string(args.Message), args.Emoji}, r.Host}
		if r.Kind == "add_reaction" {
			if r.FirstStatus == step.Accepted {
				additions[key] = r
			}
			continue
		}
		if r.FirstStatus != step.Denied {
			p.Check()
			maps.DeleteFunc(additions, func(k hostReaction, _ *model.Request) bool {
				return k.space == key.space && k.message == key.message && views.EmojiKey(k.emoji, true) == views.EmojiKey(key.emoji, true)
			})
			continue
		}
		*c.Removals++
		switch added := additions[key]; {
		case added == nil || added.Life != r.Life || r.DenialCode != step.DenyNoChange:
			p.Check()
		case deniedAt[key] > r.At:
			p.Skip("an earlier removal is unanswered")
		case s.MayBeDevice(r.Identity, r.RepliedAt) && c.History.Ops[added.Op] != nil && c.History.Ops[added.Op].User == r.Identity:
			p.Skip("its key has since become another user's linked device")
		case s.MayHaveLeftUser(r.Identity, r.RepliedAt) && c.History.Ops[added.Op] != nil && c.History.Ops[added.Op].User != r.Identity:
			p.Skip("its device may have been unlinked since")
		case f.History.HasEffect(c.History.Ops[added.Op], r.Host, r.At) != model.Yes:
			p.Skip(apps.SkipMaybeVoid)
		case len(args.Message) == len(decode.ElementID{}) && f.ByzantineEdit[decode.ElementID(args.Message)]:
			p.Skip(apps.SkipByzantine)
		default:
			p.Check()
			p.Fail(apps.OnRequest(r.RepliedAt, r).Ops(added.Op),
				"host %d denied the removal of reaction %q, which its client had added and nobody had removed: %s",
				r.Host, args.Emoji, r.DenialReason)
		}
		deniedAt[key] = max(deniedAt[key], r.RepliedAt)
	}
}

// saysReactionRemoval expects a removal of the user's reaction for each of one or more spellings of the request's emoji.
func saysReactionRemoval(w *apps.Write) (why, skip string) {
	asked := views.EmojiKey(apps.As[string](w.Fields["emoji"]), true)
	removal := func(emoji any) apps.Mutation {
		return apps.Mutation{model.RemoveValue, apps.Field("message"), "reactions", []any{emoji, apps.AuthorID{}}, apps.Anything{}}
	}
	var expected []apps.Mutation
	for _, got := range w.Body.Mutations {
		const valueAt = 3
		var emoji any = apps.Field("emoji")
		if len(got) > valueAt {
			pair := apps.As[[]cbor.RawMessage](got[valueAt])
			if len(pair) == 2 && views.EmojiKey(apps.As[string](pair[0]), true) == asked {
				emoji = apps.As[string](pair[0])
			}
		}
		expected = append(expected, removal(emoji))
	}
	if expected == nil {
		expected = append(expected, removal(apps.Field("emoji")))
	}
	return apps.Mutations(expected...)(w)
}
