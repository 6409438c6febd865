package chat

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// arguments are the fields of a write that its preconditions depend on.
type arguments struct {
	Channel []byte `cbor:"channel"`
	Thread  []byte `cbor:"thread"`
	Message []byte `cbor:"message"`
	Emoji   string `cbor:"emoji"`

	Mentions [][]byte `cbor:"mentions"`
}

// liveAnd requires the channel, thread and message of a request to be live, and then whatever next requires.
// next receives whether they certainly were.
func liveAnd(next func(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool)) apps.Precondition {
	return func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
		var args arguments
		if f.History.CBOR.Unmarshal(r.Body, &args) != nil {
			return "", false
		}
		why, allowed := f.AllLive(r, apps.Ref{ID: args.Channel, Type: "Channel"}, apps.Ref{ID: args.Thread, Type: "Thread"},
			apps.Ref{ID: args.Message, Type: "Message"})
		if why != "" {
			return why, allowed
		}
		return next(f, r, &args, allowed)
	}
}

// viewPrecondition limits subscriptions. Any channel may be viewed, even one that the host does not have yet.
func viewPrecondition(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	if !args.Subscribe {
		return "", true
	}
	return apps.ViewSubscriptionLimit(f, r, args)
}

// mayEditMessage is mayChangeMessage for an edit, whose mentions need schema 5.
func mayEditMessage(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	if args.Mentions != nil && truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < apps.PromiseSchema {
		return "the host's release cannot change mentions", false
	}
	return mayChangeMessage(f, r, args, allowed)
}

// mayChangeMessage requires the user to be the message's author or an admin.
func mayChangeMessage(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	space, o := f.History.SpaceByID[r.Space], f.Created[decode.ElementID(args.Message)].Op
	hasPrincipal := feature.Principals.InCharter(space.CharterVersion()) && o.Principal != decode.Key{}
	isPrincipal := hasPrincipal && space.ActsFor(r.Identity, o.Principal, r.At) != model.No
	if space.MayBeDevice(r.Identity, r.At) && (isPrincipal || space.ActsFor(r.Identity, o.User, r.At) != model.No) {
		return "", false // it depends on whether the key was linked then
	}
	if isPrincipal {
		return "", allowed && !o.BeforeUpgrade()
	}
	if o.Honest && o.Signer == r.Identity {
		return "", allowed
	}
	isAdmin := space.HasRole(r.Identity, model.RoleAdmin, r.At)
	if isAdmin == model.No {
		if !o.Honest { // no note names its signer
			return "", allowed && o.Author == r.Identity
		}
		return "the message is another user's", false
	}
	return "", allowed && isAdmin == model.Yes
}

// isOpen requires a channel to take new messages and threads. That of a deleted room does not, in a space with a trash.
func isOpen(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	if !f.History.SpaceByID[r.Space].HasTrash() {
		return notArchived(f, r, args, allowed)
	}
	for _, creation := range f.Incoming[views.Adjacency{Element: decode.ElementID(args.Channel), Kind: "talks_in"}] {
		room := model.ElementOf(creation, 0)
		for _, deletion := range f.DeletionsFor(r, room) {
			if ignoresOwnDeletion(f, r, room, deletion) {
				f.CitedOp = deletion.ID
				f.NoteDeletedRoom(r)
				return "the channel's room is deleted", false
			}
			allowed = false
		}
	}
	return notArchived(f, r, args, allowed)
}

// ignoresOwnDeletion reports whether a host has signed a write for a room that it had surely deleted itself.
func ignoresOwnDeletion(f *apps.Facts, r *model.Request, room apps.ID, deletion *model.Operation) bool {
	switch o := r.Signed; {
	case o == nil || !o.Private() || o.Sealed.Epoch.Scope != room:
		return false
	case f.History.SpaceByID[r.Space].MayBeBeforeUpgrade(o):
		return false
	}
	return f.OwnEarlierWrite(deletion, r) && f.History.HasEffect(deletion, r.Host, r.At) == model.Yes && !f.MayBeRestored(room, deletion, r)
}

// notArchived requires a channel to be out of the archive. The host certainly knew better if the channel's only archival so far is
// in the causal past of what it signed.
func notArchived(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	archivals := f.Incoming[views.Adjacency{Element: decode.ElementID(args.Channel), Kind: "archival_of"}]
	archivals = apps.Where(archivals, func(o *model.Operation) bool { return !o.Honest || o.At <= r.At })
	if len(archivals) != 1 || r.Signed == nil {
		return "", allowed && len(archivals) == 0
	}
	space, o := f.History.SpaceByID[r.Space], archivals[0]
	counts := o.Honest && o.Kind == "archive_channel" && o.IsAlwaysValid() && !space.MayLoseRights(o.Author)
	wasRead := counts && !space.Sealed() && !o.Private() && space.PastOf(r.Signed).Has(o.Index)
	if !counts || !wasRead && !f.OwnEarlierWrite(o, r) {
		return "", false
	}
	f.CitedOp = o.ID
	f.NoteArchivedChannel(r)
	return "the channel is archived", false
}

// maySend is the precondition of a message whose channel and thread are live.
func maySend(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	why, allowed := threadInChannel(f, r, args, allowed)
	if why != "" {
		return why, false
	}
	return isOpen(f, r, args, allowed)
}

// threadInChannel requires a message in a thread to name the channel in which the thread was created, unless somebody
// changed that relation.
func threadInChannel(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	if args.Thread == nil {
		return "", allowed
	}
	thread, channel := decode.ElementID(args.Thread), decode.ElementID(args.Channel)
	for i := range model.MaxMutations {
		id := model.ElementOf(f.Created[thread].Op, i)
		if x := f.Created[id]; x != nil && x.Type == "in_channel" && len(f.DeletionsFor(r, id)) == 0 {
			if x.To != channel {
				return "the thread is in another channel", false
			}
			return "", allowed
		}
	}
	return "", false
}

// reactionKey names one user's reaction to one message.
type reactionKey struct {
	space, identity decode.Key
	message, emoji  string
}

// reactionHistory is what a user has requested for one reaction.
type reactionHistory struct {
	host    sim.HostID
	boot    uint32
	roamed  bool               // there were requests through other hosts or in other boots too
	added   *model.Request     // nil once the user asks to remove the reaction
	removed *model.Request     // the latest request to remove it
	writes  []*model.Operation // signed for these requests

	spelling  string // of the first request
	respelled bool   // a later one had another
}

// reactionPrecondition decides a request to add or remove a reaction from the same user's earlier requests.
func reactionPrecondition(f *apps.Facts, r *model.Request, args *arguments, allowed bool) (string, bool) {
	if f.History.SpaceByID[r.Space].SharesUser(r.Identity) {
		return "", false // another key may have reacted in the user's name
	}
	if !f.History.Identities[r.Identity] || f.ByzantineEdit[decode.ElementID(args.Message)] {
		return "", false
	}
	reactions := apps.StateOf[map[reactionKey]*reactionHistory](f)
	k := reactionKey{r.Space, r.Identity, string(args.Message), views.EmojiKey(args.Emoji, true)}
	x, ever := reactions[k]
	if !ever {
		x = &reactionHistory{host: r.Host, boot: r.Life, spelling: args.Emoji}
	}
	x.respelled = x.respelled || args.Emoji != x.spelling
	if x.respelled && !feature.Folding.InSchema(truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life)) {
		x.added, x.removed, x.roamed = nil, nil, true
		return "", false // to that release the spellings are different reactions
	}
	x.roamed = x.roamed || x.host != r.Host || x.boot != r.Life
	certain := !slices.ContainsFunc(x.writes, func(o *model.Operation) bool { return f.History.IsValid(o, r.Host, r.At) != model.Yes })
	if o := r.Signed; o != nil {
		x.writes = append(x.writes, o)
	}
	if r.Kind == "remove_reaction" {
		if !ever {
			return "the user never added this reaction", false
		}
		x.added, x.removed = nil, r
		return "", false // checkReactionRemovals decides whether there was one to remove
	}
	reactions[k] = x
	last := x.added
	if last == nil || last.FirstStatus != step.Accepted {
		x.added = r
	}
	if !certain {
		return "", false
	}
	if apps.AcceptedBefore(last, r) {
		return "the user already added this reaction", false
	}
	return "", allowed && (!ever || last == nil && apps.AcceptedBefore(x.removed, r) && !x.roamed)
}
