package node

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A node that gets only the first page of its disk in Boot opens it over many steps, each of which ends with a Read. It
// first scans the pages. Operations are not stored in causal order, so only then does it pack, admit and apply them, a slice
// in each step. Between slices it reads the empty page after the last key: unlike a timer, that is not throttled in a
// background tab, and it keeps the driver holding back other inputs.
//
// Until the last step, the node emits only reads and notes. A crash before that leaves the disk as it was.
//
// Pages do not limit these costs:
//   - A larger record, such as a model or a state cache, is one input.
//   - One step sorts all operations and another scans all keys, at no virtual cost. The last verifies all private tasks and
//     priority subgraphs.
//   - The compaction is one commit of all that was written since the previous boot.
//   - A sealed space is decrypted in one step, at sign-in.
const (
	defaultPage    = limits.BootPage // records
	bytesPerRecord = 256             // of a page's limit on bytes
	opsPerRecord   = 4               // of a slice's limit on operations
	openingRead    = uint64('O') << 56
)

// FirstPage returns the limit on each page of the disk that a node with this configuration reads at boot. Before release 4
// it is zero, and the node gets the whole disk.
func (c *Config) FirstPage() step.Page {
	if c.Kernel.Max < wire.V4 {
		return step.Page{}
	}
	return step.Page{Records: c.pageRecords(), Bytes: bytesPerRecord * c.pageRecords()}
}

func (c *Config) pageRecords() int { return cmp.Or(max(c.Page, 0), defaultPage) }

// FirstPage implements sim.Pager. A driver may also ignore it, and pass the whole disk in Boot.
func (n *Node) FirstPage() step.Page { return n.cfg.FirstPage() }

// openingStage is what the next step of a paged boot does.
type openingStage uint8

const (
	scanning openingStage = iota
	settling
	admitting
	replaying
)

// opening is the state of a paged boot.
type opening struct {
	stage    openingStage
	boot     step.Boot // with the records read so far
	spaces   []op.SpaceID
	contacts []overlay.Contact
	logs     []*journal.Log   // whose graphs are still to be loaded
	entries  []*journal.Entry // still to be applied
	held     step.Effects     // until the last step
}

// stepOpening handles an input of a paged boot.
func (n *Node) stepOpening(now step.Now, in step.Input, out *step.Effects) {
	var page step.Loaded
	switch in := in.(type) {
	case *step.Boot:
		n.opening = &opening{boot: *in}
		n.opening.boot.Disk, n.opening.boot.More = nil, false
		n.opening.spaces, n.opening.contacts = n.createJournal()
		page = step.Loaded{Records: in.Disk, More: true}
	case *step.Loaded:
		page = *in
	default:
		panic(fmt.Sprintf("node: the driver passed a %T while the node was opening its disk", in))
	}
	o := n.opening
	held := &o.held
	held.NextConn, held.Cost = out.NextConn, 0
	n.now, n.out = now, held
	n.beginStep()
	if n.signaler != nil {
		n.signaler.Step(now.Mono, in, held) // it only takes the time
	}
	done := n.open(o, &page)
	if done {
		if n.opening = nil; n.unreadable == nil {
			n.endStep(&o.boot)
		}
	}
	out.NextConn, out.Cost = held.NextConn, out.Cost+held.Cost
	held.List = slices.DeleteFunc(held.List, func(e step.Effect) bool {
		_, isNote := e.(*step.Note)
		if done || isNote {
			out.List = append(out.List, e)
		}
		return done || isNote
	})
	if n.out = nil; !done {
		out.ReadPage(openingRead, "", o.nextKey(), n.FirstPage())
	}
}

// open does one step's share of a paged boot, and reports whether that was the last.
func (n *Node) open(o *opening, page *step.Loaded) (done bool) {
	slice := opsPerRecord * n.cfg.pageRecords()
	switch o.stage {
	case scanning:
		o.boot.Disk = append(o.boot.Disk, page.Records...)
		if n.journal.Scan(page.Records, n.out); !page.More {
			o.stage = settling
		}
	case settling:
		if n.refuseDisk(o.boot.Disk) {
			n.journal = nil
			return true
		}
		n.createLayers(&o.boot, o.spaces, o.contacts)
		o.stage = admitting
		fallthrough
	case admitting:
		if entries, admitted := n.journal.Advance(slice, n.out); admitted {
			o.stage, o.logs, o.entries = replaying, n.journal.Logs(), entries
		}
	case replaying:
		for ; len(o.logs) > 0 && slice > 0; o.logs = o.logs[1:] {
			n.recoverGraph(o.logs[0])
			slice -= n.snapshotSize[o.logs[0]]
		}
		slice = min(max(slice, 0), len(o.entries))
		n.replay(o.entries[:slice])
		if o.entries = o.entries[slice:]; len(o.entries) == 0 {
			n.finishBoot(&o.boot, o.spaces)
			return true
		}
	}
	return false
}

// nextKey returns the least key that has not been read.
func (o *opening) nextKey() string {
	if len(o.boot.Disk) == 0 {
		return ""
	}
	return o.boot.Disk[len(o.boot.Disk)-1].Key + "\x00"
}
