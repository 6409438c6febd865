package compute

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// lull is how long a host may compute nothing for others while it knows of a task that it was drawn for.
const lull = time.Second

// leisure is when hosts had nothing to do for others, and what each knew then.
type leisure struct {
	free     map[sim.HostID]time.Duration // since when a host computes nothing; absent while it does
	rests    map[sim.HostID][]sim.Window  // of a lull at least, in the last life
	came     map[errand]time.Duration     // when a host took a task in
	over     map[errand]time.Duration     // when it took in that its requester accepted a result
	begun    map[errand]bool
	taken    errand              // last, and its job follows
	wavering map[consenting]bool // its user forbade it once
}

// errand is a task as a host knows it.
type errand struct {
	host sim.HostID
	task decode.Key
}

func newLeisure() leisure {
	return leisure{
		free: map[sim.HostID]time.Duration{}, rests: map[sim.HostID][]sim.Window{}, came: map[errand]time.Duration{}, over: map[errand]time.Duration{},
		begun: map[errand]bool{}, wavering: map[consenting]bool{},
	}
}

// works ends the rest of a host, if it rests.
func (l *leisure) works(h sim.HostID, at time.Duration) {
	if since, free := l.free[h]; free && at-since >= lull {
		l.rests[h] = append(l.rests[h], sim.Window{Begin: since, End: at})
	}
	delete(l.free, h)
}

// lazy names a host that rested while it knew of a task which it was drawn for and had not begun, or says nothing (TASK-1). Whoever
// was drawn by an extension alone is not looked at, nor whose user ever forbade it, nor what happened under a fault.
func (d *diligence) lazy(t *model.Operation) string {
	ta, ok := model.DecodeArgs[model.TaskArgs](d.CBOR, t)
	if !ok || d.doubts || d.space.MayHaveVoidOps() {
		return ""
	}
	for _, device := range d.lottery(d.space, nil, d.space.PastOf(t), t, ta.Workers) {
		offer := d.lent[device][0]
		k := errand{offer.Host, t.ID}
		word := consenting{k.host, d.space.ID}
		said := d.last[word]
		came, knows := d.leisure.came[k]
		if !knows || !d.settled(k.host, offer.At) || d.boots[k.host] > came || d.broken[k.host] || d.leisure.begun[k] || d.tried[effort{t.ID, device}] || d.leisure.wavering[word] || said == nil || said.FirstStatus != step.Accepted || !d.may(offer.Author) {
			continue
		}
		from, until := max(came, said.RepliedAt), d.end.At
		if over, ever := d.leisure.over[k]; ever {
			until = over
		}
		rests := d.leisure.rests[k.host]
		if since, free := d.leisure.free[k.host]; free {
			rests = append(rests[:len(rests):len(rests)], sim.Window{Begin: since, End: d.end.At})
		}
		for _, w := range rests {
			if b, e := max(w.Begin, from), min(w.End, until); e-b >= lull && !d.Truth.Disturbed(b, e) {
				return fmt.Sprintf("device %s of host %d was drawn for it, computed nothing from %v to %v, and did not begin it", decode.ShortID(device), k.host, b, e)
			}
		}
	}
	return ""
}
