package layout

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Format is the disk format that this package writes.
const Format = 2

// A stamp states a disk's format, and the oldest format whose reader may open it. Its text is these two numbers and their
// CRC-32, as in "2-1-0a1b2c3d". Its key is "format/" and the text, and its value is the text again, so either may be
// damaged. Writers with different formats thus add stamps instead of overwriting one, and the strictest counts. Every
// later format must keep this layout.
//
// The oldest reader is 1 while the rollback window is open, and 2 from then on. A release of format 1 knows no stamps, so
// the closed window also leaves tripwireKey, which such a release takes for a damaged record. It then reports damage, and
// a beacon does not mistake the journal that it cannot see for an empty one.
//
// elapsedKey holds the running time for which the window has been open: nanoseconds in 8 bytes, and their CRC-32. It comes
// from the monotonic clock alone. If it is late, damaged or overwritten by another writer, the window only stays open longer.
const (
	stampPrefix   = "format/"
	elapsedKey    = stampPrefix + "elapsed"
	tripwireKey   = prefix1 + "moved-to-format-2"
	maxStampBytes = len(stampPrefix) + 2*len("2-1-01234567") + len(tripwireKey)
)

// stamp is the state of the rollback window, and of the records that state it.
type stamp struct {
	window  time.Duration
	open    bool
	elapsed time.Duration // in earlier boots
	stored  bool          // the disk states what open does

	intact   [Format + 1]bool // by oldest reader: the boot found that stamp of this format undamaged
	tripwire bool             // the boot found it
}

func stampText(format, reader int) string {
	numbers := fmt.Sprintf("%d-%d", format, reader)
	return fmt.Sprintf("%s-%08x", numbers, crc32.ChecksumIEEE([]byte(numbers)))
}

// ParseStamp returns what a record states about the disk's format. ok is false if it is no stamp, or if both its key and
// its value are damaged.
func ParseStamp(r step.Record) (format, reader int, ok bool) {
	name, isStamp := strings.CutPrefix(r.Key, stampPrefix)
	if !isStamp {
		return 0, 0, false
	}
	for _, text := range [...]string{name, string(r.Value)} {
		if _, err := fmt.Sscanf(text, "%d-%d-", &format, &reader); err == nil && reader >= 1 && format >= reader && text == stampText(format, reader) {
			return format, reader, true
		}
	}
	return 0, 0, false
}

// read takes a record if it is about the disk's format, and reports whether it is.
func (s *stamp) read(r step.Record) bool {
	switch format, reader, ok := ParseStamp(r); {
	case ok:
		if s.open = s.open && reader == 1; format == Format {
			s.intact[reader] = r.Key == stampPrefix+string(r.Value)
		}
	case r.Key == elapsedKey:
		if len(r.Value) == 12 && binary.BigEndian.Uint32(r.Value[8:]) == crc32.ChecksumIEEE(r.Value[:8]) {
			s.elapsed = max(0, time.Duration(binary.BigEndian.Uint64(r.Value)))
		}
	case r.Key == tripwireKey:
		s.tripwire, s.open = true, false
	default:
		return false
	}
	s.stored = s.intact[s.reader()] && (s.open || s.tripwire)
	return true
}

// reader returns the oldest format whose reader finds the whole journal.
func (s *stamp) reader() uint8 {
	if s.open {
		return 1
	}
	return Format
}

// put adds the stamp to a commit, unless it is on the disk.
func (s *stamp) put(c *Commit) {
	if s.stored || c.stamps != 0 {
		return
	}
	c.stamps = s.reader()
	text := stampText(Format, int(c.stamps))
	c.Put = append(c.Put, step.Record{Key: stampPrefix + text, Value: []byte(text)})
	if s.open {
		return
	}
	if c.Put = append(c.Put, step.Record{Key: tripwireKey}); s.window >= 0 || s.intact[1] {
		c.Delete = append(c.Delete, stampPrefix+stampText(Format, 1), elapsedKey)
	}
}

// written takes the stamp of a commit that has succeeded.
func (s *stamp) written(reader uint8) { s.stored = s.stored || reader == s.reader() }

// elapsedRecord returns the record of the window's running time, given that of this boot.
func (s *stamp) elapsedRecord(now time.Duration) step.Record {
	b := binary.BigEndian.AppendUint64(nil, uint64(s.elapsed+now))
	return step.Record{Key: elapsedKey, Value: slices.Clip(binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)))}
}
