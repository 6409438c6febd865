package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// VersionsMixForks is a defect of edit_text with a version.
const VersionsMixForks Gap = "versions-mix-forks"

// RepeatsInsertions is a defect of apply_block_op after equal concurrent insertions.
const RepeatsInsertions Gap = "repeats-insertions"

// RepeatsRows is a defect of apply_block_op in a table with equal concurrent rows.
const RepeatsRows Gap = "repeats-rows"

// ShowsSecondCopies is a defect of the views of a document that several devices have rewritten.
const ShowsSecondCopies Gap = "shows-second-copies"

// SplitRevealsText is a defect of apply_block_op in text that was typed into a deleted block.
const SplitRevealsText Gap = "split-reveals-text"

// MovesTextOfLosers is a defect of the views of a document in which an accepted proposal first lost against a rival, and then counts.
const MovesTextOfLosers Gap = "moves-text-of-losers"

// ExtendsMarksAtEnd is a defect of edit_text at the end of a text in which one name is used both with and without growth.
const ExtendsMarksAtEnd Gap = "extends-marks-at-end"

func textDefects() (rows []KnownGap) {
	for _, build := range []string{released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: ExtendsMarksAtEnd, Build: build, FixedIn: released.V07,
			What:       "extends a mark that does not grow to text typed at the end, if the deleted characters there have an equal mark that grows",
			Properties: []string{"convergence/mark-boundaries"},
			Instead:    "All replicas show the same text and marks.",
		})
	}
	for _, build := range []string{released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: SplitRevealsText, Build: build, FixedIn: released.V07,
			What:       "reveals a deleted block's text when it splits what an older or Byzantine node has typed into that block",
			Properties: []string{"convergence/editor-requests"},
			Instead:    "All replicas show the same blocks.",
		}, KnownGap{
			Gap: MovesTextOfLosers, Build: build, FixedIn: released.V07,
			What: "shows text in the previous block if it was typed while a proposal that now deletes its block was losing against a rival",
			Properties: []string{
				"convergence/editor-views", "convergence/editor-proposals", "convergence/editor-versions", "convergence/editor-requests",
				"intent/typed-text-in-place", "intent/untouched-blocks",
			},
			Instead: "Replicas have the same operations.",
		}, KnownGap{
			Gap: RepeatsRows, Build: build, FixedIn: released.V07,
			What:       "makes both of two equal empty rows show when it adds a cell to the later one",
			Properties: []string{"intent/same-change-once"},
			Instead:    "Equal rows that get no cell still act as one.",
		})
	}
	for _, build := range []string{released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: ShowsSecondCopies, Build: build, FixedIn: released.V06,
			What:       "shows restored text once for each device that has rewritten it",
			Properties: []string{"convergence/editor-views", "convergence/editor-proposals", "convergence/editor-requests", "intent/typed-once"},
			Instead:    "One copy remains once such a device has deleted the others.",
		})
	}
	for _, build := range []string{released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: RepeatsInsertions, Build: build, FixedIn: released.V05,
			What:       "keeps the one that it shows of three or more equal insertions, whenever it changes other blocks",
			Properties: []string{"intent/same-change-once"},
			Instead:    "Two equal insertions still act as one.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: VersionsMixForks, Build: build, FixedIn: released.V05,
			What:       "may count edits from the other branch of a forked chain as part of a text's version",
			Properties: []string{"convergence/causal-references"},
			Instead:    "Replicas still converge.",
		})
	}
	return rows
}
