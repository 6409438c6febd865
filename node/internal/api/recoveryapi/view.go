package recoveryapi

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// view is the reply to view_invalidated. Its lists are newest first, by logical clock and id.
type view struct {
	Role      string      `cbor:"role"`
	Count     int         `cbor:"count"`
	Writes    []lostWrite `cbor:"writes"`
	TextCount int         `cbor:"text_count"`
	Texts     []lostText  `cbor:"texts"`
}

// why is a rights.Cause in a view.
type why struct {
	Reason rights.Reason `cbor:"reason"`
	Cause  *op.ID        `cbor:"cause"`
	By     *op.Key       `cbor:"by"`
}

type lostWrite struct {
	why
	Op      op.ID    `cbor:"op"`
	Kind    string   `cbor:"kind"` // "sealed" or "private" if the node has no key for it
	Time    int64    `cbor:"time"` // by the author's clock, in Unix milliseconds
	Changes []change `cbor:"changes"`
}

// change is one mutation of a lost write.
type change struct {
	Action   string          `cbor:"action"`
	Element  op.Element      `cbor:"element"`
	Type     string          `cbor:"type,omitempty"` // of a new element
	From     *op.Element     `cbor:"from,omitempty"`
	To       *op.Element     `cbor:"to,omitempty"`
	Property string          `cbor:"property,omitempty"`
	Key      string          `cbor:"key,omitempty"`
	Value    cbor.RawMessage `cbor:"value,omitempty"`
	Delta    int64           `cbor:"delta,omitempty"`
	Inserted []string        `cbor:"inserted,omitempty"`
}

// lostText is what the lost writes typed into one text. Its reason is that of the newest of them.
type lostText struct {
	why
	Element  op.Element `cbor:"element"`
	Property string     `cbor:"property"`
	Passages []string   `cbor:"passages"`
}

// window selects a part of each list.
type window struct{ offset, limit uint32 }

func cut[T any](all []T, w window) []T {
	all = all[min(uint64(w.offset), uint64(len(all))):]
	return all[:min(int(w.limit), len(all))]
}

func (l *losses) render(w window) view {
	effect := l.host.Effect(l.log)
	order := slices.Clone(l.lost)
	slices.SortFunc(order, func(a, b uint32) int {
		x, y := l.log.Op(a), l.log.Op(b)
		return cmp.Or(cmp.Compare(x.Clock, y.Clock), x.ID.Compare(y.ID))
	})
	texts := reassemble(effect, order)
	slices.Reverse(order)
	v := view{Role: l.host.Role(l.log).String(), Count: len(order), TextCount: len(texts)}
	for _, i := range cut(order, w) {
		o := effect.Plain.Op(i)
		write := lostWrite{why: whyOf(l.causeOf(effect, i)), Op: o.ID, Kind: o.Kind, Time: o.WallMS}
		for k := range o.Mutations {
			write.Changes = append(write.Changes, changeOf(&o.Mutations[k]))
		}
		v.Writes = append(v.Writes, write)
	}
	for _, t := range cut(texts, w) {
		cause := whyOf(l.causeOf(effect, t.newest))
		v.Texts = append(v.Texts, lostText{why: cause, Element: t.element, Property: t.property, Passages: t.passages()})
	}
	return v
}

func whyOf(c rights.Cause) why {
	if c.Op == nil {
		return why{Reason: c.Reason}
	}
	return why{Reason: c.Reason, Cause: &c.Op.ID, By: &c.By}
}

func changeOf(m *op.Mutation) change {
	c := change{
		Action: m.Code.String(), Element: m.Element, Type: m.Type, Property: m.Prop, Key: m.Key, Value: m.Value, Delta: m.Delta,
	}
	if m.From != (op.Element{}) {
		c.From = &m.From
	}
	if m.To != (op.Element{}) {
		c.To = &m.To
	}
	for _, edit := range m.Edits {
		if edit.Text != "" {
			c.Inserted = append(c.Inserted, edit.Text)
		}
	}
	return c
}
