package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of encrypted writes.
const (
	OmitsRevivedDelegates Gap = "omits-revived-delegates"
	KeysForVoidGrants     Gap = "keys-for-void-grants"
	WritesBeyondSubtree   Gap = "writes-beyond-subtree"
	QuotesMissedEdits     Gap = "quotes-missed-edits"
	FinalWithoutKey       Gap = "final-without-key"
	FinalBeforeKeys       Gap = "final-before-keys"
)

func keyDefects() (rows []KnownGap) {
	for _, build := range []string{released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: FinalBeforeKeys, Build: build, FixedIn: "after " + released.V07,
			What:       "answers final to a write in a room before it has the key of a removal that invalidates the write",
			Properties: []string{"kept/final-text-shown"},
			Instead:    "Its author finds it among the invalidated writes.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: OmitsRevivedDelegates, Build: build, FixedIn: released.V05,
			What:       "while it saves a user's readmission, seals writes without that user's earlier delegates",
			Properties: []string{"confidentiality/key-delivery"},
			Instead:    "They can read later writes.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: KeysForVoidGrants, Build: build, FixedIn: released.V07,
			What:       "while it saves a grant or delegation that a revocation has invalidated, shares keys with its holder",
			Properties: []string{"confidentiality/keys-for-members", "confidentiality/key-rotation"},
			Instead:    "It stops once that is saved.",
		})
	}
	return append(rows, KnownGap{
		Gap: WritesBeyondSubtree, Build: released.V04, FixedIn: released.V05,
		What:       "accepts an encrypted write that begins within its policy's subtree and reaches out of it",
		Properties: []string{"policy/sealed-policies"},
		Instead:    "The write has no effect.",
	}, KnownGap{
		Gap: QuotesMissedEdits, Build: released.V04, FixedIn: released.V05,
		What:       "lets an agent repeat an edit to a returning member who missed it, although the history is secret",
		Properties: []string{"secret/not-readable", "secret/not-shown"},
		Instead:    "That member could read the earlier text.",
	}, KnownGap{
		Gap: FinalWithoutKey, Build: released.V04, FixedIn: released.V05,
		What:       "answers final to a write that its room has invalidated, if a user who cannot read it has signed in",
		Properties: []string{"kept/final-text-shown"},
		Instead:    "Its author finds it among the invalidated writes.",
	})
}
