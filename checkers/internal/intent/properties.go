package intent

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

type properties struct {
	untouchedBlocks, typedOnce, typedKept, typedInPlace, deletedGone *report.Property
	sameChangeOnce, rectangularTables, cellsUnderColumns             *report.Property
	undoOwnOnly, undoneGone                                          *report.Property
	approvedOnly, rivalSuggestions, rivalBranches                    *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		untouchedBlocks: t.Safety("untouched-blocks", "A block that nobody edited, and into which nobody merged, keeps its text."),
		typedOnce:       t.Safety("typed-once", "A document shows no character more often than its users typed it."),
		typedKept: t.Safety("typed-text-kept",
			"Text that a user typed or was shown stays in that user's document, unless somebody deleted it or its block."),
		typedInPlace: t.Safety("typed-text-in-place",
			"Typed text is in the block where it was typed, following splits, merges and moves, and between its neighbours."),
		deletedGone: t.Safety("deleted-text-gone", "Text that a user deleted is not shown to that user again."),
		sameChangeOnce: t.Safety("same-change-once",
			"If two users make the same split, wrap the same block, or insert the same empty blocks, row or column, that happens once."),
		undoOwnOnly: t.Safety("undo-own-only", "An undo removes no text but that of the user's own edits which it takes back."),
		undoneGone:  t.Safety("undone-text-gone", "Text whose typing a user has undone is not shown to that user until a redo."),
		rectangularTables: t.Safety("rectangular-tables",
			"A table without spanning cells is rectangular. Before release 5, that holds only at the end, if users changed whole rows and columns."),
		cellsUnderColumns: t.Safety("cells-under-columns", "In a table whose users changed only whole rows and columns, cells that were in one column end in one column."),
		approvedOnly: t.Safety("approved-only",
			"The main line has no text of a proposal that was not accepted, nor of a branch's change that no approving user saw."),
		rivalSuggestions: t.Safety("rival-suggestions", "Two suggestions that replace the same text are never shown together."),
		rivalBranches: t.Safety("rival-branches",
			"A branch's replacement of some text is never shown together with another proposal's."),
	}
}

// The reasons for which a case is skipped.
const (
	skipRights        = "a change of rights may have invalidated edits"
	skipErased        = "the document was restored, and its text may have been erased"
	skipUnknownOrigin = "document not made by create_document"
	skipUnknownMerge  = "a merge or split that no view pins down"
	skipReordered     = "users may have reordered the parts of a block"
	skipRagged        = "spanning cells, or users who changed single cells"
)
