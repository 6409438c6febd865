package editor

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	statusOpen     = "open"
	statusConflict = "conflict" // of a branch whose merge lost against a concurrent one

	approve        = "approve"
	requestChanges = "request_changes"
)

// status returns that of a proposal. An acceptance wins over a rejection, since others may have built on the text.
func status(s *kit.Space, proposal op.Element) string {
	switch {
	case len(s.Out(proposal, acceptedIn, document.DocumentType)) > 0:
		return acceptedStatus(s, proposal)
	case len(s.Out(proposal, rejectedIn, document.DocumentType)) > 0:
		return "rejected"
	}
	return statusOpen
}

func acceptedStatus(s *kit.Space, proposal op.Element) string {
	isBranch := s.TypeOf(proposal) == branchType
	if isBranch && !feature.BranchConflicts.InCharter(s.CharterVersion()) {
		return "merged"
	}
	doc, _ := documentOf(s, proposal)
	lost := superseded(s, doc, op.ID{})[proposal]
	switch {
	case isBranch && lost:
		return statusConflict
	case isBranch:
		return "merged"
	case lost:
		return "superseded"
	}
	return "accepted"
}

// openProposal returns the document of the proposal that a field names, which must still be open.
func openProposal(s *kit.Space, a kit.Args, field string) (op.Element, error) {
	doc, ok := documentOf(s, a.Element(field))
	if !ok {
		return doc, step.DenyNotFound.Errorf("the document of the %s was deleted", field)
	}
	if now := status(s, a.Element(field)); now != statusOpen {
		return doc, fmt.Errorf("%s must be open, but is %s", field, now)
	}
	return doc, nil
}

// decision returns the write that accepts or rejects a proposal.
func decision(field, proposalType, relation string) kit.Write {
	return kit.Write{Fields: kit.Fields{field: kit.Element(proposalType)}, Draft: func(s *kit.Space, a kit.Args, d *kit.Draft) error {
		doc, err := openProposal(s, a, field)
		if err != nil {
			return err
		}
		if proposalType == branchType && relation == acceptedIn && !approved(s, a.Element(field)) {
			return errors.New("branch needs an approval by another user, and no standing request for changes")
		}
		if relation == acceptedIn {
			err = checkCurrent(s, doc, a.Element(field))
		}
		d.Relate(a.Element(field), relation, doc)
		if relation == acceptedIn && proposalType == suggestionType && mayRecord(s, d.Kind, doc) {
			document.Record(&d.Draft, doc, document.Change{Action: document.Accept, To: doc})
		}
		return err
	}}
}

// checkCurrent denies the acceptance of a proposal that would bring in what nobody has seen.
func checkCurrent(s *kit.Space, doc, proposal op.Element) error {
	if s.TypeOf(proposal) == suggestionType {
		if isOutdated(s, doc, proposal) || hasRival(s, doc, proposal) {
			return errors.New("suggestion is outdated, because the text that it edits has changed; reject it, and suggest again")
		}
		return nil
	}
	if hasRival(s, doc, proposal) {
		return errors.New("branch is in conflict with a merged branch or an accepted suggestion that changes the same text; reject it, and branch again")
	}
	if isOvertaken(s, doc, proposal) {
		return errors.New("branch is outdated, because the text that it edits has changed; reject it, and branch again")
	}
	changes := s.Out(proposal, changeTo, document.DocumentType)
	sawAll := func(review op.Element) bool {
		return !slices.ContainsFunc(changes, func(c kit.Edge) bool { return !s.InPastOf(c.Relation.Op(), review.Op()) })
	}
	if !slices.ContainsFunc(standingReviews(s, proposal), sawAll) {
		return errors.New("branch has changed since it was approved; ask for another review")
	}
	return nil
}

func reviewBranch(s *kit.Space, a kit.Args, d *kit.Draft) error {
	doc, err := openProposal(s, a, "branch")
	if err != nil {
		return err
	}
	if s.Creator(a.Element("branch")) == s.Me {
		return errors.New("branch is your own; ask another user to review it")
	}
	if a.Text("verdict") == approve && hasConcealedText(s, line{doc, a.Element("branch")}) {
		return errors.New("branch has text in blocks that were deleted, which you cannot see; restore those blocks, or reject the branch")
	}
	review := d.Create(reviewType)
	d.SetGiven(review, a, "verdict", "text")
	d.Relate(review, reviewOf, a.Element("branch"))
	return nil
}

// standingReviews returns the newest review of each user but the branch's creator, oldest first.
func standingReviews(s *kit.Space, branch op.Element) (reviews []op.Element) {
	seen := map[op.Key]bool{s.Creator(branch): true}
	for _, review := range slices.Backward(s.Sources(branch, reviewOf, reviewType)) {
		if author := s.Creator(review); !seen[author] {
			seen[author], reviews = true, append(reviews, review)
		}
	}
	slices.Reverse(reviews)
	return reviews
}

func verdict(s *kit.Space, review op.Element) string {
	return s.OneOf(review, "verdict", requestChanges, approve)
}

func approved(s *kit.Space, branch op.Element) bool {
	reviews := standingReviews(s, branch)
	return len(reviews) > 0 && !slices.ContainsFunc(reviews, func(r op.Element) bool { return verdict(s, r) != approve })
}
