package compute

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// offers indexes the compute.offer operations of a space. Every node keeps them, so they are compact: 12 bytes per
// offer and 4 per device.
type offers struct {
	all    []offer
	latest []uint32 // index in all of each device's last offer, sorted by device
}

type offer struct {
	entry    uint32
	previous uint32 // 1 + the index of the device's previous offer; 0 if there is none
	consent  bool
}

// add indexes an offer. A device's offers form a linked list in descending (clock, id) order.
func (o *offers) add(l *journal.Log, e *journal.Entry, consent bool) {
	n := uint32(len(o.all))
	o.all = append(o.all, offer{entry: e.Index, consent: consent})
	i, ok := slices.BinarySearchFunc(o.latest, e.Op.Device, func(at uint32, d op.Key) int {
		return l.Entries[o.all[at].entry].Op.Device.Compare(d)
	})
	if !ok {
		o.latest = slices.Insert(o.latest, i, n)
		return
	}
	if at := o.latest[i]; later(e.Op, l.Entries[o.all[at].entry].Op) {
		o.all[n].previous, o.latest[i] = at+1, n
		return
	}
	// An earlier offer from another incarnation arrived late.
	at := o.latest[i]
	for o.all[at].previous != 0 && !later(e.Op, l.Entries[o.all[o.all[at].previous-1].entry].Op) {
		at = o.all[at].previous - 1
	}
	o.all[n].previous, o.all[at].previous = o.all[at].previous, n+1
}

// consents reports whether a device's last offer among those selected by in gives consent. at is the head of the
// device's list.
func (o *offers) consents(at uint32, in func(entry uint32) bool) bool {
	for n := at + 1; n != 0; n = o.all[n-1].previous {
		if in(o.all[n-1].entry) {
			return o.all[n-1].consent
		}
	}
	return false
}

// candidates returns the sorted devices, other than except, that consent according to the offers selected by in.
func (o *offers) candidates(l *journal.Log, except op.Key, in func(entry uint32) bool) []op.Key {
	var keys []op.Key
	for _, at := range o.latest {
		if d := l.Entries[o.all[at].entry].Op.Device; d != except && o.consents(at, in) {
			keys = append(keys, d)
		}
	}
	return keys
}

// wins reports whether a device is among the first k candidates of a task. It stops as soon as it has found k better
// tickets.
func (o *offers) wins(l *journal.Log, task op.ID, own, except op.Key, k int, in func(entry uint32) bool) bool {
	u := newLottery(task)
	mine := u.ticketOf(own)
	better, consents := 0, false
	for _, at := range o.latest {
		d := l.Entries[o.all[at].entry].Op.Device
		switch {
		case d == except:
		case d == own:
			if consents = o.consents(at, in); !consents {
				return false
			}
		case u.ticketOf(d).compare(mine) < 0 && o.consents(at, in):
			if better++; better >= k {
				return false
			}
		}
	}
	return consents
}

// last returns a device's last offer among those selected by in.
func (o *offers) last(l *journal.Log, device op.Key, in func(entry uint32) bool) (entry uint32, ok bool) {
	i, ok := slices.BinarySearchFunc(o.latest, device, func(at uint32, d op.Key) int {
		return l.Entries[o.all[at].entry].Op.Device.Compare(d)
	})
	if !ok {
		return 0, false
	}
	for n := o.latest[i] + 1; n != 0; n = o.all[n-1].previous {
		if in(o.all[n-1].entry) {
			return o.all[n-1].entry, true
		}
	}
	return 0, false
}

// later reports whether a comes after b in (clock, id) order.
func later(a, b *op.Operation) bool {
	if a.Clock != b.Clock {
		return a.Clock > b.Clock
	}
	return a.ID.Compare(b.ID) > 0
}
