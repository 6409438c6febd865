package history

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

// memory is what a session knows of an object at some moment.
type memory struct {
	own   []*clientlog.Op // its acknowledged writes
	fresh []*clientlog.Op // those of them that were called after last
	last  *clientlog.Op   // its latest read; nil before the first

	outdated container.Bitset // writes that its reads have shown to be replaced or removed, by their index in object.writes
}

// checkSession checks the session guarantees (Terry et al. 1994) of one session.
func (c *Checker) checkSession(o *object, s *session) {
	var m memory
	s.walk(func(done *clientlog.Op) { m.learn(o, done) }, func(op *clientlog.Op) {
		if op.Action != clientlog.Read {
			return
		}
		monotonic := m.last != nil && c.checkMonotonic(o, &m, op)
		if len(m.own) > 0 {
			c.checkOwnWrites(o, &m, op, monotonic && c.props.monotonicReads.promised)
		}
	})
}

func (m *memory) learn(o *object, done *clientlog.Op) {
	if done.Action != clientlog.Read {
		m.own = append(m.own, done)
		if m.last != nil && done.Called > m.last.Returned {
			m.fresh = append(m.fresh, done)
		}
		return
	}
	if m.last != nil && (o.Type == clientlog.Register || o.Type == clientlog.Set) {
		for _, value := range m.last.Seen {
			i, known := o.written[value]
			if known && !has(done.Seen, value) {
				m.outdated = m.outdated.With(i)
			}
		}
	}
	i, known := o.written[valueIn(done)]
	if known && o.Type == clientlog.Register {
		m.outdated = m.outdated.Union(o.before[i])
	}
	m.last, m.fresh = done, nil
}

// checkMonotonic compares a read with the session's earlier ones, and reports whether it agrees with them.
func (c *Checker) checkMonotonic(o *object, m *memory, read *clientlog.Op) bool {
	p := c.props.monotonicReads
	c.check(p)
	wrong, write := m.regression(o, read)
	if wrong != "" {
		p.Fail(c.at(read, write), "%s of %s %s: it shows %s, after %s", describe(read), o.Key, wrong, resultText(read), resultText(m.last))
	}
	return wrong == ""
}

// regression says how a read falls behind the session's earlier ones, with the write concerned, or returns "".
func (m *memory) regression(o *object, read *clientlog.Op) (string, *clientlog.Op) {
	switch {
	case slices.Equal(read.Seen, m.last.Seen):
		return "", nil
	case o.Type == clientlog.Counter && total(read) < total(m.last):
		return "has a lower total than an earlier read", nil
	case o.Type == clientlog.Counter:
		return "", nil
	case o.Type == clientlog.Register && len(read.Seen) == 0:
		return "has lost the value", o.writeOf(valueIn(m.last))
	}
	for _, value := range read.Seen {
		i, known := o.written[value]
		if known && m.outdated.Has(i) {
			return "has gone back to " + valueText(o.Type, value), o.writes[i]
		}
	}
	if o.Type == clientlog.Register {
		return "", nil
	}
	seen := members(read)
	for _, value := range m.last.Seen {
		if !has(seen, value) && !o.mayBeRemoved(value, read.Return) {
			return "lacks " + valueText(o.Type, value) + ", which nobody removed", o.writeOf(value)
		}
	}
	if o.Type == clientlog.Text && !isSubsequence(m.last.Seen, read.Seen) {
		return "has characters in another order", nil
	}
	return "", nil
}

func isSubsequence(part, whole []int64) bool {
	for _, x := range whole {
		if len(part) > 0 && part[0] == x {
			part = part[1:]
		}
	}
	return len(part) == 0
}

// checkOwnWrites checks that a read reflects the session's writes. If reads are monotonic, the previous read says more about
// what that means for a counter or a text.
func (c *Checker) checkOwnWrites(o *object, m *memory, read *clientlog.Op, monotonic bool) {
	p := c.props.readYourWrites
	c.check(p)
	if o.Type == clientlog.Counter {
		least := sum(m.own)
		if monotonic {
			least = max(least, total(m.last)+sum(m.fresh))
		}
		if total(read) < least {
			p.Fail(c.at(read).Want("at least %d", least).Got("%d", total(read)), "%s of %s lacks some of the session's increments", describe(read), o.Key)
		}
		return
	}
	seen := members(read)
	for _, write := range slices.Backward(m.own) {
		if !o.reflects(read, seen, write) {
			p.Fail(c.at(read, o.writeOf(valueIn(read))), "%s of %s shows %s, which does not reflect %s", describe(read), o.Key, resultText(read), describe(write))
			return
		}
	}
	if !monotonic || o.Type != clientlog.Text || len(m.fresh) != 1 || len(read.Seen) != len(m.last.Seen)+1 {
		return
	}
	insert := m.fresh[0] // nothing else has changed the text
	at := slices.Index(read.Seen, insert.Value)
	if at != insert.At {
		p.Fail(c.at(read).Want("position %d", insert.At).Got("%d", at), "%s of %s shows %s in another place", describe(read), o.Key, describe(insert))
	}
}

func sum(increments []*clientlog.Op) (n int64) {
	for _, op := range increments {
		n += op.Value
	}
	return n
}
