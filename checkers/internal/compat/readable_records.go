package compat

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// storedValue identifies the value of a record on one host's disk.
type storedValue struct {
	host sim.HostID
	sum  [sha256.Size]byte
}

// onCommit remembers what a host writes, if a fault damages its disk at some time. A damaged value stays damaged when the host
// copies it to another key.
func (c *Checker) onCommit(h sim.HostID, commit *step.Commit) {
	if !c.History.Truth.DiskDamaged(h, 0, truth.Forever) {
		return
	}
	for _, r := range commit.Put {
		value := storedValue{h, sha256.Sum256(r.Value)}
		_, known := c.intact[value]
		if !known {
			c.intact[value] = true
		}
	}
}

// bootDisk holds the records of a booting host, other than caches, by whether it can read them.
type bootDisk struct {
	readable, damaged, newer []step.Record
}

// classifyRecords sorts the records of a boot, and remembers the damaged values.
func (c *Checker) classifyRecords(e *sim.Event, h *hostState) (d bootDisk) {
	mayBeDamaged := c.History.Truth.DiskDamaged(e.Host, 0, e.Key.At)
	rolledBack := h.release.DiskFormat() < h.format
	for _, r := range e.Input.(*step.Boot).Disk {
		switch {
		case decode.IsCacheKey(r.Key):
		case mayBeDamaged && c.noteDamage(e.Host, r):
			d.damaged = append(d.damaged, r)
		case rolledBack && (decode.IsFormat2Key(r.Key) || !decode.IsJournalKey(r.Key)):
			d.newer = append(d.newer, r)
		default:
			d.readable = append(d.readable, r)
		}
	}
	return d
}

// noteDamage reports whether a record has a value that a fault made, and remembers that.
func (c *Checker) noteDamage(h sim.HostID, r step.Record) bool {
	value := storedValue{h, sha256.Sum256(r.Value)}
	if c.intact[value] {
		return false
	}
	c.intact[value] = false
	return true
}

// holds reports whether one of some records has an operation's signature.
func holds(records []step.Record, o *opRecord) bool {
	signature := signatureOf(o.op.Bytes)
	return slices.ContainsFunc(records, func(r step.Record) bool { return bytes.Contains(r.Value, signature[:]) })
}
