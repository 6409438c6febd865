package op

// layout lists the fields that follow the element and the property in a schema 2 mutation: v is a value, d a list of
// dots, k a key, f and t the elements From and To, i a list item, l and r the list positions to insert between, and b
// and e the beginning and end of a mark in a text.
func (c Code) layout() string {
	return [...]string{"vd", "kvd", "kd", "ftv", "f", "lrv", "ilr", "iv", "i", "kvbe"}[c-Assign]
}

// decodeSchema2 decodes a mutation whose code schema 1 releases do not know. They admit it whatever it contains, so an
// error here must not cause a refusal. The mutation becomes Unknown instead, and its operation has no effect.
func (o *Operation) decodeSchema2(r reader, m *Mutation, code uint64) {
	if schema, _ := SchemaOf(o.Kind); (o.Kind == StructureEdit || schema >= 4) && code < uint64(numCodes) {
		m.Code = Code(code)
		layout := m.Code.layout()
		r.expectArray(uint64(3 + len(layout)))
		r.uint()
		m.Element, m.Prop = o.ref(&r, m.Index), r.text()
		for _, p := range layout {
			switch p {
			case 'v':
				if m.Value = r.raw(); len(m.Value) > MaxValue || m.Code == TextMark && len(m.Value) > MaxMark {
					r.fail("value too long")
				}
			case 'd':
				decodeDots(&r, m)
			case 'k':
				m.Key = r.text()
			case 'f':
				m.From = o.ref(&r, m.Index)
			case 't':
				m.To = o.ref(&r, m.Index)
			case 'i':
				item := o.listPosition(&r, m.Index)
				if m.Dots = []Dot{DotOf(item.Op, uint8(item.Offset))}; item.Nil {
					r.fail("no item")
				}
			case 'l':
				m.Edits = []TextEdit{{Insert: true, Left: o.listPosition(&r, m.Index), N: 1, Offset: uint32(m.Index)}}
			case 'r':
				m.Edits[0].Right = o.listPosition(&r, m.Index)
			case 'b':
				m.Edits = []TextEdit{{Left: o.markBound(&r)}}
			case 'e':
				m.Edits[0].Right = o.markBound(&r)
			}
		}
		if r.failure == "" {
			return
		}
	}
	*m = Mutation{Code: Unknown, Index: m.Index}
	o.Known = false
}

// listPosition reads a list position, or null. A position is identified by the mutation that created it, which must be
// an earlier one if it is in this operation.
func (o *Operation) listPosition(r *reader, own uint8) (a Anchor) {
	switch {
	case r.null():
		a.Nil = true
	case r.peekMajor() == majorUint:
		i := r.uint()
		if i >= uint64(own) {
			r.fail("a place that no earlier mutation made")
		}
		a.Op, a.Offset = o.ID, uint32(i)
	default:
		var d Dot
		r.fixed(d[:])
		a.Op, a.Offset = d.Op(), uint32(d.Index())
	}
	return a
}

// markBound reads one bound of a mark. Null means the start or the end of the text. In the kinds of schema 4, a bare
// number is a bound at a character of this same operation, which can thus insert formatted text.
func (o *Operation) markBound(r *reader) (a Anchor) {
	if a.Nil = r.null(); a.Nil {
		return a
	}
	if o.Kind != StructureEdit && r.peekMajor() == majorUint {
		a.Op = o.ID
	} else {
		r.expectArray(2)
		r.fixed(a.Op[:])
	}
	n := r.uint()
	if n >= 2*MaxBytes {
		r.fail("no operation inserts so many characters")
	}
	a.Offset = uint32(n)
	return a
}

func appendSchema2(b []byte, m *Mutation) []byte {
	layout := m.Code.layout()
	b = append(appendHead(b, majorArray, uint64(3+len(layout))), byte(m.Code))
	b = appendText(appendRef(b, m.Element), m.Prop)
	for _, p := range layout {
		switch p {
		case 'v':
			b = append(b, m.Value...)
		case 'd':
			b = appendDots(b, m.Dots)
		case 'k':
			b = appendText(b, m.Key)
		case 'f':
			b = appendRef(b, m.From)
		case 't':
			b = appendRef(b, m.To)
		case 'i':
			b = appendRef(b, Element(m.Dots[0]))
		case 'b':
			b = appendAnchor(b, m.Edits[0].Left)
		case 'e':
			b = appendAnchor(b, m.Edits[0].Right)
		case 'l':
			b = appendListPosition(b, m.Edits[0].Left)
		case 'r':
			b = appendListPosition(b, m.Edits[0].Right)
		}
	}
	return b
}

func appendListPosition(b []byte, a Anchor) []byte {
	if a.Nil {
		return append(b, majorSimple<<5|simpleNull)
	}
	return appendRef(b, ElementOf(a.Op, uint8(a.Offset)))
}
