package journal

import "github.com/lifegraph-os/lgos-sim/node/step"

// meter counts the bytes of keys and values that a node has on its disk, from the commits of all layers and from the
// storage estimates. It knows nothing about the layout of keys. It keeps no state while the quota is not known.
//
// The estimate alone is not enough: it includes deleted records until the browser reclaims their space, so a node that
// evicted until its estimate fell would evict everything.
type meter struct {
	step.Estimate // the latest

	// live is the size of the records that exist. It is exact if the quota has been known since boot and nobody else writes
	// to the store. Otherwise it may be too high, until deleted space has been reclaimed.
	live    int64
	sizes   map[string]int // of the records seen at boot or written since the quota became known
	pending []change       // in the order issued
	putting int64          // the sum of their puts
}

// change is what a commit in flight does to the records.
type change struct {
	id      uint64
	put     []sizedKey
	deletes []string
	frees   int64 // a lower bound for the size of the deleted records, some of which may not be in meter.sizes
}

type sizedKey struct {
	key  string
	size int
}

func sizeOf(records []step.Record) (n int64) {
	for i := range records {
		n += int64(len(records[i].Key) + len(records[i].Value))
	}
	return n
}

func (m *meter) known() bool { return m.Quota > 0 }

// start counts the records of a disk at boot.
func (m *meter) start(e step.Estimate, disk []step.Record) {
	if *m = (meter{}); e.Quota <= 0 {
		return
	}
	m.Estimate, m.live, m.sizes = e, sizeOf(disk), make(map[string]int, len(disk))
	for _, r := range disk {
		m.sizes[r.Key] = len(r.Key) + len(r.Value)
	}
}

// issued records a commit, and returns its change, which is valid until the next call.
func (m *meter) issued(c *step.Commit) *change {
	x := change{id: c.ID, deletes: append([]string(nil), c.Delete...)}
	for _, r := range c.Put {
		x.put = append(x.put, sizedKey{r.Key, len(r.Key) + len(r.Value)})
	}
	m.pending, m.putting = append(m.pending, x), m.putting+sizeOf(c.Put)
	return &m.pending[len(m.pending)-1]
}

// unconfirmed returns the bytes that the commits in flight and those of the current step put.
func (m *meter) unconfirmed(out *step.Effects) int64 {
	n := m.putting
	for _, e := range out.List {
		if c, ok := e.(*step.Commit); ok {
			n += sizeOf(c.Put)
		}
	}
	return n
}

// committed takes the result of a commit and its estimate.
func (m *meter) committed(in *step.Committed) {
	switch e := in.Storage; {
	case e.Quota <= 0:
		*m = meter{}
		return
	case !m.known():
		*m = meter{Estimate: e, live: e.Usage, sizes: map[string]int{}}
		return
	}
	var put, freed int64
	if len(m.pending) > 0 && m.pending[0].id == in.ID { // otherwise it was issued before the quota was known
		x := m.pending[0]
		m.pending[0], m.pending = change{}, m.pending[1:]
		for _, r := range x.put {
			m.putting -= int64(r.size)
		}
		if in.Err == 0 {
			put, freed = m.apply(&x)
		}
	}
	unexplained := max(0, in.Storage.Usage-m.Usage-put) // for example, what another tab wrote
	m.Estimate = in.Storage
	m.live = max(0, min(m.live+put+unexplained-freed, m.Usage))
}

// apply updates the sizes for a successful commit.
func (m *meter) apply(x *change) (put, freed int64) {
	for _, key := range x.deletes {
		freed += int64(m.sizes[key])
		delete(m.sizes, key)
	}
	freed = max(freed, x.frees)
	for _, r := range x.put {
		put, freed = put+int64(r.size), freed+int64(m.sizes[r.key])
		m.sizes[r.key] = r.size
	}
	return put, freed
}
