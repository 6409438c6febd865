package layout

import (
	"cmp"
	"maps"
	"slices"
)

// records holds each record that may be stored otherwise than only under this writer's id. Within the rollback window that is
// every record, so those on which neither a commit nor the migration works are kept in a short form.
type records struct {
	active  map[string]*record  // by the journal's key
	resting map[shortKey]uint32 // indices in states
	states  []state
	indices map[state]uint32 // the reverse

	mostActive, mostResting int // see shrunk
}

// shortKey is one of the journal's keys.
type shortKey struct {
	space  [8]byte
	number uint32
}

func shortKeyOf(key string) (k shortKey, ok bool) {
	if k.number, ok = parseKey1(key); ok {
		copy(k.space[:], key[len(prefix1):])
	}
	return k, ok
}

func (k shortKey) key() string { return withNumber(prefix1+string(k.space[:])+"/", k.number) }

func (k shortKey) compare(o shortKey) int {
	return cmp.Or(slices.Compare(k.space[:], o.space[:]), cmp.Compare(k.number, o.number))
}

// state is a resting record without its key. Many share one.
type state struct {
	format1, own, durable, spare bool
	writer                       string // of found
}

func newRecords() records {
	return records{active: map[string]*record{}, resting: map[shortKey]uint32{}, indices: map[state]uint32{}}
}

func (t *records) count() int { return len(t.active) + len(t.resting) }

// shrink releases the room that a large commit or a compaction has left empty.
func (t *records) shrink() {
	t.active = shrunk(t.active, &t.mostActive)
	t.resting = shrunk(t.resting, &t.mostResting)
}

// shrunk returns a copy of a map that has lost most of its entries, or else the map. most follows its greatest length.
func shrunk[K comparable, V any](m map[K]V, most *int) map[K]V {
	const spare = 8
	if *most = max(*most, len(m)); *most <= 2*len(m)+spare {
		return m
	}
	small := make(map[K]V, len(m))
	maps.Copy(small, m)
	*most = len(m)
	return small
}

// get returns a copy of a record.
func (t *records) get(key string) (_ record, found bool) {
	if r := t.active[key]; r != nil {
		return *r, true
	}
	k, valid := shortKeyOf(key)
	index, found := t.resting[k]
	if !valid || !found {
		return record{}, false
	}
	s := t.states[index]
	r := record{key: key, number: k.number, format1: s.format1, own: s.own, durable: s.durable, spare: s.spare}
	if s.writer != "" {
		r.found = keyOfWriter(key, s.writer)
	}
	return r, true
}

// activate returns a record to change, or nil.
func (t *records) activate(key string) *record {
	if r := t.active[key]; r != nil {
		return r
	}
	if r, found := t.get(key); found {
		k, _ := shortKeyOf(key)
		delete(t.resting, k)
		active := r
		t.active[key] = &active
	}
	return t.active[key]
}

// activateAll returns all records, in the order of their keys.
func (t *records) activateAll() (all []*record) {
	for _, k := range slices.SortedFunc(maps.Keys(t.resting), shortKey.compare) {
		t.activate(k.key())
	}
	t.resting = map[shortKey]uint32{}
	for _, key := range slices.Sorted(maps.Keys(t.active)) {
		all = append(all, t.active[key])
	}
	return all
}

// rest gives a record the short form, if that loses nothing. The migration's queue must not have it.
func (t *records) rest(r *record) {
	isDisplaced := r.found != "" && r.found[len(prefix2):][:nameBytes] != r.key[len(prefix1):]
	if r.busy > 0 || r.value != nil || isDisplaced {
		t.active[r.key] = r
		return
	}
	s := state{r.format1, r.own, r.durable, r.spare, writerOf(r.found)}
	index, known := t.indices[s]
	if !known {
		index = uint32(len(t.states))
		t.states, t.indices[s] = append(t.states, s), index
	}
	k, _ := shortKeyOf(r.key)
	t.resting[k] = index
	delete(t.active, r.key)
}

// restAll is rest for the result of activateAll.
func (t *records) restAll(all []*record) {
	t.active = map[string]*record{} // a map never shrinks
	for _, r := range all {
		t.rest(r)
	}
	t.shrink()
}
