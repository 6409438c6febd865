package launcher

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// lookupRead is the id of the launcher's reads. None is outstanding once the node reads.
const lookupRead = uint64('L') << 56

// afterOwnKeys is the least key after those of the launcher's records: '0' follows '/'.
const afterOwnKeys = "update0"

// opening is the state of a paged boot. The launcher first looks up its own records and the disk's format, and then starts
// the node with the first page and relays the others.
type opening struct {
	boot     step.Boot
	prefixes []string      // still to be looked up
	found    []step.Record // under the earlier ones
	pastOwn  bool          // the node's scan has reached the launcher's records
}

// FirstPage implements sim.Pager for the node that Load has started. Before Load, and for a node that cannot read pages,
// it asks for the whole disk.
func (l *Launcher) FirstPage() step.Page {
	if p, ok := l.node.(interface{ FirstPage() step.Page }); ok {
		return p.FirstPage()
	}
	return step.Page{}
}

// beginOpening forgets what an earlier Load has read, so that the boot depends only on its inputs and can be replayed.
func (l *Launcher) beginOpening(boot *step.Boot) {
	*l = Launcher{cfg: l.cfg, opening: &opening{boot: *boot, prefixes: []string{journal.FormatPrefix, step.UpdatePrefix}}}
	l.opening.boot.Disk = slices.Clone(boot.Disk)
}

// open handles an input of a paged boot.
func (l *Launcher) open(in step.Input) {
	o := l.opening
	page, _ := in.(*step.Loaded)
	if len(o.prefixes) == 0 {
		inner := *page
		inner.Records = o.nodePage(page.Records)
		l.passPage(&inner)
		return
	}
	start := ""
	if page != nil {
		if o.found = append(o.found, page.Records...); page.More {
			start = page.Records[len(page.Records)-1].Key + "\x00"
		} else {
			o.prefixes = o.prefixes[1:]
		}
	}
	if len(o.prefixes) > 0 {
		l.out.ReadPage(lookupRead, o.prefixes[0], start, o.lookupLimit())
		return
	}
	l.Load(o.found)
	inner := o.boot
	inner.Disk = o.nodePage(inner.Disk)
	l.passPage(&inner)
}

// lookupLimit returns a limit that is no larger than the node's: the launcher does not know the node yet, but has its
// first page.
func (o *opening) lookupLimit() step.Page {
	limit := step.Page{Records: len(o.boot.Disk), Bytes: 1}
	if len(o.boot.Disk) > 1 { // a single record may exceed the limit
		limit.Bytes = 0
		for _, r := range o.boot.Disk {
			limit.Bytes += len(r.Key) + len(r.Value)
		}
	}
	return limit
}

// nodePage returns the node's records of a page.
func (o *opening) nodePage(records []step.Record) []step.Record {
	rest := withoutOwn(records)
	o.pastOwn = o.pastOwn || len(rest) < len(records)
	return rest
}

// passPage steps the node, and ends the boot if the node reads no further. The node's scan skips the launcher's records.
func (l *Launcher) passPage(in step.Input) {
	o, first, reads := l.opening, len(l.out.List), false
	l.pass(in)
	for _, e := range l.out.List[first:] {
		if r, ok := e.(*step.Read); ok {
			if reads = true; o.pastOwn {
				r.Start = max(r.Start, afterOwnKeys)
			}
		}
	}
	if !reads {
		l.opening = nil
		l.finishBoot(&o.boot)
		l.advance()
	}
}
