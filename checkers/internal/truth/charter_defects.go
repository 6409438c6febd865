package truth

import (
	"fmt"
	"slices"
)

// CharterWithCheckpoints is the first charter version under which a write can become final.
const CharterWithCheckpoints = 3

// The defects of charter versions. CharterDefects describes them.
const (
	NothingIsFinal           Gap = "nothing-is-final"
	CreatorsDeleteOthersWork Gap = "creators-delete-others-work"
	OrphansAreHidden         Gap = "orphans-are-hidden"
	FewPlaceholders          Gap = "few-placeholders"
	RoomsHideFormerMembers   Gap = "rooms-hide-former-members"
	BranchesNeverConflict    Gap = "branches-never-conflict"
	RoomTitlesArePublic      Gap = "room-titles-are-public"
	AnswersArePublic         Gap = "answers-are-public"
	RemovedMembersReturn     Gap = "removed-members-return"
	AgentsQuoteToNewcomers   Gap = "agents-quote-to-newcomers"
)

// CharterDefect is a defect of the rules of some charter versions. No release can fix it for what was written under them.
type CharterDefect struct {
	Gap
	Until      int      // the last version that has it
	What       string   // a sentence without a full stop, whose subject is the charter version
	Properties []string // those that it may violate
}

// CharterDefects returns the known defects of charter versions. Like a row of ReleaseGaps, one takes effect only where a
// checker asks for it, about a violation that it explains.
func CharterDefects() []CharterDefect {
	kept := []string{"kept/final-text-shown", "kept/durable-text-recoverable"}
	secret := []string{"secret/not-shown", "secret/not-readable"}
	return []CharterDefect{
		{NothingIsFinal, 2, "lets a late revocation, fork or quota invalidate a write, however long it has been durable", kept[:1]},
		{CreatorsDeleteOthersWork, 2, "lets the creator of a container delete it with what others wrote there", kept},
		{OrphansAreHidden, 2, "hides what users wrote in a channel, room, document, course, task or other container whose creation is invalidated, and may not tell them", kept},
		{FewPlaceholders, 3, "hides what users wrote in a message or other element without a placeholder whose creation is invalidated, and may not tell them", kept},
		{RoomsHideFormerMembers, 2, "hides what a member wrote in a room if that membership is undone later, and does not tell the member", kept},
		{BranchesNeverConflict, 2, "merges two branches that replace the same text into a third text", []string{"intent/rival-branches"}},
		{RoomTitlesArePublic, 2, "lets everyone in the space read the title of a private room", secret},
		{AnswersArePublic, 2, "lets everyone in the space read learners' answers and their feedback", secret},
		{RemovedMembersReturn, 2, "lets a removed member add others to a room from a stale tab, and get its rooms back with a new role in the space", secret},
		{AgentsQuoteToNewcomers, 2, "lets an agent repeat a message to those who joined after it, although the history is secret", secret},
	}
}

// FixedIn names the first charter version without the defect or, if there is none yet, is "after " and the newest.
func (d CharterDefect) FixedIn() string {
	if d.Until >= CharterWithCheckpoints {
		return "after " + charterName(d.Until)
	}
	return charterName(d.Until + 1)
}

// CharterGap returns a defect of a charter version as a violation takes it, or nil if that version does not have it.
func CharterGap(version int, g Gap) *KnownGap {
	rows := CharterDefects()
	i := slices.IndexFunc(rows, func(d CharterDefect) bool { return d.Gap == g && version <= d.Until })
	if i < 0 {
		return nil
	}
	return &KnownGap{Gap: g, Build: charterName(version), What: rows[i].What, Properties: rows[i].Properties, FixedIn: rows[i].FixedIn()}
}

func charterName(version int) string { return fmt.Sprintf("charter version %d", version) }
