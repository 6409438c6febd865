package migration

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"hash/maphash"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// This file reads disks as node/journal/doc.go describes them. A journal record is "op/SPACE/NUMBER" in format 1 and
// "op2/SPACE/NUMBER-WRITER" in format 2. An odd number is pinned, and half the number is the slot that durable marks count.

// record is a journal record.
type record struct {
	content
	format int
	slot   uint32
	writer string
	ops    []*model.Operation // those that are intact
}

// content identifies the value and the pin of a record.
type content struct {
	sum    uint64
	pinned bool
}

// copies counts an operation's records, by format.
type copies struct {
	all, pinned [3]int

	// The numbers of the commits since which it has been on the disk, and pinned.
	since, pinnedSince int
}

func (c copies) held() bool     { return c.all[1]+c.all[2] > 0 }
func (c copies) isPinned() bool { return c.pinned[1]+c.pinned[2] > 0 }

// whole reports whether format 1 has all that format 2 has.
func (c copies) whole() bool {
	return (c.all[2] == 0 || c.all[1] > 0) && (c.pinned[2] == 0 || c.pinned[1] > 0)
}

// disk is the content of a disk.
type disk struct {
	records  map[string]*record
	ops      map[*model.Operation]copies
	order    []*model.Operation // every operation that it has held
	contents map[content][3]int // records, by format
	count    [3]int             // the same in all
	other    map[string][]byte  // the device key, the marks and the stamps

	commits, flushed, deviceSince int // the last commit; the last that survives a power loss; the one that wrote the key
}

func newDisk() *disk {
	return &disk{records: map[string]*record{}, ops: map[*model.Operation]copies{}, contents: map[content][3]int{}, other: map[string][]byte{}}
}

// reader recognises the operations that were authored in the run.
type reader struct {
	history *model.History
	seed    maphash.Seed                // of the records' sums, which are only compared with each other
	byTail  map[uint64]*model.Operation // by the last bytes
	packs   map[uint64][]*model.Operation
}

func newReader(h *model.History) reader {
	return reader{h, maphash.MakeSeed(), map[uint64]*model.Operation{}, map[uint64][]*model.Operation{}}
}

func (r *reader) learn(o *model.Operation) {
	if o != nil && len(o.Bytes) >= 8 {
		r.byTail[binary.LittleEndian.Uint64(o.Bytes[len(o.Bytes)-8:])] = o
	}
}

// appendOp appends the operation that has these bytes, if there is one.
func (r *reader) appendOp(ops []*model.Operation, raw []byte) []*model.Operation {
	if len(raw) >= 8 {
		if o := r.byTail[binary.LittleEndian.Uint64(raw[len(raw)-8:])]; o != nil && o.Is(raw) {
			return append(ops, o)
		}
	}
	return ops
}

// parse returns a journal record, or nil for any other.
func (r *reader) parse(x step.Record) *record {
	parts := strings.Split(x.Key, "/")
	if len(parts) != 3 {
		return nil
	}
	digits, writer, _ := strings.Cut(parts[2], "-")
	number, err := strconv.ParseUint(digits, 10, 31)
	rec := &record{content: content{maphash.Bytes(r.seed, x.Value), number%2 == 1}, slot: uint32(number / 2), writer: writer}
	switch {
	case err != nil || len(digits) != 10 || number < 2:
		return nil
	case parts[0] == "op" && writer == "":
		rec.format = 1
	case parts[0] == "op2" && len(writer) == 16:
		rec.format = 2
	default:
		return nil
	}
	var known bool
	if len(x.Value) == 0 || x.Value[0] != model.PackMarker {
		rec.ops = r.appendOp(nil, x.Value)
	} else if rec.ops, known = r.packs[rec.sum]; !known {
		r.history.PackReader.Read(x.Value, func(raw []byte) bool {
			rec.ops = r.appendOp(rec.ops, raw)
			return true
		})
		r.packs[rec.sum] = rec.ops
	}
	return rec
}

func (r *reader) read(records []step.Record) *disk {
	d := newDisk()
	for _, x := range records {
		d.put(x, r.parse(x))
	}
	return d
}

// put stores a record under a key that is free. rec is its reading as a journal record.
func (d *disk) put(x step.Record, rec *record) {
	switch {
	case rec != nil:
		d.records[x.Key] = rec
		d.add(rec, 1)
	case x.Key == "device" || strings.HasPrefix(x.Key, "durable") || strings.HasPrefix(x.Key, "format/"):
		d.other[x.Key] = x.Value
	}
}

func (d *disk) delete(key string) {
	if rec := d.records[key]; rec != nil {
		d.add(rec, -1)
	}
	delete(d.records, key)
	delete(d.other, key)
}

func (d *disk) add(rec *record, n int) {
	same := d.contents[rec.content]
	same[rec.format] += n
	d.contents[rec.content] = same
	d.count[rec.format] += n
	for _, o := range rec.ops {
		c, known := d.ops[o]
		if !known {
			d.order = append(d.order, o)
		}
		if c.all[rec.format] += n; rec.pinned {
			c.pinned[rec.format] += n
		}
		d.ops[o] = c
	}
}

// inherit takes from the disk as it was before a boot since when each thing has been there. What is new has not been flushed.
func (d *disk) inherit(old *disk, powerLost bool) {
	d.commits, d.flushed, d.deviceSince = old.commits+1, old.flushed, old.commits+1
	if powerLost {
		d.flushed = d.commits
	}
	if old.other["device"] != nil {
		d.deviceSince = old.deviceSince
	}
	for _, o := range d.order {
		c, was := d.ops[o], old.ops[o]
		if c.since, c.pinnedSince = d.commits, d.commits; was.held() {
			c.since = was.since
		}
		if was.isPinned() {
			c.pinnedSince = was.pinnedSince
		}
		d.ops[o] = c
	}
}

// mark returns a writer's durable mark, or that of format 1 for "". A damaged or missing mark is 0.
func (d *disk) mark(writer string) uint32 {
	b := d.other[strings.TrimSuffix("durable/"+writer, "/")]
	if len(b) != 8 || binary.BigEndian.Uint32(b)^binary.BigEndian.Uint32(b[4:]) != 1<<32-1 {
		return 0
	}
	return binary.BigEndian.Uint32(b[4:])
}

// stamp returns the highest format that the disk states, and the highest that it demands of a reader; 0 if it states none.
func (d *disk) stamp() (format, reader int) {
	for _, key := range slices.Sorted(maps.Keys(d.other)) {
		if f, r := readStamp(key); f > 0 {
			format, reader = max(format, f), max(reader, r)
		}
	}
	return format, reader
}

// readStamp reads a key of the form "format/FORMAT-READER-CRC". No fault damages keys.
func readStamp(key string) (format, reader int) {
	var sum uint32
	if !strings.HasPrefix(key, "format/") {
		return 0, 0
	}
	if _, err := fmt.Sscanf(key, "format/%d-%d-%x", &format, &reader, &sum); err != nil || sum != crc32.ChecksumIEEE(fmt.Appendf(nil, "%d-%d", format, reader)) {
		return 0, 0
	}
	return format, reader
}

// hasStrays reports whether a record of format 2 lacks its copy in format 1.
func (d *disk) hasStrays() bool {
	return slices.ContainsFunc(slices.Sorted(maps.Keys(d.records)), func(key string) bool {
		rec := d.records[key]
		twin := d.records["op"+strings.TrimSuffix(strings.TrimPrefix(key, "op2"), "-"+rec.writer)]
		return rec.format == 2 && (twin == nil || twin.content != rec.content)
	})
}
