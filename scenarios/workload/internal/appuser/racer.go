package appuser

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Request is a request of any client.
type Request struct {
	Do     string
	Space  []byte
	Fields Fields // all others
}

// ParseRequest splits a request into its fields, which stay encoded.
func ParseRequest(body []byte) Request {
	x := Request{Fields: Fields{}}
	for key, value := range replycbor.Item(body).Entries() {
		switch name := string(key.Text()); name {
		case "do":
			x.Do = string(value.Text())
		case "space":
			x.Space = value.Bytes()
		default:
			x.Fields[name] = value
		}
	}
	return x
}

func (x Request) encoded(field string) replycbor.Item {
	item, _ := x.Fields[field].(replycbor.Item)
	return item
}

// Bytes returns a field of a parsed request, or nil if that is no string of bytes.
func (x Request) Bytes(field string) []byte { return x.encoded(field).Bytes() }

// Relation says how a request is related to a write.
type Relation int

// The relations.
const (
	Repetition  Relation = iota
	OnSame               // it names an element or the users that the write names
	OnNeighbour          // it names an element that is next to one of the write's
)

// Rival is a request that races with a write.
type Rival struct {
	Request
	Relation Relation
}

// Racer chooses requests that race with the writes of other clients. It cannot wait for a query, so it learns the elements from
// what those clients ask and are shown. It keeps to the applications that they use, since those decide which checkers run.
type Racer struct {
	// Spare leaves out the requests that delete or leave something.
	Spare bool

	filler  *Collider // chooses the fields that a write does not determine
	rows    map[string]request
	apps    map[string]bool
	known   neighbourhood
	pending map[uint64]observed // until the first reply
}

// observed is what a Racer keeps of a request.
type observed struct {
	named   []*element
	creates string // the name for the element that it may create, or ""
}

// NewRacer returns a Racer that makes the requests of a node release.
func NewRacer(release uint8) *Racer {
	c := &Racer{
		filler: NewCollider(ColliderConfig{Release: release}),
		rows:   map[string]request{}, apps: map[string]bool{}, known: neighbourhood{}, pending: map[uint64]observed{},
	}
	for _, row := range c.filler.rows {
		c.rows[row.Name] = row
	}
	return c
}

// SeeRequest learns from a request, and reports whether it is a write. Moving voice or a file counts as one.
func (c *Racer) SeeRequest(id uint64, x Request) (isWrite bool) {
	row, listed := c.rows[x.Do]
	if !listed {
		return false
	}
	c.apps[row.App] = true
	o := observed{named: c.elementsOf(x)}
	noun := row.Name[strings.LastIndex(row.Name, "_")+1:]
	if !hasField(row, noun) && !takesAway(row) {
		o.creates = noun
	}
	c.pending[id] = o
	for _, f := range row.Fields {
		if len(x.Bytes(f.Name)) == keyBytes { // such as a room's member, whom a later request can remove
			c.filler.pool.harvest(f.Name, x.Bytes(f.Name))
		}
	}
	return !row.ReadOnly || row.App == "media"
}

// elementsOf records and returns the elements that a request names.
func (c *Racer) elementsOf(x Request) (named []*element) {
	for _, f := range c.rows[x.Do].Fields {
		named = c.known.add(named, f.Name, x.Bytes(f.Name))
	}
	return named
}

// SeeReply learns from the first reply to a request.
func (c *Racer) SeeReply(r *step.Reply) {
	o, first := c.pending[r.Request]
	delete(c.pending, r.Request)
	switch {
	case first && r.Status == step.Shown:
		c.known.addView(o.named, r.Body, viewDepth)
	case r.Status == step.Accepted && o.creates != "":
		c.known.add(o.named, o.creates, append(Decode(r.Body).Bytes("op"), 0))
	}
}

// Rivals returns one to three requests to follow a write. If the last repeats the write, a valid request also comes right
// behind the others. Another host more often just repeats it.
func (c *Racer) Rivals(r *rand.Rand, write Request, otherHost bool) (rivals []Rival) {
	related := r.IntN(6)
	if otherHost && r.IntN(2) == 0 {
		related = 0
	}
	c.filler.written = r.IntN(1 << 14)
	for range []int{0, 1, 1, 1, 2, 2}[related] {
		for range maxTries {
			x, ok := c.related(r, write)
			if ok {
				rivals = append(rivals, x)
				break
			}
		}
	}
	if len(rivals) == 0 || r.IntN(2) == 0 {
		rivals = append(rivals, Rival{write, Repetition})
	}
	return rivals
}

// related tries to make a request about an element that is up to two hops from a write, or about the users that it names.
func (c *Racer) related(r *rand.Rand, write Request) (x Rival, ok bool) {
	x.Relation = OnSame
	var target *element
	named := c.elementsOf(write)
	namesTarget := func(f checkers.FieldInfo) bool { return f.Type == checkers.FieldIDs && write.Fields[f.Name] != nil }
	if len(named) > 0 {
		target = named[r.IntN(len(named))].walk(r, r.IntN(3))
		namesTarget = target.fits
		if !slices.Contains(named, target) {
			x.Relation = OnNeighbour
		}
	}
	row, ok := c.chooseRow(r, namesTarget)
	if !ok {
		return x, false
	}
	given := sharedFields(row, write)
	if target != nil {
		target.assign(r, row, given)
	}
	x.Do = row.Name
	x.Fields, ok = c.filler.fill(r, row, given)
	return x, ok
}

// chooseRow returns a request with a certain field. It prefers writes, and among them those that take something away.
func (c *Racer) chooseRow(r *rand.Rand, wanted func(checkers.FieldInfo) bool) (row request, ok bool) {
	var lots []*request
	for i := range c.filler.rows {
		row := &c.filler.rows[i]
		spared := c.Spare && (strings.Contains(row.Name, "delete") || strings.HasPrefix(row.Name, "leave"))
		if c.apps[row.App] && !spared && slices.ContainsFunc(row.Fields, wanted) {
			lots = append(lots, slices.Repeat([]*request{row}, weightOf(*row))...)
		}
	}
	if len(lots) == 0 {
		return row, false
	}
	return *lots[r.IntN(len(lots))], true
}

func weightOf(row request) int {
	switch {
	case row.ReadOnly:
		return 1
	case strings.Contains(row.Name, "delete"):
		return 12
	case takesAway(row):
		return 4
	}
	return 2
}

// sharedFields returns the fields of a write that say what another request is about: ids, and single words such as the names
// of properties. Content is not shared, since the other request may have other readers.
func sharedFields(row request, write Request) Fields {
	const longestWord = 12
	given := Fields{}
	for _, f := range row.Fields {
		value := write.encoded(f.Name)
		isID := f.Type == checkers.FieldIDs || len(value.Bytes()) == elementBytes || len(value.Bytes()) == keyBytes
		isWord := f.Type == checkers.FieldText && len(f.Choices) == 0 && len(value) <= longestWord && !bytes.Contains(value, []byte(" "))
		if value != nil && (isID || isWord && f.Name != "text") {
			given[f.Name] = value
		}
	}
	return given
}
