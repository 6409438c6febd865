package journal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal/internal/layout"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The rest of this package names records as disk format 1 does (disk.go). For format 2, package layout translates what a
// boot reads and what the journal commits. Without a layout, the functions here leave everything as it is.

func newLayout(cfg Config) *layout.Layout {
	if cfg.Format < layout.Format {
		return nil
	}
	return layout.New(cmp.Or(cfg.RollbackWindow, timing.RollbackWindow))
}

// CheckFormat returns an error if a disk states a format that a reader of the given one must not open. A reader of format
// 1 knows no such statement.
func CheckFormat(disk []step.Record, format uint8) error {
	for _, r := range disk {
		if has, reader, ok := layout.ParseStamp(r); ok && format >= layout.Format && reader > int(format) {
			return fmt.Errorf("a later release has written this disk in format %d, and this release reads only formats up to %d; "+
				"nothing on the disk was changed: update the node", has, format)
		}
	}
	return nil
}

// FormatPrefix begins the keys of the records that OldestReader needs.
const FormatPrefix = "format/"

// OldestReader returns the oldest disk format whose readers find the whole journal on a disk.
func OldestReader(disk []step.Record) uint8 {
	oldest := 1
	for _, r := range disk {
		if _, reader, ok := layout.ParseStamp(r); ok {
			oldest = max(oldest, reader)
		}
	}
	return uint8(min(oldest, 255))
}

// readPage returns a page of the disk in the journal's keys.
func (d *disk) readPage(page []step.Record) []step.Record {
	if d.layout == nil {
		return page
	}
	records := make([]step.Record, 0, len(page))
	for _, r := range page {
		if r, ok := d.layout.Read(r); ok {
			records = append(records, r)
		}
	}
	return records
}

// settleLayout follows the last page. It takes the durable mark from the layout, chooses which copy of each duplicate
// operation is kept, and notes the records that compaction must leave alone.
func (d *disk) settleLayout(s *recovery, entropy [32]byte) {
	if d.layout == nil {
		return
	}
	var skip uint32
	d.writtenMark, skip = d.layout.Settle(entropy)
	d.lastSlot += skip
	key := func(x *stored) string { return recordKey(x.log.ID, x.record) }
	for i := range s.duplicates {
		if x, y := &s.duplicates[i], &s.found[s.index[s.duplicates[i].op.ID]]; x.record&1 == y.record&1 && d.layout.Outranks(key(x), key(y)) {
			*x, *y = *y, *x
		}
	}
	s.held = map[uint32]bool{}
	for i := range s.found {
		if x := &s.found[i]; i == 0 || x.record != s.found[i-1].record {
			s.held[x.record] = d.layout.Unmigrated(key(x)) // the migration moves it, in bounded steps
		}
	}
	needed := map[uint32]bool{}
	for i := range s.duplicates {
		x := &s.duplicates[i]
		if _, counts := s.held[x.record]; !counts {
			d.layout.Spare(key(x))
		}
		needed[x.record] = needed[x.record] || d.layout.Needed(key(x), key(&s.found[s.index[x.op.ID]]))
	}
	s.duplicates = slices.DeleteFunc(s.duplicates, func(x stored) bool {
		s.held[x.record] = s.held[x.record] || needed[x.record]
		return needed[x.record]
	})
}

// foundDurable reports whether an entry is above the durable mark only because several writers' records are interleaved.
func (d *disk) foundDurable(e *Entry) bool {
	return d.layout != nil && d.layout.Durable(recordKey(e.Op.Space, e.record))
}

// storedBytes returns the space that a record takes on the disk, given the size of its value. Number 0 is a new record.
func (d *disk) storedBytes(space op.SpaceID, number uint32, n int) int {
	if d.layout == nil {
		return keyBytes + n
	}
	return d.layout.Bytes(recordKey(space, number), n)
}

// overhead returns the most that a commit writes beside its records.
func (d *disk) overhead() int {
	if d.layout == nil {
		return len(markKey) + 8
	}
	return d.layout.Overhead()
}

// ownsDevice reports whether operations of a device are this disk's responsibility.
func (j *Journal) ownsDevice(device, current op.Key) bool {
	return device == current || slices.Contains(j.devices, device)
}

// AddDevices names other device keys that were created on this disk. The journal asks for receipts for their operations
// as for those of its signer. Call it before Settle.
func (j *Journal) AddDevices(devices []op.Key) { j.devices = devices }

// Migrating reports whether Migrate has work to do, now or when the rollback window closes.
func (j *Journal) Migrating() bool { return j.disk.layout != nil && !j.disk.layout.Idle() }

// Migrate issues the next step of the migration to disk format 2, and returns how long to wait before the next call. now
// is the monotonic time since the boot.
func (j *Journal) Migrate(now time.Duration, out *step.Effects) (wait time.Duration) {
	d := &j.disk
	if d.failing || len(d.deferred) > 0 { // the user's writes come first
		return timing.MigrationStep
	}
	c, wait := d.layout.Migrate(now, func(bytes int, move bool) bool {
		if move {
			return int64(bytes) <= j.budget.sharedRoom(out)
		}
		return int64(bytes) <= j.budget.copyRoom(out) // a second copy must not cause an eviction
	}, out)
	if len(c.Put)+len(c.Delete) > 0 {
		d.send(commit{hint: true, layout: c}, false, c.Put, c.Delete, out)
	}
	return wait
}
