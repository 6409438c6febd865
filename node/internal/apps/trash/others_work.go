package trash

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// CheckDeletions denies a draft with which a plain member deletes its own channel or document although others wrote there. It
// is no domain rule, since it depends on what the node has seen. A deletion that evades it goes to the trash like any other.
func CheckDeletions(h module.Host, log *journal.Log, d *op.Draft) error {
	for i := range d.Mutations {
		m := &d.Mutations[i]
		if m.Code != op.Delete {
			continue
		}
		b, _ := binOf(kit.Read(h, log))
		enabled := feature.OthersWork.InCharter(b.CharterVersion())
		if enabled && b.Role < op.Admin && b.isOwnContainer(m.Element) && b.holdsWorkOfOthers(m.Element) {
			return step.DenyAppRule.Errorf("others have written in this %s, so only an admin can delete it", strings.ToLower(b.TypeOf(m.Element)))
		}
	}
	return nil
}

func (b bin) isOwnContainer(e op.Element) bool {
	return b.Creator(e) == b.Me && slices.Contains([]string{"Channel", "Document"}, b.TypeOf(e))
}

// holdsWorkOfOthers reports whether another user has a live part in a container, or has edited its text.
func (b bin) holdsWorkOfOthers(container op.Element) bool {
	byOther := func(part op.Element) bool { return b.Creator(part) != b.Me }
	for _, link := range slices.Concat(kinds.PartsOf("Channel"), kinds.PartsOf("Document")) {
		if link.IsWork && slices.ContainsFunc(b.Sources(container, link.Relation), byOther) {
			return true
		}
	}
	editsText := func(m op.Mutation) bool { return m.Code == op.Text && m.Element == container }
	for n := range uint32(b.log.Count()) {
		o := b.graph.Effective(n)
		if o != nil && slices.ContainsFunc(o.Mutations, editsText) && b.authorOf(o) != b.Me {
			return true
		}
	}
	return false
}
