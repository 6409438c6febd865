package builtin

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Storage describes the storage status, export and import.
func Storage() apps.App {
	return apps.App{
		Name: "storage",
		Requests: map[string]apps.Request{
			"view_storage": {
				About: "Shows how safely the node stores the space. " +
					"It counts `operations`, and those that are `unsaved`, `undurable`, `missing` and `stable`. " +
					"While a neighbour has more operations, `behind` says how many. " +
					"With checkpoints it also counts the `erased` payloads, and the operations with `withheld` ones.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Check:         apps.CheckOperationCount,
			},
			"export_space": {
				About:         "Shows all operations of the space as one bundle.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Check:         apps.CheckExport,
			},
			"import_space": {
				About:         "Admits the operations of an exported bundle. From a damaged one it takes what is intact.",
				Meanings:      apps.Meanings{"bundle": "what export_space showed"},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema:        apps.Schema{Required: apps.Fields{"bundle": apps.BytesUpTo(math.MaxInt)}},
				Precondition:  importPrecondition,
				Check:         apps.CheckImport,
			},
		},
	}
}

// importPrecondition requires the file to be an export of the request's space.
func importPrecondition(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	if ops, _ := model.ParseBundle(args.Bundle); len(ops) == 0 {
		return "the file is not an exported space", false
	} else if o := f.History.LearnCached(ops[0]); o == nil || o.ID != f.History.SpaceByID[r.Space].Genesis {
		return "the file is an export of another space", false
	} else if !o.Is(ops[0]) {
		return "the file's first operation is damaged", false
	}
	return "", true
}
