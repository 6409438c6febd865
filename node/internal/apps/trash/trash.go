package trash

import (
	"cmp"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Module returns the module.
func Module() module.Module {
	return kit.App{
		Name: "trash", Since: feature.Trash.Release(),
		Writes: map[string]kit.Write{op.RestoreElement: {Fields: kit.Fields{"element": anyElement()}, Draft: restore}},
		Views: map[string]kit.View{
			"view_trash": {Fields: kit.Fields{"limit": kit.ListLimit(), "skip": kit.Int(0, math.MaxInt32).Optional()}, Render: viewTrash},
		},
	}.Module()
}

// anyElement returns a field for an element that need not be live.
func anyElement() kit.Field {
	return kit.Custom("an element id of 33 bytes", func(b []byte) bool { return len(b) == len(op.Element{}) })
}

// bin is the trash of one space, as the signed-in user sees it.
type bin struct {
	*kit.Space
	log    *journal.Log
	graph  *graph.Graph
	recent *recentWork
}

// binOf returns the trash of a space, and whether its charter has one. The caller then depends on every operation.
func binOf(s *kit.Space) (_ bin, enabled bool) {
	host, log := s.Log()
	return bin{s, log, host.Graph(log), new(recentWork)}, feature.Trash.InCharter(log.Charter().Version)
}

// deleted is a deleted vertex of a type that goes to the trash.
type deleted struct {
	id         op.Element
	vertexType string
	deletions  []*op.Operation // those that stand, oldest first
}

func (b bin) find(e op.Element) (_ deleted, found bool) {
	v, _ := b.graph.Get(e)
	x := deleted{e, v.Type, b.graph.Deletions(e)}
	isBeyondRecall := slices.ContainsFunc(x.deletions, b.isInherited) || b.graph.IsRetracted(e)
	return x, op.Restorable(v.Type) && b.WasA(e, v.Type) && !isBeyondRecall
}

// isInherited reports whether an upgrade follows a deletion. Its user has deleted for good, and its files may be gone.
func (b bin) isInherited(deletion *op.Operation) bool {
	entry, _ := b.log.Number(deletion.ID)
	return b.log.Inherited(entry)
}

func (b bin) mayRestore(x deleted) bool { return b.Role >= op.Admin || b.Creator(x.id) == b.Me }

// isModerated reports whether the user must leave a restoration to the admins, because one of them has deleted the vertex. It is
// no domain rule, since those are frozen.
func (b bin) isModerated(x deleted) bool {
	return b.Role < op.Admin && slices.ContainsFunc(x.deletions, func(o *op.Operation) bool {
		return b.authorOf(o) != b.Me && b.Roster().AuthorRole(b.entryOf(o)) >= op.Admin
	})
}

// until returns the checkpoint time, in Unix milliseconds, at which a vertex leaves the trash, or nil if that is open. Once its
// own retention is over, a container stays for that of the work which has reached it late.
func (b bin) until(x deleted) *int64 {
	end := b.retainedUntil(x)
	if !b.isOver(end) || !isShared(x.vertexType) {
		return end
	}
	if later, hasLateWork := b.recentWork()[x.id]; hasLateWork {
		return later
	}
	return end
}

// retentionAfter returns the end of the retention that begins with a checkpoint.
func (b bin) retentionAfter(p *finality.Point) int64 {
	return p.TimeMS + b.log.Charter().Retention().Milliseconds()
}

// retainedUntil returns the end of the retention of a vertex's deletion. It is nil while no checkpoint
// covers one. The deleter's own clock does not count, or a back-dated deletion would bypass the trash.
func (b bin) retainedUntil(x deleted) (end *int64) {
	checkpoints := b.Roster().Checkpoints()
	if checkpoints == nil {
		return nil
	}
	for _, deletion := range x.deletions {
		entry, _ := b.log.Number(deletion.ID)
		covering := checkpoints.Covering(entry)
		if covering == nil {
			continue
		}
		at := b.retentionAfter(covering)
		if end == nil || at < *end {
			end = &at
		}
	}
	return end
}

func (b bin) hasExpired(x deleted) bool { return b.isOver(b.until(x)) }

func (b bin) isOver(end *int64) bool {
	return end != nil && int64(b.Roster().Checkpoints().Now().Latest.TimeMS) >= *end
}

func restore(s *kit.Space, a kit.Args, d *kit.Draft) error {
	b, enabled := binOf(s)
	x, found := b.find(op.Element(a.Bytes("element")))
	switch {
	case !enabled:
		return step.DenyUnsupported.Errorf("only a space with charter version 3 has a trash")
	case s.TypeOf(x.id) != "":
		return step.DenyNoChange.Errorf("element is not deleted")
	case !found:
		return step.DenyNotFound.Errorf("element is not in the trash")
	case !b.mayRestore(x):
		return step.DenyAppRule.Errorf("only the creator of the %s or an admin can restore it", x.vertexType)
	case b.isPastRestoring(x.id, b.Roster().Erasures().Outlook()):
		return step.DenyNotFound.Errorf("the text of the %s is erased, so it has left the trash", x.vertexType)
	case b.hasExpired(x):
		return step.DenyNotFound.Errorf("the %s was deleted more than %v ago, and has left the trash", x.vertexType, b.log.Charter().Retention())
	case b.isModerated(x):
		return step.DenyAppRule.Errorf("an admin has deleted the %s, so only an admin can restore it", x.vertexType)
	}
	if whole, isInside := b.deletedWholeOf(x.id); isInside { // it would stay out of sight, and be erased with that
		return step.DenyAppRule.Errorf("the %s is in the deleted %s %q, which must be restored first", x.vertexType, whole.Type, b.titleOf(whole.ID))
	}
	d.Add(b.graph.Restoration(x.id))
	return nil
}

// viewTrash lists the deleted vertices of the user, and for an admin all, the last deleted first.
func viewTrash(s *kit.Space, a kit.Args) kit.Object {
	b, enabled := binOf(s)
	var all []deleted
	if enabled {
		all = b.restorable()
	}
	page := kit.Leading(a, all[min(len(all), int(a.Int("skip"))):])
	outlook := b.Roster().Erasures().Outlook()
	cards := kit.Each(page, func(x deleted) card { return b.cardOf(x, outlook) })
	return kit.Object{"enabled": enabled, "total": len(all), "items": cards}
}

func (b bin) restorable() (all []deleted) {
	outlook := b.Roster().Erasures().Outlook()
	for _, e := range b.graph.DeletedVertices() {
		x, found := b.find(e)
		if found && b.mayRestore(x) && !b.hasExpired(x) && !b.isPastRestoring(e, outlook) {
			all = append(all, x)
		}
	}
	slices.SortStableFunc(all, func(x, y deleted) int {
		first, second := x.deletions[0], y.deletions[0]
		return cmp.Or(cmp.Compare(second.Clock, first.Clock), second.ID.Compare(first.ID))
	})
	return all
}

type card struct {
	Element   op.Element `cbor:"element"`
	Type      string     `cbor:"type"`
	Title     string     `cbor:"title"`
	Author    op.Key     `cbor:"author"`
	DeletedBy op.Key     `cbor:"deleted_by"`
	Time      int64      `cbor:"time"` // the deleter's unverified wall clock
	Until     *int64     `cbor:"until"`

	Moderated     bool   `cbor:"moderated"`
	BeforeUpgrade bool   `cbor:"before_upgrade"` // its first text cannot be erased
	OwnText       string `cbor:"own_text"`       // see ownTextIn
}

func (b bin) titleOf(e op.Element) string {
	return kit.TitleOf(func(prop string) (text string) {
		value, _ := b.graph.RegisterIfRestored(e, prop)
		_ = cbor.Unmarshal(value, &text) // a value of another type counts as ""
		return text
	})
}

func (b bin) cardOf(x deleted, outlook func(op.PayloadID) rights.PayloadState) card {
	first := x.deletions[0]
	return card{
		Element: x.id, Type: x.vertexType, Title: b.titleOf(x.id), Author: b.Creator(x.id),
		DeletedBy: b.authorOf(first), Time: first.WallMS, Until: b.until(x),
		Moderated: b.isModerated(x), BeforeUpgrade: b.BeforeUpgrade(x.id.Op()), OwnText: b.ownTextIn(x.id, outlook),
	}
}

func (b bin) authorOf(o *op.Operation) op.Key {
	entry, _ := b.log.Get(o.ID)
	return *b.log.User(entry)
}

func (b bin) entryOf(o *op.Operation) uint32 {
	entry, _ := b.log.Number(o.ID)
	return entry
}
