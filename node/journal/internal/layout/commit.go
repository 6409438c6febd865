package layout

import "github.com/lifegraph-os/lgos-sim/node/step"

// Commit is a transaction in the disk's keys. Pass it to Done when the disk has answered.
type Commit struct {
	Put    []step.Record
	Delete []string

	changes []change
	marks   []writtenMark
	stamps  uint8 // the oldest reader that the stamp in Put names, or 0 if there is none
	step    bool  // it is a step of the migration
}

// change is where a record is stored once a commit has succeeded.
type change struct {
	record       *record
	format1, own bool
	keepsFound   bool
}

// Translate turns a transaction in the journal's keys into one in the disk's. Records that are not the journal's pass
// unchanged.
func (l *Layout) Translate(put []step.Record, deletes []string) Commit {
	c := Commit{Put: make([]step.Record, 0, len(put))}
	for _, key := range deletes {
		if _, ok := parseKey1(key); ok {
			l.delete(&c, key)
		} else {
			c.Delete = append(c.Delete, key)
		}
	}
	records, mark := false, false
	for _, r := range put {
		if number, ok := parseKey1(r.Key); ok {
			l.put(&c, r, number)
			records = true
		} else if r.Key == markKey {
			l.marks.current, mark = decodeMark(r.Value), true
		} else {
			c.Put = append(c.Put, r)
		}
	}
	if mark || records && !l.marks.stored {
		l.putMarks(&c)
	}
	if mark || records {
		l.stamp.put(&c)
	}
	l.records.shrink()
	return c
}

// put writes a record under this writer's id, and under its format 1 key while the window is open. It deletes the
// record's other keys.
func (l *Layout) put(c *Commit, r step.Record, number uint32) {
	c.Put = append(c.Put, step.Record{Key: l.ownKey(r.Key), Value: r.Value})
	x, open := l.records.activate(r.Key), l.stamp.open
	if x == nil && !open {
		return
	}
	if x == nil {
		x = &record{key: r.Key, number: number}
		l.records.active[r.Key] = x
	}
	if open {
		c.Put = append(c.Put, r)
	} else if x.format1 || x.busy > 0 {
		c.Delete = append(c.Delete, r.Key)
	}
	if x.found != "" {
		c.Delete = append(c.Delete, x.found)
	}
	c.add(change{record: x, format1: open, own: true})
}

// delete deletes every key under which a record may be stored.
func (l *Layout) delete(c *Commit, key string) {
	x := l.records.activate(key)
	if x == nil || x.own || x.busy > 0 {
		c.Delete = append(c.Delete, l.ownKey(key))
	}
	if x == nil {
		return
	}
	if x.format1 || x.busy > 0 {
		c.Delete = append(c.Delete, key)
	}
	if x.found != "" {
		c.Delete = append(c.Delete, x.found)
	}
	c.add(change{record: x})
}

func (c *Commit) add(x change) {
	x.record.busy++
	c.changes = append(c.changes, x)
}

// Done takes the outcome of a commit. Commits must end in the order in which they were made.
func (l *Layout) Done(c *Commit, succeeded bool) {
	for _, x := range c.changes {
		r := x.record
		if r.busy--; succeeded {
			r.format1, r.own, r.value = x.format1, x.own, nil
			if !x.keepsFound {
				r.found = ""
			}
		}
		if r.busy == 0 && !r.format1 && r.found == "" {
			delete(l.records.active, r.key)
		} else if len(l.migration.queue) == 0 {
			l.records.rest(r)
		}
	}
	l.records.shrink()
	if succeeded {
		l.marks.written(c.marks)
		l.stamp.written(c.stamps)
	}
	if c.step {
		l.migration.done(succeeded, l.stamp.open)
	}
}
