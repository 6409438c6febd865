package op

import "slices"

// Terms narrow a grant or a delegation of a role up to Member (APP-SUB). The zero value narrows nothing.
type Terms struct {
	Until  uint64 // Unix milliseconds: it lapses once most of the space's timekeepers have attested so much; 0 is never
	Epoch  uint64 // it lapses once an owner has begun this epoch, or a later one; 0 is never
	Policy Policy // nil permits all that the role does
}

// IsZero tells whether they narrow nothing.
func (t *Terms) IsZero() bool { return t.Until == 0 && t.Epoch == 0 && len(t.Policy) == 0 }

// Policy permits an operation of which each mutation fits one of its clauses. A kind is its writer's word and binds no mutation, so that a
// clause of kinds alone is for operations without any, sealed ones above all.
type Policy []Clause

// Clause names what may be changed. What it leaves empty is anything.
type Clause struct {
	Kinds  []string // of operations
	Types  []string // of the element that is made or changed
	Fields []string // properties and keys of metadata; with any, nothing is made, deleted or moved by this clause
	Under  Element  // the root of a subtree
}

// MaxClauses bounds the clauses of a policy, and each list of one.
const MaxClauses = 16

// MaxDelegates is how many identities one delegation names at most.
const MaxDelegates = 16

// MaxLineage is how many generations a subtree has below its root.
const MaxLineage = 32

// Deed is what a policy sees of an operation or a draft: nothing of a graph, which differs from node to node.
type Deed struct {
	ID        ID // zero of a draft
	Kind      string
	Mutations []Mutation
	Past      func(ID) *Operation
}

// Deed is the operation as a policy sees it. Past gives one of its causal past, or nil.
func (o *Operation) Deed(past func(ID) *Operation) *Deed {
	return &Deed{o.ID, o.Kind, o.Mutations, past}
}

// Permits tells whether a deed keeps to the policy.
func (p Policy) Permits(d *Deed) bool {
	for i := range max(1, len(d.Mutations)) {
		if !slices.ContainsFunc(p, func(c Clause) bool {
			return (len(c.Kinds) == 0 || slices.Contains(c.Kinds, d.Kind)) && c.fits(d, uint8(i))
		}) {
			return false
		}
	}
	return true
}

func (c *Clause) fits(d *Deed, i uint8) bool {
	if bare := len(c.Types)+len(c.Fields) == 0 && c.Under == (Element{}); bare || len(d.Mutations) == 0 {
		return bare && len(d.Mutations) == 0
	}
	m := &d.Mutations[i]
	touched := []Element{m.Element}
	switch m.Code {
	case Unknown:
		return false
	case CreateNode:
		touched[0] = ElementOf(d.ID, i)
	case CreateRelation:
		touched = []Element{ElementOf(d.ID, i), m.To}
	case Move:
		touched = append(touched, m.From, m.To)
	}
	if len(c.Fields) > 0 && (m.Code <= Delete || m.Code == Move || !slices.Contains(c.Fields, m.Prop)) {
		return false
	}
	if len(c.Types) > 0 {
		if made := d.making(touched[0]); made == nil || !slices.Contains(c.Types, made[touched[0].Index()].Type) {
			return false
		}
	}
	return c.Under == (Element{}) || !slices.ContainsFunc(touched, func(e Element) bool { return !d.descends(e, c.Under) })
}

// making gives the mutations of the operation that made an element; nil if neither this one nor its past did.
func (d *Deed) making(e Element) []Mutation {
	all := d.Mutations
	if e.Op() != d.ID {
		o := d.Past(e.Op())
		if o == nil {
			return nil
		}
		all = o.Mutations
	}
	if int(e.Index()) >= len(all) || all[e.Index()].Code > CreateRelation {
		return nil
	}
	return all
}

// descends goes by birth, which no later move changes: a relation is born of its source, a node of the older end of the first relation
// that its own operation gave it with something older.
func (d *Deed) descends(e, root Element) bool {
	for range MaxLineage {
		all := d.making(e)
		if e == root || all == nil {
			break
		}
		e = parent(e, all)
	}
	return e == root
}

// parent is zero where there is none.
func parent(e Element, all []Mutation) Element {
	if m := &all[e.Index()]; m.Code == CreateRelation {
		return m.From
	}
	older := func(x Element) bool { return x.Op() != e.Op() || x.Index() < e.Index() }
	for i := range all {
		switch m := &all[i]; {
		case m.Code != CreateRelation:
		case m.From == e && older(m.To):
			return m.To
		case m.To == e && older(m.From):
			return m.From
		}
	}
	return Element{}
}

func appendTerms(b []byte, t *Terms) []byte {
	b = appendHead(appendHead(append(b, majorArray<<5|3), majorUint, t.Until), majorUint, t.Epoch)
	b = appendHead(b, majorArray, uint64(len(t.Policy)))
	for _, c := range t.Policy {
		b = append(b, majorArray<<5|4)
		for _, names := range [...][]string{c.Kinds, c.Types, c.Fields} {
			b = appendHead(b, majorArray, uint64(len(names)))
			for _, name := range names {
				b = appendText(b, name)
			}
		}
		b = appendBytes(b, c.Under[:])
	}
	return b
}

func (r *reader) terms() (t Terms) {
	few := func() uint64 {
		n := r.array()
		if n > MaxClauses {
			r.fail("too many")
			return 0
		}
		return n
	}
	r.size(3)
	t.Until, t.Epoch = r.uint(), r.uint()
	for range few() {
		var c Clause
		r.size(4)
		for _, names := range [...]*[]string{&c.Kinds, &c.Types, &c.Fields} {
			for range few() {
				*names = append(*names, r.text())
			}
		}
		r.fixed(c.Under[:])
		t.Policy = append(t.Policy, c)
	}
	return t
}

// Tick is the arguments of a rights.time, in Unix milliseconds, and of a rights.epoch.
type Tick uint64

// Args gives the canonical bytes.
func (t Tick) Args() []byte { return appendHead([]byte{majorMap<<5 | 1, 0}, majorUint, uint64(t)) }

// TickOf reads them.
func TickOf(args []byte) (t Tick, ok bool) {
	ok = readArgs(args, 1, func(_ uint64, r *reader) { t = Tick(r.uint()) })
	return t, ok
}
