package journal

import (
	"maps"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"pgregory.net/rapid"
)

// promises is a host together with the guarantees that it must keep under disk faults and power loss.
type promises struct {
	*host
	all      []*op.Operation
	late     []*op.Operation   // written but not yet sent
	undo     map[string][]byte // the disk as of the last strict commit; nil without a relaxed one since
	promised map[op.ID][]byte  // local operations, and those eligible for a receipt
	own      map[op.ID]bool    // whether it is durable
	waiting  []*Entry          // local operations that the host knows are not durable
	quota    int               // 0 is unlimited
}

// answer completes the oldest commit if there is room, and otherwise fails it and the later ones.
func (p *promises) answer() {
	c := p.asked[0]
	after := maps.Clone(p.disk)
	for _, k := range c.Delete {
		delete(after, k)
	}
	for _, r := range c.Put {
		after[r.Key] = r.Value
	}
	size := (&host{disk: after}).used()
	if p.quota > 0 && size > p.quota && size > p.used() {
		behind := len(p.asked) - 1
		p.host.answer(step.QuotaExceeded)
		for p.effects(); behind > 0; behind-- {
			p.host.answer(step.Aborted)
			p.effects()
		}
		return
	}
	if c.Strict {
		p.undo = nil
	} else if p.undo == nil {
		p.undo = maps.Clone(p.disk)
	}
	saved, _, strict := p.host.answer(0)
	p.effects()
	for _, s := range saved {
		o := s.Entry.Op
		p.all, p.waiting = append(p.all, o), append(p.waiting, s.Entry)
		p.promised[o.ID], p.own[o.ID] = o.Bytes, false
	}
	for _, id := range strict {
		e, _ := p.l.Get(id)
		p.promised[id] = e.Op.Bytes
	}
}

// again reboots the host, sends it everything that was written, and checks its guarantees.
func (p *promises) again(t *rapid.T) {
	p.quota = 0
	on := map[string]bool{}
	for _, v := range p.disk {
		ops, _ := op.Loose([][]byte{v})
		for _, b := range ops {
			on[string(b)] = true
		}
	}
	for id, b := range p.promised {
		if !on[string(b)] {
			t.Fatalf("operation %v is not on the disk any more", id)
		}
	}
	p.boot()
	p.waiting = slices.Clone(p.j.Undurable(&p.out))
	p.effects()
	for _, o := range p.all {
		if fresh := slices.Clone(p.j.Receive(1, o.Bytes, &p.out)); len(fresh) > 0 {
			p.waiting = append(p.waiting, p.j.Regained(p.l, fresh, &p.out)...)
		}
		p.effects()
	}
	for id, durable := range p.own {
		if !durable && !slices.ContainsFunc(p.waiting, func(e *Entry) bool { return e.Op.ID == id }) {
			t.Fatalf("operation %v of the user's is not known as not durable", id)
		}
	}
	for id := range p.promised {
		if e, ok := p.l.Get(id); !ok || e.record&1 == 0 {
			t.Fatalf("operation %v may give way on a full disk", id)
		}
	}
}

// oldest returns the local operation that has waited longest for its receipts.
func (p *promises) oldest() (o *Entry) {
	p.waiting = slices.DeleteFunc(p.waiting, func(e *Entry) bool { return p.own[e.Op.ID] })
	for _, e := range p.waiting {
		if o == nil || e.Older(o) {
			o = e
		}
	}
	return o
}

// TestPromises checks that acknowledged operations survive crashes, power loss, full disks and compaction, and that the
// next boot knows which records are pinned and which local operations are not durable.
func TestPromises(t *testing.T) {
	proptest.Check(t, 1200, func(rt *rapid.T) {
		store := op.NewStore(1 << 22)
		p := &promises{host: newHost(t, store, 100), promised: map[op.ID][]byte{}, own: map[op.ID]bool{}}
		p.few = 2
		p.all = []*op.Operation{p.l.Entries[0].Op}
		w := newWriter(store, 1)
		rt.Repeat(map[string]func(*rapid.T){
			"": func(t *rapid.T) {
				if len(p.asked)+len(p.j.disk.unwritten) == 0 && p.lost() > 0 {
					t.Fatalf("%d operations are not where the journal says", p.lost())
				}
			},
			"others write": func(t *rapid.T) {
				for range rapid.IntRange(1, 6).Draw(t, "n") {
					w.incarnation++
					dep := p.all[max(0, len(p.all)-1-rapid.IntRange(0, 6).Draw(t, "back"))]
					o := w.write(op.SendMessage, nil, []*op.Operation{dep}, nil)
					if rapid.IntRange(0, 4).Draw(t, "late") == 0 {
						p.late = append(p.late, o)
						continue
					}
					p.all = append(p.all, o)
					p.receive(1, o)
				}
			},
			"late ones come": func(*rapid.T) {
				for _, o := range p.late {
					p.all = append(p.all, o)
					p.receive(1, o)
				}
				p.late = nil
			},
			"the user writes": func(t *rapid.T) {
				if _, err := p.j.Author(p.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &p.out); err != nil {
					t.Fatal(err)
				}
				p.effects()
			},
			"receipts come": func(t *rapid.T) {
				for _, e := range p.waiting {
					if e.Strict() && rapid.Bool().Draw(t, "enough") {
						p.own[e.Op.ID] = true
					}
				}
				p.j.Durable(p.oldest())
			},
			"flush": func(*rapid.T) {
				p.j.Flush(false, &p.out)
				p.effects()
			},
			"others rest": func(t *rapid.T) {
				for range rapid.IntRange(1, 5).Draw(t, "n") {
					if e := pick(t, "entry", p.l.Entries); !e.Strict() {
						p.j.Secure(p.l, e)
					}
				}
				p.j.Flush(true, &p.out)
				p.effects()
			},
			"the disk answers": func(*rapid.T) {
				if len(p.asked) > 0 {
					p.answer()
				}
			},
			"the disk answers all": func(*rapid.T) {
				for len(p.asked) > 0 {
					p.answer()
				}
			},
			"the disk has other room": func(t *rapid.T) {
				if p.quota = 0; rapid.Bool().Draw(t, "full") {
					p.quota = max(1, p.used()+rapid.IntRange(-300, 300).Draw(t, "room"))
				}
			},
			"crash": p.again,
			"power loss": func(t *rapid.T) {
				if p.undo != nil {
					p.disk, p.undo = p.undo, nil
				}
				p.again(t)
			},
		})
	})
}
