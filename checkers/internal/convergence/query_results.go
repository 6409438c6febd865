package convergence

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// inquiry is a query with its answer, and what its host had taken in until then.
type inquiry struct {
	*model.Request
	body  []byte
	held  container.Bitset // operations, by number
	shown time.Duration
}

// inquires keeps the answer to a query. As with readouts, it is not certain of every host what it holds.
func (c *Checker) inquires(q *model.Request, body []byte, at time.Duration) {
	held := c.readouts.held[q.Host]
	if held == nil {
		return
	}
	if c.inquirers++; c.inquirers&(1<<c.thinned-1) != 0 {
		return
	}
	c.inquiries = append(c.inquiries, inquiry{q, bytes.Clone(body), slices.Clone(*held), at})
	if len(c.inquiries) == views.MaxQueryResults {
		c.thinned++
		for i := range views.MaxQueryResults / 2 {
			c.inquiries[i] = c.inquiries[2*i+1]
		}
		clear(c.inquiries[views.MaxQueryResults/2:])
		c.inquiries = c.inquiries[:views.MaxQueryResults/2]
	}
}

// inquired judges answers to queries: they are what follows from the operations that the host had, rebuilt from nothing, by rights and
// forks as these have it (NODE-3, I8).
func (c *Checker) inquired() {
	var last *model.OpSet
	for i := range c.inquiries {
		x := &c.inquiries[i]
		s := c.SpaceByID[x.Space]
		var asked struct {
			Query string `cbor:"query"`
		}
		if s == nil || c.CBOR.Unmarshal(x.Request.Body, &asked) != nil {
			continue
		}
		q, ok := views.ParseQuery(asked.Query)
		if !ok {
			continue // and had to be denied, see senseless
		}
		k := &model.OpSet{Space: s}
		for _, o := range s.Ops {
			if x.held.Has(o.Number) {
				k.Ops = append(k.Ops, o)
				k.Members.Add(o.Index)
			}
		}
		if last == nil || last.Space != s || !slices.Equal(last.Members, k.Members) {
			k.Authz, last = s.AuthorizeSet(k.Members), k
		}
		st := last.StateOf(truth.SchemaIn(c.Truth.Host(x.Host), x.Life), last.VoidIDs())
		y, cached := st.Graph.(*views.Graph)
		if !cached {
			if err := last.Fold(st); err != nil {
				continue // which is told elsewhere
			}
			y = views.NewGraph(c.History, last, st.Want)
			st.Graph = y
		}
		c.answered++
		if want := decode.Encode(y.Evaluate(q)); !bytes.Equal(x.body, want) {
			c.Fail(x.shown, x.Event, "host %d answers query %s of request %d otherwise than its %d operations have it: %s, and not %s", x.Host, asked.Query, x.ID, len(last.Ops), views.FormatResult(c.History, x.body), views.FormatResult(c.History, want))
		}
	}
}
