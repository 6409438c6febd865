package appuser

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

// Deleter deletes elements that its user has added to or changed, such as a room with a file or a goal with tasks. It knows
// no application: what a write names in its field x, the request delete_x deletes.
type Deleter struct{ used []namedElement }

// namedElement is an element, with the field of the request that named it.
type namedElement struct {
	field string
	id    []byte
}

// Observe must be called with each request of the user.
func (d *Deleter) Observe(do string, fields Fields) {
	row, known := requestNamed(do)
	if !known || row.ReadOnly || takesAway(row) {
		return
	}
	for _, f := range row.Fields {
		id, given := fields[f.Name].([]byte)
		if !given || f.Type != checkers.FieldElement {
			continue
		}
		_, deletable := requestNamed("delete_" + f.Name)
		listed := slices.ContainsFunc(d.used, func(e namedElement) bool { return bytes.Equal(e.id, id) })
		if deletable && !listed {
			d.used = append(d.used, namedElement{f.Name, id})
		}
	}
}

// Move deletes one of the elements, if there are any. It ignores whose that is, so some requests are denied.
func (d *Deleter) Move(s *Session) {
	if len(d.used) == 0 {
		return
	}
	i := s.Rand().IntN(len(d.used))
	e := d.used[i]
	d.used = slices.Delete(d.used, i, i+1)
	s.Write("delete_"+e.field, Fields{e.field: e.id}, nil)
}

func requestNamed(name string) (row request, known bool) {
	i := slices.IndexFunc(requests(), func(r request) bool { return r.Name == name })
	if i < 0 {
		return row, false
	}
	return requests()[i], true
}
