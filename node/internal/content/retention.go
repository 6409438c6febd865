package content

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// retention is how long released content stays on a disk that has room, in a space without checkpoints, unless it is in
// the trash, because a late revocation may undo the deletion.
const retention = 5 * time.Minute

// gapProbation is for how long a beacon that has just started doubts that more time than this has passed while it was down.
const gapProbation = time.Hour

// finalRelease records when a node first saw that the release of an item was final. The charter's retention counts from then,
// by the node's own clocks, so it never ends early and needs no later checkpoint.
type finalRelease struct {
	Cause op.ID         `cbor:"0,keyasint"` // the deletion, or the item's invalidated operation
	At    time.Duration `cbor:"1,keyasint"` // by the wall clock
}

// hasTrash reports whether a space's charter lets users restore what was deleted.
func hasTrash(log *journal.Log) bool { return feature.Trash.InCharter(log.Charter().Version) }

func hasCheckpoints(log *journal.Log) bool { return !log.Charter().Voters.IsZero() }

// causeOf returns the operation because of which a visible item is deleted, or else its last restoration. Of several
// deletions it is the one that became final first. It returns nil if there is none, or the space has no trash.
func (s *Store) causeOf(it *item, g *graph.Graph, deleted bool) *op.Operation {
	if !hasTrash(it.log) {
		return nil
	}
	var all []*op.Operation
	if !deleted {
		for _, e := range it.vertex.needed {
			all = append(all, g.Restorations(e)...)
		}
		if len(all) == 0 {
			return nil
		}
		return slices.MaxFunc(all, compareAge)
	}
	first, _ := g.Get(op.ElementOf(it.op, 0))
	for _, e := range append(containers(it.op, first.Created.Mutations), first.ID) {
		all = append(all, g.Deletions(e)...)
	}
	if len(all) == 0 {
		return nil
	}
	return slices.MinFunc(all, func(a, b *op.Operation) int {
		return cmp.Or(cmp.Compare(s.heightOf(it.log, a.ID), s.heightOf(it.log, b.ID)), compareAge(a, b))
	})
}

func compareAge(a, b *op.Operation) int {
	return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID))
}

// notFinal is the height of an operation that no checkpoint covers.
const notFinal = math.MaxUint64

func (s *Store) heightOf(log *journal.Log, id op.ID) uint64 {
	checkpoints := s.Host.Rights().Checkpoints(log)
	i, known := log.Number(id)
	if checkpoints == nil || !known || checkpoints.Covering(i) == nil {
		return notFinal
	}
	return checkpoints.Covering(i).Height
}

// isRestorable reports whether a deletion is still in the trash. Like the trash, it goes by the times of checkpoints alone: an
// idle or stalled space offers a deletion for longer than its retention. All holders then also agree, and do not return content to
// each other when their own retentions end.
func (s *Store) isRestorable(log *journal.Log, deletion op.ID) bool {
	entry, known := log.Number(deletion)
	if !known || !hasTrash(log) || log.Inherited(entry) {
		return false
	}
	if s.heightOf(log, deletion) == notFinal {
		return true
	}
	checkpoints := s.Host.Rights().Checkpoints(log)
	end := checkpoints.Covering(entry).TimeMS + log.Charter().Retention().Milliseconds()
	return checkpoints.Now().Latest.TimeMS < end
}

// keepsTrash reports whether the node replicates a released item as if it were live. Beacons do, so that the trash follows a move,
// and returns to a lost disk.
func (s *Store) keepsTrash(it *item) bool { return s.Beacon && it.inTrash && hasCheckpoints(it.log) }

// retentionLeft returns for how long a released item must still be kept. While that is open, it returns when to ask again.
func (s *Store) retentionLeft(it *item, cause op.ID) time.Duration {
	now := s.Host.Now()
	if it.inTrash && !hasCheckpoints(it.log) { // nothing leaves that trash
		return retention
	}
	if !hasCheckpoints(it.log) {
		return it.releasedSince + retention - now
	}
	wasFinal := it.final
	it.final = s.heightOf(it.log, cause) != notFinal && !s.Host.Rights().Checkpoints(it.log).Now().Conflict
	if !it.final {
		return retention
	}
	wall := s.Host.Wall()
	if it.Final == nil || it.Final.Cause != cause {
		it.Final = &finalRelease{cause, wall}
		it.dirty = it.dirty || it.Pins != 0
		wasFinal = false
	}
	elapsed := max(wall-it.Final.At, 0)
	if !wasFinal && s.Beacon && elapsed > gapProbation {
		it.doubtedUntil = now + min(gapProbation, it.log.Charter().Retention())
	}
	if now < it.doubtedUntil {
		return min(it.doubtedUntil-now, retention)
	}
	if !wasFinal || it.doubtedUntil != 0 {
		it.finalSince = now - elapsed
		it.doubtedUntil = 0
	}
	left := it.finalSince + it.log.Charter().Retention() - now
	if left <= 0 && it.inTrash { // the checkpoint that ends this is a change of the space
		return retention
	}
	return min(left, retention) // distant timers would pile up
}

// isSpare reports whether released content may go before its retention ends, if its room is needed.
//
// What the trash offers is not spare on its author's node or on a keeper. No host can tell whether another copy will last, and a
// restoration would then succeed without its file. New content is refused instead, so the user decides what goes.
func (s *Store) isSpare(it *item) bool {
	switch {
	case !it.released:
		return false
	case it.inTrash:
		return it.Pins&(own|promised) == 0
	}
	return !(s.Beacon && hasCheckpoints(it.log)) // an invalidated write may regain its effect
}

// yieldsToAuthor reports whether released content makes way for new content of its own author, whose quota is full.
func (s *Store) yieldsToAuthor(it *item) bool {
	return s.isSpare(it) || it.released && it.final && !it.inTrash
}

// adviceOnRoom says how a user makes room for new content in a space.
func adviceOnRoom(log *journal.Log) string {
	switch {
	case hasCheckpoints(log):
		return "delete some files, and erase them in the trash"
	case hasTrash(log):
		return "use another space, since this one has no checkpoints and keeps deleted files for good"
	}
	return "delete some files"
}
