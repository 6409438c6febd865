package sim

import (
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// applyEffects executes a step's effects in order. A torn step executes only a random prefix, and then the tab crashes.
func (w *World) applyEffects(id HostID, h *host, out *step.Effects, key Key) {
	limit := len(out.List)
	torn := h.tearNext && limit >= 2
	if torn {
		limit = int(h.extra.tear.cut % uint64(limit))
	}
	if h.byzantine {
		w.tagByzantine(out.List)
	}
	observed := w.wants >= OnDial
	if observed {
		w.ev = Event{Key: key, Host: id, Life: h.life, Now: w.nowAt(h)}
	}
	if limit > 2 {
		w.prefetchConns(h)
	}
	for i, f := range out.List[:limit] {
		if h.watched && !w.countBetweenEffects(h, out.List, i) {
			return
		}
		if s, ok := f.(*step.Send); ok {
			ref := w.payloads.intern(s.Bytes, w.cfg.Classify, len(w.cfg.Classes))
			h.sum.mixPacket(codeSend, s.Conn, s.Channel, w.payloads.list[ref].hash)
			if w.wants&OnSend != 0 {
				w.ev.Index, w.ev.Effect = i, f
				w.observe(OnSend)
			}
			tag := uint8(0)
			if h.byzantine {
				tag = w.tags[i]
			}
			w.send(id, h, s, ref, tag)
			continue
		}
		w.scratch = appendEffect(w.scratch[:0], f)
		h.sum.mixBytes(w.scratch)
		if observed {
			if kind := kindOf(w.scratch); w.wants&kind != 0 {
				w.ev.Index, w.ev.Effect = i, f
				w.observe(kind)
			}
		}
		w.applyEffect(id, h, f)
	}
	if h.watched && !w.countBetweenEffects(h, out.List[:limit], limit) {
		return
	}
	if torn {
		t := h.extra.tear
		h.tearNext = false
		before := w.cause
		w.cause = t.cause
		w.Count("torn steps", 1)
		h.extra.stepCut = &stepCut{executed: limit}
		w.crash(id, h, TabCrash, key)
		h.extra.stepCut = nil
		at := saturatingAdd(w.now, max(0, t.restart))
		w.inOrder(func(root *World) { root.scheduleGlobal(entry{at: at, kind: evBoot, to: uint32(id)}) })
		w.cause = before
	}
}

// applyEffect executes any effect other than Send.
func (w *World) applyEffect(id HostID, h *host, f step.Effect) {
	switch x := f.(type) {
	case *step.Dial:
		w.dial(id, h, x)
	case *step.Describe:
		w.describe(id, h, x)
	case *step.Close:
		w.closeConn(id, h, x.Conn)
	case *step.SetTimer:
		if x.After < 0 {
			h.ensureExtra().disarm(x.ID)
			return
		}
		if x.After <= immediate {
			w.countRearm(id, h, x.ID)
		}
		index, gen := h.ensureExtra().arm(x.ID)
		w.schedule(id, id, h.life, entry{at: saturatingAdd(h.awakeAt(w.now), x.After), kind: evTimer, arg: index, ref: gen})
	case *step.Commit:
		d := &h.ensureExtra().disk
		begin := max(d.idleAt, w.now)
		at := d.issue(w.now, x, &w.cfg.Disk)
		if w.tap != nil && w.tap.work != nil {
			w.tap.work.Committed(id, begin, at)
		}
		w.keys.intern(d.pending[len(d.pending)-1].Put)
		w.scheduleCommitted(id, h, at)
	case *step.Read:
		ref := w.attach(attachment{read: clone(x)})
		w.schedule(id, id, h.life, entry{at: int64(w.now + w.cfg.Disk.Read), kind: evLoaded, ref: ref})
	case *step.Run:
		w.runJob(id, h, x)
	case *step.Reply:
		w.reply(id, h, x)
	}
}

// saturatingAdd returns now+after, capped at 2^62.
func saturatingAdd(now, after time.Duration) int64 {
	if sum, carry := bits.Add64(uint64(now), uint64(after), 0); carry == 0 && sum < 1<<62 {
		return int64(sum)
	}
	return 1 << 62
}

// tagByzantine sets w.tags[i] to the tag of the Byzantine action that effect i carries, or to 0, and counts the actions
// in the ledger.
func (w *World) tagByzantine(list []step.Effect) {
	w.tags = append(w.tags[:0], make([]uint8, len(list))...)
	for _, f := range list {
		n, ok := f.(*step.Note)
		if !ok || n.Kind != step.NoteLie {
			continue
		}
		var tag uint8
		w.locked(func() {
			tag = w.root.ledger.byzantineTag(n.Text)
			w.root.ledger.byzantine[tag-1].Told++
		})
		if n.N >= 0 && n.N < int64(len(list)) {
			w.tags[n.N] = tag
		}
	}
}
