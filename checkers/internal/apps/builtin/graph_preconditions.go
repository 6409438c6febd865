package builtin

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// maxReplayedWrites is the most writes to one property that are folded again for each request.
const maxReplayedWrites = 256

// refinement narrows the result of elementsLive, which it receives as allowed.
type refinement func(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool)

// elementsLive requires every element that a request names to be live.
func elementsLive(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	return f.AllLive(r, apps.Ref{ID: args.Element}, apps.Ref{ID: args.From}, apps.Ref{ID: args.To},
		apps.Ref{ID: args.Child}, apps.Ref{ID: args.Parent})
}

// liveAnd requires live elements, and then whatever next requires.
func liveAnd(next refinement) apps.Precondition {
	return func(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
		why, allowed := elementsLive(f, r, args)
		if why != "" {
			return why, false
		}
		return next(f, r, args, allowed)
	}
}

// sparesOthersWork leaves the deletion of a channel undecided if others may have written there. The property others-work-stays
// checks the accepted ones.
func sparesOthersWork(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	return "", allowed && !f.MayHoldOthersWork(r, decode.ElementID(args.Element))
}

// relationExists requires a relation to move.
func relationExists(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	if !f.RelationTypes[args.Type] {
		return "nobody ever created a relation of type " + args.Type, false
	}
	return "", allowed && hasOutgoingRelation(f, r, decode.ElementID(args.From), args.Type)
}

// itemMayBeGone leaves a request that names a list item undecided, because the item may have been removed.
func itemMayBeGone(*apps.Facts, *model.Request, *model.RequestArgs, bool) (string, bool) {
	return "", false
}

// insertsAtFront decides only an insertion that names no item.
func insertsAtFront(_ *apps.Facts, _ *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	return "", allowed && args.Behind == nil
}

// markWithinText requires a mark to lie within the text, whose length is known if the client was just shown it.
func markWithinText(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	n, shown := f.Shown.TextLength(r, args.Property())
	if shown && args.Length > n-args.At {
		return fmt.Sprintf("%d characters at %d of a text that has %d", args.Length, args.At, n), false
	}
	return "", allowed && shown
}

// childIsProper requires the child to be neither its own parent nor the root.
func childIsProper(_ *apps.Facts, _ *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	if bytes.Equal(args.Child, args.Parent) || bytes.Equal(args.Child, args.Element) {
		return "the child is its own parent or the root", false
	}
	return "", allowed
}

// hasOutgoingRelation reports whether the host certainly had a relation of a type from an element that nobody had
// deleted yet. Moving a relation changes only its target.
func hasOutgoingRelation(f *apps.Facts, r *model.Request, from decode.ElementID, kind string) bool {
	mayHaveDeleted := func(o *model.Operation) bool {
		q := f.History.RequestOf(o)
		return !o.Honest || q == nil || q.At < r.At && q.Kind != r.Kind
	}
	return slices.ContainsFunc(f.Outgoing[views.Adjacency{Element: from, Kind: kind}], func(e decode.ElementID) bool {
		o := f.Created[e].Op
		return f.OwnEarlierWrite(o, r) && f.History.HasEffect(o, r.Host, r.At) == model.Yes && !slices.ContainsFunc(f.DeletionsFor(r, e), mayHaveDeleted)
	})
}

// textEditPrecondition requires an edit's version to exist and its patches to lie within the text. The text's length is
// known if the client was shown it at that instant, or if nobody else edits it.
func textEditPrecondition(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	for _, head := range args.Version {
		if id := decode.ToKey(head); f.History.Ops[id] == nil {
			f.CitedOp = id
			return "operation " + decode.ShortID(id) + " of its version does not exist", false
		}
	}
	if args.Version != nil || !allowed {
		return "", false
	}
	ref := args.Property()
	if n, shown := f.Shown.TextLength(r, ref); shown {
		return args.Fits(n)
	}
	writes, certain := soleWriterOps(f, f.TextEdits[ref], r)
	text, err := spec.Text(writes, ref.Element, ref.Prop)
	if err != nil || !certain {
		return "", false
	}
	return args.Fits(utf8.RuneCountInString(text))
}

// soleWriterOps returns those writes to a property that the host had applied when it received a request. They are
// certain if there are not too many, no other host wrote any, and none may have been invalidated.
func soleWriterOps(f *apps.Facts, writes []*model.Operation, r *model.Request) (applied []spec.Op, certain bool) {
	if len(writes) > maxReplayedWrites {
		return nil, false
	}
	for _, o := range writes {
		if f.OwnEarlierWrite(o, r) {
			if f.History.HasEffect(o, r.Host, r.At) != model.Yes {
				return nil, false
			}
			applied = append(applied, o.ToSpec())
		} else if q := f.History.RequestOf(o); q == nil || q.Host != r.Host || q.At < r.At {
			return nil, false
		}
	}
	return applied, true
}

// treeMovePrecondition requires the new parent to be in the tree and not below the child. That is known if nobody else
// edits the tree.
func treeMovePrecondition(f *apps.Facts, r *model.Request, args *model.RequestArgs, allowed bool) (string, bool) {
	if why, _ := childIsProper(f, r, args, allowed); why != "" || bytes.Equal(args.Parent, args.Element) {
		return why, allowed && why == ""
	}
	tree, child := args.Property(), decode.ElementID(args.Child)
	writes, certain := soleWriterOps(f, f.TreeMoves[tree], r)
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
