package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// mayRecord reports whether the user's operations of a kind may record changes in a document. A grant's policy that was written
// for schema 4 may permit an edit, but not its record. Such a user's edits stay those of schema 4.
func mayRecord(s *kit.Space, kind string, doc op.Element) bool {
	if s.Schema() < document.ChangesSchema {
		return false
	}
	host, log := s.Log()
	record := &op.Deed{Kind: kind, Mutations: []op.Mutation{{Code: op.SetAdd, Element: doc, Prop: document.LongMarks}}}
	record.Past = func(id op.ID) *op.Operation {
		number, known := log.Number(id)
		if !known {
			return nil
		}
		return host.Graph(log).Effective(number)
	}
	return slices.ContainsFunc(s.Roster().Holdings(s.Key), func(h rights.Holding) bool {
		return h.Role >= op.Member && (h.Terms.Policy == nil || h.Terms.Policy.Permits(record))
	})
}
