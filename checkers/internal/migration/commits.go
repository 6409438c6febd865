package migration

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	skipHarmed  = "disk damaged or lost"
	skipEvicted = "node evicted operations"
)

// touched is an operation in a record that a commit writes or deletes, with its copies before the commit.
type touched struct {
	op     *model.Operation
	before copies
}

// migrated is a record of format 2 that repeats one of format 1.
type migrated struct {
	copy   *record
	source *record // under the same space and number; nil if there is none
}

// onCommitted applies a commit that has succeeded, and checks what it did to the disk.
func (c *Checker) onCommitted(e *sim.Event, h *host, x *step.Commit) {
	d := h.disk
	c.Checked++
	c.checkLaterFormats(e, h, x)
	var ops []touched
	var copied []migrated
	seen := map[*model.Operation]bool{}
	touch := func(rec *record) {
		for i := 0; rec != nil && i < len(rec.ops); i++ {
			if o := rec.ops[i]; !seen[o] {
				ops, seen[o] = append(ops, touched{o, d.ops[o]}), true
			}
		}
	}
	for _, key := range x.Delete {
		touch(d.records[key])
	}
	parsed := make([]*record, len(x.Put))
	for i, r := range x.Put {
		rec := c.reader.parse(r)
		touch(d.records[r.Key])
		touch(rec)
		if parsed[i] = rec; rec != nil && rec.format == 2 && !x.Strict && d.contents[rec.content][1] > 0 {
			copied = append(copied, migrated{rec, d.records["op"+strings.TrimSuffix(r.Key[len("op2"):], "-"+rec.writer)]})
		}
	}
	device := d.other["device"]
	for _, key := range x.Delete {
		d.delete(key)
	}
	for i, r := range x.Put {
		d.delete(r.Key)
		d.put(r, parsed[i])
	}
	if d.commits++; x.Strict {
		d.flushed = d.commits
	}
	if len(device) != 32 {
		d.deviceSince = d.commits
	} else if c.props.deviceKeyKept.Check(); !bytes.Equal(device, d.other["device"]) {
		c.props.deviceKeyKept.Fail(report.On(e, h.id), "host %d replaced or deleted its device key", h.id)
	}
	for _, t := range ops {
		c.checkKept(e, h, t)
	}
	if h.format > 1 && len(ops) > 0 {
		c.checkWhole(e, h, ops)
	}
	c.checkCopies(e, h, copied)
}

// checkKept checks that a commit has left an operation and its pin on the disk.
func (c *Checker) checkKept(e *sim.Event, h *host, t touched) {
	now := h.disk.ops[t.op]
	if !t.before.held() {
		now.since = h.disk.commits
	} else if !now.held() && h.evicting && !t.before.isPinned() {
		c.props.operationsKept.Skip(skipEvicted)
	} else if c.props.operationsKept.Check(); !now.held() {
		violation := report.On(e, h.id).Ops(t.op.ID).Known(c.deletionDefect(h.id, e.Life, t.op))
		c.props.operationsKept.Fail(violation, "host %d deleted the last copy of operation %s from its disk", h.id, t.op)
	}
	if !t.before.isPinned() {
		now.pinnedSince = h.disk.commits
	} else if c.props.pinsKept.Check(); now.held() && !now.isPinned() {
		c.props.pinsKept.Fail(report.On(e, h.id).Ops(t.op.ID), "host %d deleted the last pinned copy of operation %s, which may now be evicted", h.id, t.op)
	}
	h.disk.ops[t.op] = now
}

// checkCopies checks the records that a commit has migrated.
func (c *Checker) checkCopies(e *sim.Event, h *host, copied []migrated) {
	fresh := 0
	for _, m := range copied {
		if h.harmed {
			c.props.idempotence.Skip(skipHarmed)
		} else if c.props.idempotence.Check(); h.disk.contents[m.copy.content][2] > 1 && len(m.copy.ops) > 0 {
			c.props.idempotence.Fail(report.On(e, h.id).Ops(m.copy.ops[0].ID),
				"host %d migrated the record of operation %s, which its disk already had in format 2", h.id, m.copy.ops[0])
		}
		if m.source != nil && m.source.sum == m.copy.sum {
			fresh++
			c.checkMark(e, h, m)
		}
	}
	if c.migrated += fresh; fresh == 0 {
		return
	}
	_, maxStepRecords := c.History.Truth.LimitRange(h.id, truth.MigrationRecords)
	c.props.boundedSteps.Check()
	if fresh > maxStepRecords {
		c.props.boundedSteps.Fail(report.On(e, h.id).Want("at most %d", maxStepRecords).Got("%d", fresh), "host %d migrated too many records in one commit", h.id)
	}
}

// checkMark checks that the marks say the same of an own operation's new record as they did of the old one. A wrong mark
// would keep a later boot from asking for its receipts, and a lost one would make it ask for all again.
func (c *Checker) checkMark(e *sim.Event, h *host, m migrated) {
	p := c.props.marksKept
	was, is := m.source.slot <= h.mark1, m.copy.slot <= h.disk.mark(m.copy.writer)
	for _, o := range m.copy.ops {
		switch {
		case !o.Honest || o.Host != h.id:
		case h.harmed:
			p.Skip(skipHarmed)
		case was && !is && h.strays:
			p.Skip("records of format 2 only")
		case was && !is:
			p.Check()
			p.Fail(report.On(e, h.id).Ops(o.ID), "host %d migrated its operation %s without the mark that it is durable", h.id, o)
		case is && !was && !c.durable[o]:
			p.Check()
			p.Fail(report.On(e, h.id).Ops(o.ID), "host %d marked its operation %s as durable when it migrated it, although it lacks receipts", h.id, o)
		default:
			p.Check()
		}
	}
}

// checkLaterFormats checks that a commit leaves alone what a later format has written.
func (c *Checker) checkLaterFormats(e *sim.Event, h *host, x *step.Commit) {
	if format, _ := h.disk.stamp(); format <= int(h.format) {
		return
	}
	keys := slices.Clone(x.Delete)
	for _, r := range x.Put {
		keys = append(keys, r.Key)
	}
	later := func(key string) bool {
		format, _ := readStamp(key)
		return format > int(h.format) || h.format == 1 && (decode.IsFormat2Key(key) || strings.HasPrefix(key, "durable/"))
	}
	c.props.laterFormatKept.Check()
	if i := slices.IndexFunc(keys, later); i >= 0 {
		c.props.laterFormatKept.Fail(report.On(e, h.id), "host %d, whose release writes disk format %d, changed the record %s", h.id, h.format, keys[i])
	}
}

// checkCarriedOver checks that a disk, as read at a boot or at the end, has all that the commits before have left on it. A
// power loss may take what was not flushed.
func (c *Checker) checkCarriedOver(where report.Violation, h *host, found *disk, now time.Duration) {
	old := h.disk
	c.Checked++
	if !c.History.Truth.Works(h.id, truth.DiskContents, h.bootedAt, now) {
		c.props.operationsKept.SkipN(skipHarmed, len(old.order))
		return
	}
	ranNoNode := !h.up && c.History.Truth.Host(h.id).Launched != nil // no event shows a power loss while only its launcher runs
	mayHaveLostPower := h.powerLost || ranNoNode && !c.History.Truth.Works(h.id, truth.Power, h.crashedAt, now)
	kept := func(since int) bool { return !mayHaveLostPower || since <= old.flushed }
	for _, o := range old.order {
		was, is := old.ops[o], found.ops[o]
		switch {
		case !was.held():
		case !kept(was.since):
			c.props.operationsKept.Skip("not flushed before a power loss")
		case !is.held() && h.evicting && !(was.isPinned() && kept(was.pinnedSince)):
			c.props.operationsKept.Skip(skipEvicted)
		case !is.held():
			c.props.operationsKept.Check()
			c.props.operationsKept.Fail(where.Ops(o.ID), "the disk of host %d lost operation %s", h.id, o)
		default:
			c.props.operationsKept.Check()
			if !was.isPinned() || !kept(was.pinnedSince) {
				continue
			}
			if c.props.pinsKept.Check(); !is.isPinned() {
				c.props.pinsKept.Fail(where.Ops(o.ID), "the disk of host %d lost the pin of operation %s", h.id, o)
			}
		}
	}
	if key := old.other["device"]; len(key) == 32 && kept(old.deviceSince) {
		if c.props.deviceKeyKept.Check(); !bytes.Equal(key, found.other["device"]) {
			c.props.deviceKeyKept.Fail(where, "the disk of host %d lost its device key", h.id)
		}
	}
}

// firstKey returns the first key of a disk's journal records in a format.
func (d *disk) firstKey(format int) string {
	keys := slices.Sorted(maps.Keys(d.records))
	return keys[slices.IndexFunc(keys, func(key string) bool { return d.records[key].format == format })]
}
