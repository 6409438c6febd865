package layout

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func liveBytes() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// TestRecordsAreSmall measures a layout that has written many records within the rollback window, and one that has read them.
func TestRecordsAreSmall(t *testing.T) {
	const records, maxBytes = 3000, 40
	write := func() (l *Layout, disk []step.Record) {
		l = New(time.Hour)
		l.Settle([32]byte{})
		for i := range records {
			c := l.Translate([]step.Record{{Key: fmt.Sprintf("op/0123abcd/%010d", 2+2*i), Value: []byte{1}}}, nil)
			l.Done(&c, true)
			disk = append(disk, c.Put...)
		}
		slices.SortFunc(disk, func(a, b step.Record) int { return strings.Compare(a.Key, b.Key) })
		return l, disk
	}
	for _, reboots := range []bool{false, true} {
		before := liveBytes()
		l, disk := write()
		lastKeys := []string{disk[len(disk)-1-records].Key, disk[len(disk)-1].Key}
		if reboots {
			l = New(time.Hour)
			for _, r := range disk {
				l.Read(r)
			}
			l.Settle([32]byte{1})
		}
		if each := (liveBytes() - before) / records; each > maxBytes {
			t.Errorf("reboot %v: want at most %d bytes for a record, got %d", reboots, maxBytes, each)
		}
		deleted := l.Translate(nil, lastKeys[:1]).Delete
		if slices.Sort(deleted); !slices.Equal(deleted, lastKeys) {
			t.Errorf("reboot %v: want a deletion of %v, got %v", reboots, lastKeys, deleted)
		}
		var all []string
		for i := range records {
			all = append(all, withNumber(lastKeys[0], uint32(2+2*i)))
		}
		c := l.Translate(nil, all)
		l.Done(&c, true)
		if left := liveBytes() - before; left > 8*records {
			t.Errorf("reboot %v: %d bytes are left of %d deleted records", reboots, left, records)
		}
		runtime.KeepAlive(l)
	}
}
