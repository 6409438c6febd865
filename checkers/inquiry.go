package checkers

import (
	"bytes"
	"fmt"
	"slices"
	"time"
)

// inquiry is a query with its answer, and what its host had taken in until then.
type inquiry struct {
	*request
	body  []byte
	held  bitset // operations, by number
	shown time.Duration
}

// mostInquiries are kept and judged in a run, spread over all: for each the space is folded anew.
const mostInquiries = 200

// inquires keeps the answer to a query. As with readouts, it is not certain of every host what it holds.
func (c *convergence) inquires(q *request, body []byte, at time.Duration) {
	held := c.readouts.held[q.host]
	if held == nil {
		return
	}
	if c.inquirers++; c.inquirers&(1<<c.thinned-1) != 0 {
		return
	}
	c.inquiries = append(c.inquiries, inquiry{q, bytes.Clone(body), slices.Clone(*held), at})
	if len(c.inquiries) == mostInquiries {
		c.thinned++
		for i := range mostInquiries / 2 {
			c.inquiries[i] = c.inquiries[2*i+1]
		}
		clear(c.inquiries[mostInquiries/2:])
		c.inquiries = c.inquiries[:mostInquiries/2]
	}
}

// inquired judges answers to queries: they are what follows from the operations that the host had, rebuilt from nothing, by rights and
// forks as these have it (NODE-3, I8).
func (c *convergence) inquired() {
	var last *set
	for i := range c.inquiries {
		x := &c.inquiries[i]
		s := c.byID[x.space]
		var asked struct {
			Query string `cbor:"query"`
		}
		if s == nil || c.cbor.Unmarshal(x.request.body, &asked) != nil {
			continue
		}
		q, ok := readSearch(asked.Query)
		if !ok {
			continue // and had to be denied, see senseless
		}
		k := &set{space: s}
		for _, o := range s.ops {
			if x.held.has(o.number) {
				k.ops = append(k.ops, o)
				k.members.add(o.index)
			}
		}
		if last == nil || last.space != s || !slices.Equal(last.members, k.members) {
			k.ruling, last = s.whole(k.members), k
		}
		st := last.stateOf(c.truth.host(x.host).schemaIn(x.life), last.voids())
		if st.scenery == nil {
			if err := last.fold(st); err != nil {
				continue // which is told elsewhere
			}
			st.scenery = c.scenery(last, st.want)
		}
		c.answered++
		if want := encode(st.scenery.find(q)); !bytes.Equal(x.body, want) {
			c.fail(x.shown, x.event, "host %d answers query %s of request %d otherwise than its %d operations have it: %s, and not %s", x.host, asked.Query, x.id, len(last.ops), c.told(x.body), c.told(want))
		}
	}
}

// told is an answer for people.
func (b *book) told(answer []byte) string {
	var a struct {
		Elements [][]byte `cbor:"elements"`
	}
	if b.wide.Unmarshal(answer, &a) != nil || a.Elements == nil {
		return diagnosed(answer)
	}
	text := fmt.Sprintf("%d elements", len(a.Elements))
	for _, id := range a.Elements[:min(3, len(a.Elements))] {
		text += fmt.Sprintf(" %.4x…%x", id, id[max(0, len(id)-1):])
	}
	return text
}
