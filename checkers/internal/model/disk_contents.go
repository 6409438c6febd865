package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// diskContents recognizes the operations of honest authors in records, and knows which of them each boot found.
type diskContents struct {
	numbers map[*Operation]int          // in the order of signing
	byTail  map[uint64]*Operation       // by the operation's last 8 bytes, which belong to its signature
	packed  map[decode.Key][]*Operation // the contents of the packs read so far, by SHA-256
	boots   map[sim.HostID]BootDisk
}

// BootDisk is the honest operations that were intact on a host's disk at its last boot.
type BootDisk struct {
	Ops       []*Operation // each once, in the order of their records
	InFormat1 int          // how many of the first are in records of disk format 1

	kept container.Bitset // the numbers of those that it has not evicted since
}

// ReadableBy returns the operations that a release can decode. After a rollback, it may know neither their disk format nor payloads.
func (d BootDisk) ReadableBy(r truth.Release) []*Operation {
	ops := d.Ops
	if r.DiskFormat() == 1 {
		ops = ops[:d.InFormat1]
	}
	if feature.Erasure.InSchema(r.Schema) {
		return ops
	}
	return slices.DeleteFunc(slices.Clone(ops), func(o *Operation) bool { return len(o.Payloads) > 0 })
}

func newDiskContents() diskContents {
	return diskContents{
		numbers: map[*Operation]int{}, byTail: map[uint64]*Operation{}, packed: map[decode.Key][]*Operation{}, boots: map[sim.HostID]BootDisk{},
	}
}

func (d *diskContents) noteSigned(o *Operation) {
	if len(o.Bytes) >= 8 {
		d.numbers[o] = len(d.numbers)
		d.byTail[binary.LittleEndian.Uint64(o.Bytes[len(o.Bytes)-8:])] = o
	}
}

func (d *diskContents) noteEvicted(h sim.HostID, o *Operation) {
	if number, known := d.numbers[o]; known {
		kept := d.boots[h].kept
		kept.Remove(number)
	}
}

func (b *History) readBootDisk(h sim.HostID, disk []step.Record) {
	var found BootDisk
	inFormat2 := false
	for i := range disk {
		inFormat2 = inFormat2 || decode.IsFormat2Key(disk[i].Key) // these keys follow those of format 1
		for o := range b.OpsInRecord(&disk[i]) {
			if number := b.disks.numbers[o]; !found.kept.Has(number) {
				found.kept.Add(number)
				found.Ops = append(found.Ops, o)
			}
		}
		if !inFormat2 {
			found.InFormat1 = len(found.Ops)
		}
	}
	b.disks.boots[h] = found
}

// DiskAtBoot returns what a host found on its disk at its last boot.
func (b *History) DiskAtBoot(h sim.HostID) BootDisk { return b.disks.boots[h] }

// OnDiskSinceBoot reports whether a host found an honest operation at its last boot, and has not evicted it since.
func (b *History) OnDiskSinceBoot(h sim.HostID, o *Operation) bool {
	number, known := b.disks.numbers[o]
	return known && b.disks.boots[h].kept.Has(number)
}

// OnDisk reports whether the journal on a disk has an intact copy of an operation, alone or in a pack.
func (b *History) OnDisk(disk []step.Record, o *Operation) bool {
	return slices.ContainsFunc(disk, func(r step.Record) bool {
		if !decode.IsJournalKey(r.Key) {
			return false
		}
		if len(r.Value) == 0 || r.Value[0] != PackMarker {
			return bytes.Contains(r.Value, o.Bytes) || o.Is(r.Value)
		}
		found := false
		b.PackReader.Read(r.Value, func(raw []byte) bool {
			found = o.Is(raw)
			return !found
		})
		return found
	})
}

// OpsInRecord yields the honest operations in a record. It ignores quarantined records, which a node may delete
// at any time.
func (b *History) OpsInRecord(r *step.Record) iter.Seq[*Operation] {
	return func(yield func(*Operation) bool) {
		if strings.HasPrefix(r.Key, "bad/") {
			return
		}
		if len(r.Value) > 0 && r.Value[0] == PackMarker {
			slices.Values(b.inPack(r.Value))(yield)
		} else if o := b.OpInValue(r.Value); o != nil {
			yield(o)
		}
	}
}

// inPack returns the honest operations in a pack. The result is cached for all disks and boots that have the same
// bytes.
func (b *History) inPack(pack []byte) []*Operation {
	sum := sha256.Sum256(pack)
	held, known := b.disks.packed[sum]
	if !known {
		b.PackReader.Read(pack, func(raw []byte) bool {
			if o := b.OpInValue(raw); o != nil {
				held = append(held, o)
			}
			return true
		})
		b.disks.packed[sum] = held
	}
	return held
}

// OpInValue returns the honest operation that ends a record's value, optionally followed by a checksum of 4, 8 or 32
// bytes.
func (b *History) OpInValue(value []byte) *Operation {
	for _, sum := range [...]int{0, 4, 8, 32} {
		n := len(value) - sum
		if n < 8 {
			return nil
		}
		o := b.disks.byTail[binary.LittleEndian.Uint64(value[n-8:n])]
		if o != nil && o.Is(value[:n]) {
			return o
		}
		if o != nil && n >= len(o.Bytes) && string(value[n-len(o.Bytes):n]) == string(o.Bytes) {
			return o
		}
	}
	return nil
}
