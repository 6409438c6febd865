package editor

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// superseded returns the accepted proposals that the main line leaves out.
func superseded(s *apps.Scene, document apps.ID) map[apps.ID]bool {
	return rebuild(s, document, document).history.losers
}

// mayHaveRivals reports whether a proposal takes part in settleRivals.
func mayHaveRivals(s *apps.Scene, proposal apps.ID) bool {
	if s.Is(proposal, "Suggestion") {
		return true
	}
	isOldMerge := func(r apps.ID) bool { return !feature.BranchConflicts.InCharter(s.Graph.Creator(r).CharterVersion()) }
	return feature.BranchConflicts.InCharter(s.Graph.Set.CharterVersion()) && !slices.ContainsFunc(s.Out(proposal, "accepted_in", "Document"), isOldMerge)
}

// settleRivals takes the accepted proposals by the height and then in the order of their acceptance, and leaves out those with
// an earlier rival. A suggestion that a node of schema 4 accepted always counts.
func (h *history) settleRivals() {
	h.losers = map[apps.ID]bool{}
	s := h.scene
	if !hasChanges(s) {
		return
	}
	var contenders []apps.ID
	for _, r := range s.In(h.document, "accepted_in", "Suggestion", "Branch") {
		proposal, o := s.Graph.Source(r), s.Graph.Creator(r)
		switch {
		case h.past != nil && !h.past.has(o), !mayHaveRivals(s, proposal):
		case s.Is(proposal, "Branch") || hasAction(changesOf(o, h.document), accept):
			contenders = append(contenders, proposal)
		default:
			h.winners = append(h.winners, proposal)
		}
	}
	h.sortByHeight(contenders)
	for _, proposal := range contenders {
		switch {
		case h.losers[proposal] || slices.Contains(h.winners, proposal):
		case h.hasRival(proposal):
			h.losers[proposal] = true
		default:
			h.winners = append(h.winners, proposal)
		}
	}
}

// lostFor reports whether a proposal loses against a rival in the causal past of an operation.
func (h *history) lostFor(o *model.Operation, proposal apps.ID) bool {
	if h.losersFor[o] == nil {
		then := &history{
			scene: h.scene, document: h.document, past: &opSet{o.Space.PastOf(o)},
			pasts: h.pasts, proposed: map[apps.ID][]proposedEdit{},
		}
		then.settleRivals()
		h.losersFor[o] = then.losers
	}
	return h.losersFor[o][proposal]
}

// sortByHeight sorts accepted proposals by the first checkpoint that covers one of their acceptances.
func (h *history) sortByHeight(proposals []apps.ID) {
	set := h.scene.Graph.Set
	if len(proposals) < 2 || len(set.Space.Checkpoints) == 0 {
		return
	}
	members := set.Members
	if h.past != nil {
		members = h.past.indexes
	}
	chain := set.Space.ChainIn(members)
	height := func(proposal apps.ID) int {
		accepted := h.acceptances(proposal)
		first := slices.IndexFunc(chain, func(c *model.Checkpoint) bool {
			return slices.ContainsFunc(accepted, func(o *model.Operation) bool { return c.Cut.Has(o.Index) })
		})
		if first < 0 {
			return len(chain)
		}
		return first
	}
	slices.SortStableFunc(proposals, func(a, b apps.ID) int { return cmp.Compare(height(a), height(b)) })
}

// proposedEdit is an operation of a proposal, with the acceptances that bring it into the main line.
type proposedEdit struct {
	op          *model.Operation
	acceptances []*model.Operation
	gaps        []gap
}

// proposedBy returns the operations of an open proposal, or the accepted ones of another.
func (h *history) proposedBy(proposal apps.ID) []proposedEdit {
	if h.proposed[proposal] != nil {
		return h.proposed[proposal]
	}
	s, acceptances := h.scene, h.acceptances(proposal)
	edits := []proposedEdit{}
	if s.Is(proposal, "Suggestion") {
		edits = append(edits, proposedEdit{h.creatorOf(proposal), acceptances, h.gapsOf(h.creatorOf(proposal))})
	} else {
		for _, r := range s.Out(proposal, "change_to", "Document") {
			o := s.Graph.Creator(r)
			merges := apps.Where(acceptances, func(merge *model.Operation) bool { return h.follows(merge, o) })
			if len(merges) > 0 || len(acceptances) == 0 {
				edits = append(edits, proposedEdit{o, merges, h.gapsOf(o)})
			}
		}
	}
	h.proposed[proposal] = edits
	return edits
}

// hasRival reports whether a proposal that counts edits the same place as another, and neither edit builds on the other.
func (h *history) hasRival(proposal apps.ID) bool {
	buildsOn := func(later, earlier proposedEdit) bool {
		return slices.ContainsFunc(earlier.acceptances, func(o *model.Operation) bool { return h.follows(later.op, o) })
	}
	for _, mine := range h.proposedBy(proposal) {
		isRival := func(other proposedEdit) bool {
			touches := slices.ContainsFunc(other.gaps, func(g gap) bool { return slices.Contains(mine.gaps, g) })
			independent := !buildsOn(mine, other) && !buildsOn(other, mine)
			return touches && (independent || h.replaceSameText(mine.op, other.op))
		}
		if slices.ContainsFunc(h.winners, func(other apps.ID) bool { return slices.ContainsFunc(h.proposedBy(other), isRival) }) {
			return true
		}
	}
	return false
}

// replaceSameText reports whether two operations both type, and delete the same character, under a charter for which that counts.
func (h *history) replaceSameText(a, b *model.Operation) bool {
	replaced := func(o *model.Operation) (all []cursor) {
		edits := h.contestedEdits(o)
		if !feature.BranchConflicts.InCharter(o.CharterVersion()) || !slices.ContainsFunc(edits, textEdit.types) {
			return nil
		}
		for _, e := range edits {
			for i := range min(e.deleted, 1<<16) {
				all = append(all, advanced(e.first, i))
			}
		}
		return all
	}
	theirs := replaced(b)
	return slices.ContainsFunc(replaced(a), func(c cursor) bool { return slices.Contains(theirs, c) })
}

// contestedEdits returns the edits by which an operation can have rivals. If it has payloads, the deletions of its own
// characters are not among them.
func (h *history) contestedEdits(o *model.Operation) []textEdit {
	return apps.Where(editsOf(o, h.document), func(e textEdit) bool {
		deletesOwn := e.deleted > 0 && [32]byte(e.first[:32]) == o.ID
		return len(o.Payloads) == 0 || !deletesOwn
	})
}

// types reports whether an edit inserts text, and not whole blocks.
func (e textEdit) types() bool { return len(e.text) > 0 && e.text[0]>>8 != markerPlane }

// isInConflict reports whether an open branch has a rival.
func isInConflict(s *apps.Scene, branch apps.ID) bool {
	document := documentOf(s, branch)
	return mayHaveRivals(s, branch) && rebuild(s, document, document).history.hasRival(branch)
}

// mayBeOvertaken reports whether an edit of a branch changes the same place as a direct edit that it does not follow. Either may
// have been undone or invalidated.
func mayBeOvertaken(s *apps.Scene, branch apps.ID) bool {
	document := documentOf(s, branch)
	h := rebuild(s, document, document).history
	proposed := map[*model.Operation]bool{}
	for _, r := range s.In(document, "change_to", "Branch", "Suggestion") {
		proposed[s.Graph.Creator(r)] = true
	}
	overtakes := func(o *model.Operation) bool {
		gaps := h.gapsOf(o)
		return !proposed[o] && slices.ContainsFunc(h.proposedBy(branch), func(e proposedEdit) bool {
			touches := slices.ContainsFunc(gaps, func(g gap) bool { return slices.Contains(e.gaps, g) })
			return touches && !h.follows(e.op, o)
		})
	}
	return mayHaveRivals(s, branch) && slices.ContainsFunc(s.Graph.Set.Ops, overtakes)
}

// gap is the place before or after a character.
type gap struct {
	character cursor
	after     bool
}

func (h *history) gapsOf(o *model.Operation) (gaps []gap) {
	for _, e := range h.contestedEdits(o) {
		if e.types() {
			gaps = append(gaps, gap{e.left, true}, gap{e.right, false})
		}
		for i := range min(e.deleted, 1<<16) {
			gaps = append(gaps, gap{advanced(e.first, i), false}, gap{advanced(e.first, i), true})
		}
	}
	return gaps
}
