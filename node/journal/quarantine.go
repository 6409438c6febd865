package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// After a rollback, v0.2 and v0.3 take an operation with payloads for damage, and set its record aside. That may be the only copy.
// So a boot reads the records under "bad/", and stores the operations of the intact ones again. A later boot that finds them all
// in the journal deletes the record.

// intactRecord is a record that was set aside although this build can read all of it.
type intactRecord struct {
	key string
	ops []stored
}

// scanQuarantined takes a record under "bad/". rest is the part of its key after "op/".
func (j *Journal) scanQuarantined(r step.Record, rest string, out *step.Effects) {
	s := j.recovery
	j.disk.scrub.damaged = append(j.disk.scrub.damaged, r.Key)
	if ops := j.readIntact(r.Value, rest, out); ops != nil {
		s.intact = append(s.intact, intactRecord{r.Key, ops})
		return
	}
	s.quarantined++
	if s.quarantined > maxBad/2 {
		s.deletes = append(s.deletes, r.Key)
	}
}

// quarantineRoom returns how many records this boot may set aside.
func (s *recovery) quarantineRoom() int {
	kept := min(s.quarantined, maxBad/2) + len(s.intact)
	return min(maxBad/2, maxBad-kept)
}

// readIntact returns a record's operations of the node's spaces, or nil if any part of it is damaged.
func (j *Journal) readIntact(value []byte, rest string, out *step.Effects) (all []stored) {
	number, ok := parseRecordNumber(rest)
	if !ok {
		return nil
	}
	ops, ok := j.read(value, rest[:8], nil, out)
	if !ok {
		return nil
	}
	for _, o := range ops {
		if l := j.Log(o.Space); l != nil && o.ID != l.Genesis {
			all = append(all, stored{o, l, number})
		}
	}
	return all
}

// reclaim adds the operations that only intact quarantined records have to those that the boot admits. They have no record yet.
func (d *disk) reclaim(s *recovery) {
	inJournal := func(x stored) bool {
		_, found := s.index[x.op.ID]
		return found
	}
	for _, r := range s.intact {
		missing := slices.DeleteFunc(r.ops, inJournal)
		if len(missing) == 0 {
			s.deletes = append(s.deletes, r.key)
		}
		d.reclaimed = append(d.reclaimed, missing...)
	}
	slices.SortStableFunc(d.reclaimed, func(a, b stored) int { return a.op.ID.Compare(b.op.ID) })
	d.reclaimed = slices.CompactFunc(d.reclaimed, func(a, b stored) bool { return a.op.ID == b.op.ID })
	for _, x := range d.reclaimed {
		s.found = append(s.found, stored{op: x.op, log: x.log})
	}
}

// storeReclaimed commits the reclaimed operations that the boot has admitted, pinned as they were. It returns this device's.
func (j *Journal) storeReclaimed(out *step.Effects) (own []*Entry) {
	d, device := &j.disk, op.KeyOf(j.signer.Device())
	if len(d.reclaimed) == 0 {
		return nil
	}
	for _, x := range d.reclaimed {
		e, isAdmitted := x.log.Get(x.op.ID)
		if !isAdmitted {
			continue
		}
		isOwn := j.ownsDevice(x.op.Device, device)
		if isOwn {
			own = append(own, e)
		}
		if isOwn || x.record&1 == 1 {
			j.Secure(x.log, e)
		}
	}
	d.reclaimed = nil
	j.Flush(true, out)
	return own
}
