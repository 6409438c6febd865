package convergence

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The precondition functions share their results. why is not empty if the host certainly had to deny the request, given
// what it had applied. allowed is true if it is certain that nothing in the host's state forbade the request. If
// neither is certain, the host may do either.

// maxSubscriptions is how many subscriptions to texts a node accepts, and how many to channels.
const maxSubscriptions = 256

// maxReplayedWrites is the most writes to one property that are folded again for each request.
const maxReplayedWrites = 256

// subscriberKey names the subscriptions of one kind during one boot of a host.
type subscriberKey struct {
	host sim.HostID
	boot uint32
	kind string
}

// preconditions decides the preconditions of a well-formed request.
func (v *requestValidator) preconditions(r *model.Request, args *model.RequestArgs) (why string, allowed bool) {
	space := v.SpaceByID[r.Space]
	if r.Kind == "watch_text" || r.Kind == "view_chat" {
		if r.Kind == "view_chat" && !args.Subscribe {
			return "", true
		}
		k := subscriberKey{r.Host, r.Life, r.Kind}
		if v.subscriptions[k]++; v.subscriptions[k] > maxSubscriptions {
			return fmt.Sprintf("the host already has %d such subscriptions", maxSubscriptions), false
		}
		return "", true
	}
	if truth.SchemaIn(v.Truth.Host(r.Host), r.Life) < model.SchemaForRequest(r.Kind) {
		return "the host's release does not support it", false
	}
	if r.IsRemote() { // it does not depend on the host's state
		return "", r.Kind == "view_quorum" && v.Truth.Spaces[space.Number].Acks > 0 &&
			truth.Speaks(v.Truth.Host(r.Host), 3, r.Life)
	}
	if r.Kind == "import_space" {
		why := v.importPrecondition(space, args.Bundle)
		return why, why == ""
	}
	allowed = true
	for _, x := range [...]struct {
		id   []byte
		kind string // empty for any
	}{
		{args.Element, ""}, {args.From, ""}, {args.To, ""}, {args.Child, ""}, {args.Parent, ""},
		{args.Channel, "Channel"}, {args.Thread, "Thread"}, {args.Message, "Message"},
	} {
		if x.id == nil {
			continue
		}
		why, live := v.elementIsLive(r, decode.ElementID(x.id), x.kind)
		if why != "" {
			return why, false
		}
		allowed = allowed && live
	}
	switch r.Kind {
	case "send_message":
		if args.Thread != nil {
			return v.threadInChannel(space, decode.ElementID(args.Thread), decode.ElementID(args.Channel), allowed)
		}
	case "edit_message", "delete_message":
		if o := v.created[decode.ElementID(args.Message)].op; o.Honest && o.Signer != r.Identity {
			if highestRole(space, r.Identity) < model.RoleAdmin {
				return "the message is another user's", false
			}
			grants := space.Grants[r.Identity]
			return "", allowed && len(grants) == 1 && grants[0].Op.ID == space.Genesis
		}
	case "add_reaction", "remove_reaction":
		return v.reactionPrecondition(r, args, allowed)
	case "graph_move":
		if !v.relationTypes[args.Type] {
			return "nobody ever created a relation of type " + args.Type, false
		}
		return "", allowed && v.hasOutgoingRelation(r, decode.ElementID(args.From), args.Type)
	case "edit_text":
		return v.textEditPrecondition(r, args, allowed)
	case "list_insert", "list_move", "list_set", "list_remove": // an item may have been removed
		return "", allowed && r.Kind == "list_insert" && args.Behind == nil
	case "mark_text":
		n, shown := v.textLengths[shownText{r.Host, r.Life, propertyOf(args), r.At}]
		if shown && args.Length > n-args.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", args.Length, args.At, n), false
		}
		return "", allowed && shown
	case "tree_move", "tree_remove":
		if bytes.Equal(args.Child, args.Parent) || bytes.Equal(args.Child, args.Element) {
			return "the child is its own parent or the root", false
		}
		if r.Kind == "tree_move" && !bytes.Equal(args.Parent, args.Element) {
			return v.treeMovePrecondition(r, args, allowed)
		}
	case "submit_task":
		if args.Workers < args.Quorum {
			return fmt.Sprintf("%d workers cannot reach a quorum of %d", args.Workers, args.Quorum), false
		}
	}
	return "", allowed
}

// elementIsLive reports whether the host certainly had a live element of a kind, or says why it certainly had not.
func (v *requestValidator) elementIsLive(r *model.Request, e decode.ElementID, kind string) (why string, live bool) {
	x := v.created[e]
	switch {
	case x == nil:
		return fmt.Sprintf("nobody ever created element %.6x", e), false
	case x.op.Header.Space != nil && decode.ToKey(x.op.Header.Space) != r.Space:
		return fmt.Sprintf("element %.6x belongs to another space", e), false
	case kind != "" && x.kind != kind:
		return fmt.Sprintf("element %.6x is a %s, not a %s", e, x.kind, kind), false
	case v.maybeVoid[v.SpaceByID[r.Space]]:
		return "", false
	}
	for _, o := range v.deletions[e] {
		if !x.relation && v.ownEarlierWrite(o, r) { // a relation may only have been moved
			v.citedOp = o.ID
			return fmt.Sprintf("element %.6x was already deleted by operation %s", e, o), false
		}
	}
	since, shown := v.firstShown[shownElement{r.Host, r.Life, e}]
	return "", len(v.deletions[e]) == 0 && (shown && since <= r.Index || v.ownEarlierWrite(x.op, r))
}

// hasOutgoingRelation reports whether the host certainly had a relation of a type from an element that nobody had
// deleted yet. Moving a relation changes only its target.
func (v *requestValidator) hasOutgoingRelation(r *model.Request, from decode.ElementID, kind string) bool {
	mayHaveDeleted := func(o *model.Operation) bool {
		q := v.requestOf(o)
		return !o.Honest || q == nil || q.At < r.At && q.Kind != r.Kind
	}
	return slices.ContainsFunc(v.outgoing[views.Adjacency{Element: from, Kind: kind}], func(e decode.ElementID) bool {
		return v.ownEarlierWrite(v.created[e].op, r) && !slices.ContainsFunc(v.deletions[e], mayHaveDeleted)
	})
}

// ownEarlierWrite reports whether a request's host had accepted the operation from its client earlier in the same boot.
func (v *requestValidator) ownEarlierWrite(o *model.Operation, r *model.Request) bool {
	return o.Honest && acceptedBefore(v.requestOf(o), r)
}

// acceptedBefore reports whether r's host accepted q, which may be nil, before it received r in the same boot.
func acceptedBefore(q, r *model.Request) bool {
	return q != nil && q.Host == r.Host && q.Life == r.Life && q.FirstStatus == step.Accepted && q.RepliedAt < r.At
}

// highestRole returns the highest role that an identity was ever granted.
func highestRole(space *model.Space, identity decode.Key) (role int) {
	for _, g := range space.Grants[identity] {
		role = max(role, g.Roles[identity])
	}
	return role
}

// threadInChannel requires a message in a thread to name the channel in which the thread was created, unless somebody
// changed that relation.
func (v *requestValidator) threadInChannel(space *model.Space, thread, channel decode.ElementID, allowed bool) (string, bool) {
	for i := range model.MaxMutations {
		id := model.ElementOf(v.created[thread].op, i)
		if x := v.created[id]; x != nil && x.kind == "in_channel" && len(v.deletions[id]) == 0 && !v.maybeVoid[space] {
			if x.to != channel {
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
	roamed  bool           // there were requests through other hosts or in other boots too
	added   *model.Request // nil once the user asks to remove the reaction
	removed *model.Request // the latest request to remove it
}

// reactionPrecondition decides a request to add or remove a reaction from the same user's earlier requests.
func (v *requestValidator) reactionPrecondition(r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	if space := v.SpaceByID[r.Space]; !v.Identities[r.Identity] || v.maybeVoid[space] || v.hasByzantine[space] {
		return "", false
	}
	k := reactionKey{r.Space, r.Identity, string(args.Message), args.Emoji}
	x, ever := v.reactions[k]
	if !ever {
		x = &reactionHistory{host: r.Host, boot: r.Life}
	}
	x.roamed = x.roamed || x.host != r.Host || x.boot != r.Life
	if r.Kind == "remove_reaction" {
		if !ever {
			return "the user never added this reaction", false
		}
		x.added, x.removed = nil, r
		return "", false // checkReactionRemovals decides whether there was one to remove
	}
	v.reactions[k] = x
	last := x.added
	if last == nil || last.FirstStatus != step.Accepted {
		x.added = r
	}
	if acceptedBefore(last, r) {
		return "the user already added this reaction", false
	}
	return "", allowed && (!ever || last == nil && acceptedBefore(x.removed, r) && !x.roamed)
}

// textEditPrecondition requires an edit's version to exist and its patches to lie within the text. The text's length is
// known if the client was shown it at that instant, or if nobody else edits it.
func (v *requestValidator) textEditPrecondition(r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	for _, head := range args.Version {
		if id := decode.ToKey(head); v.Ops[id] == nil {
			v.citedOp = id
			return "operation " + decode.ShortID(id) + " of its version does not exist", false
		}
	}
	if args.Version != nil || !allowed {
		return "", false
	}
	ref := propertyOf(args)
	if n, shown := v.textLengths[shownText{r.Host, r.Life, ref, r.At}]; shown {
		return args.Fits(n)
	}
	writes, certain := v.soleWriterOps(v.textEdits[ref], r)
	text, err := spec.Text(writes, ref.Element, ref.Prop)
	if err != nil || !certain {
		return "", false
	}
	return args.Fits(utf8.RuneCountInString(text))
}

// soleWriterOps returns those writes to a property that the host had applied when it received a request. They are
// certain if there are not too many, and no other host wrote any.
func (v *requestValidator) soleWriterOps(writes []*model.Operation, r *model.Request) (applied []spec.Op, certain bool) {
	if len(writes) > maxReplayedWrites {
		return nil, false
	}
	for _, o := range writes {
		if v.ownEarlierWrite(o, r) {
			applied = append(applied, o.ToSpec())
		} else if q := v.requestOf(o); q == nil || q.Host != r.Host || q.At < r.At {
			return nil, false
		}
	}
	return applied, true
}

// treeMovePrecondition requires the new parent to be in the tree and not below the child. That is known if nobody else
// edits the tree.
func (v *requestValidator) treeMovePrecondition(r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	tree, child := propertyOf(args), decode.ElementID(args.Child)
	writes, certain := v.soleWriterOps(v.treeMoves[tree], r)
	if !certain || !allowed {
		return "", false
	}
	parents, err := spec.Tree(writes, tree.Element, tree.Prop)
	if err != nil {
		return "", false
	}
	for e := decode.ElementID(args.Parent); e != tree.Element; e = parents[e] {
		if _, in := parents[e]; !in {
			return fmt.Sprintf("element %.6x is not in the tree", e), false
		}
		if e == child {
			return fmt.Sprintf("element %.6x would be its own ancestor", e), false
		}
	}
	return "", true
}
