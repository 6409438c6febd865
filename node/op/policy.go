package op

import "slices"

// Terms restrict a grant or a delegation of a role up to Member (APP-SUB). The zero value restricts nothing.
type Terms struct {
	Until  uint64 // expires once a majority of timekeepers attest this Unix time in ms; 0 is never
	Epoch  uint64 // expires once an owner begins this epoch or a later one; 0 is never
	Policy Policy // nil permits everything that the role permits
}

// IsZero reports whether the terms restrict nothing.
func (t *Terms) IsZero() bool { return t.Until == 0 && t.Epoch == 0 && len(t.Policy) == 0 }

// Policy permits an operation if each of its mutations matches a clause. The author chooses the kind freely and it
// constrains no mutation, so a clause with only Kinds matches only operations without mutations, notably sealed ones.
type Policy []Clause

// Clause describes permitted changes. An empty field matches anything.
type Clause struct {
	Kinds  []string // operation kinds
	Types  []string // types of the element that is created or changed
	Fields []string // properties and metadata keys; if set, the clause permits no create, delete or move
	Under  Element  // the root of a subtree
}

// MaxClauses limits the clauses of a policy, and each list in a clause.
const MaxClauses = 16

// MaxDelegates is the maximum number of identities in one delegation.
const MaxDelegates = 16

// MaxLineage is the maximum depth of a subtree below its root.
const MaxLineage = 32

// Deed is a policy's view of an operation or a draft. It excludes the graph, which differs between nodes.
type Deed struct {
	ID        ID // zero for a draft
	Kind      string
	Mutations []Mutation
	Past      func(ID) *Operation

	Opaque bool // it is encrypted or a key share, and its readers apply the policies to what it holds
	Sealed bool // it is the plaintext of an operation in a sealed space
}

// Deed returns the policy's view of o. past looks up an operation in o's causal past, and returns nil for any other.
func (o *Operation) Deed(past func(ID) *Operation) *Deed {
	return &Deed{ID: o.ID, Kind: o.Kind, Mutations: o.Mutations, Past: past}
}

// Permits reports whether the policy allows d.
func (p Policy) Permits(d *Deed) bool {
	if d.Opaque || d.Sealed && slices.ContainsFunc(p, Clause.permitsAllSealed) {
		return true
	}
	for i := range max(1, len(d.Mutations)) {
		if !slices.ContainsFunc(p, func(c Clause) bool {
			return (len(c.Kinds) == 0 || slices.Contains(c.Kinds, d.Kind)) && c.matches(d, uint8(i))
		}) {
			return false
		}
	}
	return true
}

// permitsAllSealed reports whether the clause has only kinds, among them Sealed. Before CharterV3 nothing else permits a write
// in a sealed space, and it keeps that meaning.
func (c Clause) permitsAllSealed() bool {
	return slices.Contains(c.Kinds, Sealed) && c.matches(&Deed{}, 0)
}

func (c *Clause) matches(d *Deed, i uint8) bool {
	if kindsOnly := len(c.Types)+len(c.Fields) == 0 && c.Under == (Element{}); kindsOnly || len(d.Mutations) == 0 {
		return kindsOnly && len(d.Mutations) == 0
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
		if creating := d.creatingMutations(touched[0]); creating == nil || !slices.Contains(c.Types, creating[touched[0].Index()].Type) {
			return false
		}
	}
	return c.Under == (Element{}) || !slices.ContainsFunc(touched, func(e Element) bool { return !d.descends(e, c.Under) })
}

// creatingMutations returns the mutations of the operation that created e, or nil if neither d nor its causal past did.
func (d *Deed) creatingMutations(e Element) []Mutation {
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

// descends reports whether e is in the subtree of root. Ancestry is fixed at creation, and later moves do not change
// it. A relation's parent is its source. A vertex's parent is the other end of the first relation in its creating
// operation that links it to an older element.
func (d *Deed) descends(e, root Element) bool {
	for range MaxLineage {
		all := d.creatingMutations(e)
		if e == root || all == nil {
			break
		}
		up, hasParent := parent(e, all)
		if !hasParent {
			break
		}
		e = up
	}
	return e == root
}

// parent returns the parent of e as descends defines it. Zero cannot stand for none, since it is a draft's first element.
func parent(e Element, all []Mutation) (up Element, found bool) {
	if m := &all[e.Index()]; m.Code == CreateRelation {
		return m.From, true
	}
	older := func(x Element) bool { return x.Op() != e.Op() || x.Index() < e.Index() }
	for i := range all {
		switch m := &all[i]; {
		case m.Code != CreateRelation:
		case m.From == e && older(m.To):
			return m.To, true
		case m.To == e && older(m.From):
			return m.From, true
		}
	}
	return Element{}, false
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
	listLen := func() uint64 {
		n := r.array()
		if n > MaxClauses {
			r.fail("too many")
			return 0
		}
		return n
	}
	r.expectArray(3)
	t.Until, t.Epoch = r.uint(), r.uint()
	for range listLen() {
		var c Clause
		r.expectArray(4)
		for _, names := range [...]*[]string{&c.Kinds, &c.Types, &c.Fields} {
			for range listLen() {
				*names = append(*names, r.text())
			}
		}
		r.fixed(c.Under[:])
		t.Policy = append(t.Policy, c)
	}
	return t
}

// Tick is the argument of a rights.time (Unix milliseconds) or of a rights.epoch (the epoch number).
type Tick uint64

// Args returns the canonical encoding.
func (t Tick) Args() []byte { return appendHead([]byte{majorMap<<5 | 1, 0}, majorUint, uint64(t)) }

// TickOf decodes the arguments of a rights.time or a rights.epoch.
func TickOf(args []byte) (t Tick, ok bool) {
	ok = readArgs(args, 1, func(_ uint64, r *reader) { t = Tick(r.uint()) })
	return t, ok
}
