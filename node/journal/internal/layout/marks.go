package layout

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A durable mark says that the device's own operations in slots up to it have their receipts. A writer knows nothing of
// the operations that a concurrent one saves, so each writer's records have a mark of their own. A later writer advances
// it, but never beyond the records that it found. Two may therefore write the same mark: both values are true, and the
// lower one only makes the next boot ask for some receipts again.
const (
	markKey    = "durable" // in format 1, and in the journal's commits
	markPrefix = markKey + "/"
	markBytes  = 8
)

type marks struct {
	current  uint32 // the journal's mark
	stored   bool   // this writer has a mark on the disk
	format1  uint32 // the mark of format 1 that the boot found
	remains1 bool   // there may be one on the disk

	writers []*writer // earlier writers whose marks may have to change, ascending by id
}

// writer is an earlier or concurrent writer.
type writer struct {
	id        string
	mark      uint32
	lastSlot  uint32 // the greatest in its keys; 0 if only its mark is left
	displaced uint32 // the greatest slot given to one of its records above mark that could not keep its number
}

// writtenMark is a mark in a commit. A nil writer is this one.
type writtenMark struct {
	writer *writer
	mark   uint32
}

func (m *marks) read(r step.Record) {
	if r.Key == markKey {
		m.format1, m.remains1 = decodeMark(r.Value), true
	} else if id, ok := strings.CutPrefix(r.Key, markPrefix); ok {
		if _, ok := parseWriter(id); ok {
			m.writer(id).mark = decodeMark(r.Value)
		}
	}
}

// writer returns the writer with an id, which it adds if it is new.
func (m *marks) writer(id string) *writer {
	i, known := slices.BinarySearchFunc(m.writers, id, func(w *writer, id string) int { return strings.Compare(w.id, id) })
	if !known {
		m.writers = slices.Insert(m.writers, i, &writer{id: id})
	}
	return m.writers[i]
}

// byFormat1 reports whether a release of format 1 wrote that format's mark, which then covers all that it could read.
// Otherwise it is a copy of one writer's mark, and says nothing about the records of others.
func (m *marks) byFormat1() bool {
	return !slices.ContainsFunc(m.writers, func(w *writer) bool { return w.mark == m.format1 })
}

// putMarks adds the journal's mark to a commit: for this writer, for format 1, and for the records of earlier writers.
func (l *Layout) putMarks(c *Commit) {
	m := &l.marks
	if m.current == 0 && !m.remains1 {
		return
	}
	value := encodeMark(m.current)
	c.Put, c.marks = append(c.Put, step.Record{Key: markPrefix + l.self, Value: value}), append(c.marks, writtenMark{})
	if l.stamp.open {
		c.Put, m.remains1 = append(c.Put, step.Record{Key: markKey, Value: value}), true
	}
	for _, w := range m.writers {
		switch mark := min(m.current, w.lastSlot); {
		case w.lastSlot == 0:
			c.Delete, c.marks = append(c.Delete, markPrefix+w.id), append(c.marks, writtenMark{w, 0})
		case mark > w.mark && m.current >= w.displaced:
			c.Put, c.marks = append(c.Put, step.Record{Key: markPrefix + w.id, Value: encodeMark(mark)}), append(c.marks, writtenMark{w, mark})
		}
	}
}

// written takes the marks of a commit that has succeeded.
func (m *marks) written(marks []writtenMark) {
	if len(marks) == 0 {
		return
	}
	for _, x := range marks {
		if x.writer != nil {
			x.writer.mark = x.mark
		}
	}
	m.stored, m.writers = true, slices.DeleteFunc(m.writers, func(w *writer) bool { return w.mark >= w.lastSlot })
}

// encodeMark returns the complement of a mark followed by the mark, as format 1 does.
func encodeMark(mark uint32) []byte {
	return binary.BigEndian.AppendUint64(nil, uint64(^mark)<<32|uint64(mark))
}

// decodeMark returns 0 for a damaged mark, so that all receipts are requested again.
func decodeMark(value []byte) uint32 {
	if len(value) != markBytes || binary.BigEndian.Uint32(value) != ^binary.BigEndian.Uint32(value[4:]) {
		return 0
	}
	return binary.BigEndian.Uint32(value[4:])
}
