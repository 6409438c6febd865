package sim

import (
	"iter"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Pager is a Process that reads its disk in pages at boot. Its Boot carries only the first page. If that is not the whole
// disk, Boot.More is set and the host is opening until a step leaves no Read outstanding. An opening host:
//   - gets no input but Loaded. Other inputs wait in order, as they do during a long step.
//   - reads the disk as it was at boot, like one IndexedDB transaction that its own requests keep alive. Damage from a
//     fault shows at the next boot, and the loss of the disk restarts the host.
//   - is not up for a View, and answers no Inspect.
//
// A wrapper that does not forward FirstPage gets the whole disk in Boot, which a node accepts too.
type Pager interface {
	Process
	// FirstPage returns the limit on Boot.Disk. The zero Page asks for the whole disk. It is called before the first step.
	FirstPage() step.Page
}

// openDisk is the read transaction of an opening host.
type openDisk struct {
	records []step.Record // the disk at boot
	reads   int           // issued and not yet answered
}

// from yields the records from a key on, in order.
func (d *openDisk) from(key string) iter.Seq[step.Record] {
	i, _ := slices.BinarySearchFunc(d.records, key, func(r step.Record, k string) int { return strings.Compare(r.Key, k) })
	return slices.Values(d.records[i:])
}

// takePage returns the leading records that have the read's prefix and fit its limit, and whether the limit left any out.
func takePage(records iter.Seq[step.Record], read *step.Read) (page []step.Record, more bool) {
	size, limit := 0, read.Limit
	for r := range records {
		if !strings.HasPrefix(r.Key, read.Prefix) {
			break
		}
		size += len(r.Key) + len(r.Value)
		if len(page) > 0 && (limit.Records > 0 && len(page) >= limit.Records || limit.Bytes > 0 && size > limit.Bytes) {
			return page, true
		}
		page = append(page, r)
	}
	return page, false
}

// beginOpening cuts a Boot that has the whole disk down to its first page, if the process asks for pages.
func (h *host) beginOpening(boot *step.Boot) {
	p, ok := h.process.(Pager)
	if !ok || len(boot.Disk) < 2 {
		return
	}
	if page, more := takePage(slices.Values(boot.Disk), &step.Read{Limit: p.FirstPage()}); more {
		h.opening, h.extra.open = true, openDisk{records: boot.Disk}
		boot.Disk, boot.More = page, true
	}
}

// observePagedBoot shows observers the event of a paged boot with the whole disk, which is their ground truth.
func (w *World) observePagedBoot(h *host) {
	whole := w.in.boot
	whole.Disk, whole.More = h.extra.open.records, false
	w.ev.Input, w.ev.Withheld = &whole, len(whole.Disk)-len(w.in.boot.Disk)
	w.observe(OnBoot)
	w.ev.Withheld = 0
}

// continueOpening follows each step of an opening host, and ends the opening if no read is outstanding.
func (h *host) continueOpening(out *step.Effects) {
	d := &h.extra.open
	if d.reads += countReads(out); d.reads == 0 {
		h.opening, *d = false, openDisk{}
	}
}

func countReads(out *step.Effects) (n int) {
	for _, e := range out.List {
		if _, ok := e.(*step.Read); ok {
			n++
		}
	}
	return n
}

// deliverPage steps a process with the result of its read.
func (w *World) deliverPage(id HostID, h *host, read *step.Read) {
	x, start, opening := h.ensureExtra(), max(read.Prefix, read.Start), h.opening
	records := x.disk.store.from(start)
	if opening {
		records = x.open.from(start)
		x.open.reads--
	}
	w.in.loaded = step.Loaded{ID: read.ID}
	w.in.loaded.Records, w.in.loaded.More = takePage(records, read)
	w.deliverInput(id, h, &w.in.loaded)
	if opening && !h.opening && !h.busy && len(x.inbox) > 0 { // the inputs that were held are due
		h.busy = true
		w.schedule(id, id, h.life, entry{at: int64(max(w.now, h.busyUntil)), kind: evStepDone})
	}
}

// promotePage moves the first page in the inbox ahead of the inputs that are held, and reports whether there is one.
func (x *hostExtra) promotePage() bool {
	i := slices.IndexFunc(x.inbox, func(e entry) bool { return e.kind == evLoaded })
	if i < 0 {
		return false
	}
	page := x.inbox[i]
	copy(x.inbox[1:], x.inbox[:i])
	x.inbox[0] = page
	return true
}

// Opening reports whether a host is between two steps of a paged boot. See Pager.
func (w *World) Opening(h HostID) bool { return w.hosts[h].opening }
