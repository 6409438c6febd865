package history

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

// shownText is a read of a text, with the position of each character.
type shownText struct {
	read     *clientlog.Op
	position map[int64]int
}

// insertion is an insertion with two bounds on the text to which its position refers. A node may count in the text that its client
// last read, or in the one that it has when it applies the insertion.
type insertion struct {
	*clientlog.Op
	read     []int64 // the text that the client last read
	possible []int64 // the characters that the node may have had, in any order
}

// checkInsertions checks the place of each insertion in the last read of every session. monotonic-reads ties the earlier reads
// to that one.
func (c *Checker) checkInsertions(o *object) {
	if o.Type != clientlog.Text {
		return
	}
	texts := o.lastTexts()
	monotonic := c.props.monotonicReads.promised && !c.props.monotonicReads.IsViolated()
	for _, s := range o.sessions {
		var read []int64
		for i, op := range s.ops {
			switch {
			case isWellFormedRead(op):
				read = op.Seen
			case op.Action == clientlog.Insert:
				x := insertion{op, read, o.possibleAt(op, s.ops[i+1:], monotonic)}
				for _, text := range texts {
					c.checkPlace(o, x, text)
				}
			}
		}
	}
}

func isWellFormedRead(op *clientlog.Op) bool {
	return op.Action == clientlog.Read && op.Malformed == ""
}

// lastTexts returns the different texts that sessions read last.
func (o *object) lastTexts() (texts []shownText) {
	for _, s := range o.sessions {
		var last *clientlog.Op
		for _, op := range s.ops {
			if isWellFormedRead(op) {
				last = op
			}
		}
		if last == nil || slices.ContainsFunc(texts, func(t shownText) bool { return sameResult(t.read, last) }) {
			continue
		}
		text := shownText{last, make(map[int64]int, len(last.Seen))}
		for i, char := range last.Seen {
			text.position[char] = i
		}
		texts = append(texts, text)
	}
	return texts
}

// possibleAt returns the characters that a node may have had when it applied an insertion: those requested before its reply. If reads
// are monotonic, they are also in the first of the session's later operations that shows the insertion.
func (o *object) possibleAt(insert *clientlog.Op, later []*clientlog.Op, monotonic bool) (chars []int64) {
	next := slices.IndexFunc(later, func(op *clientlog.Op) bool { return slices.Contains(op.Seen, insert.Value) })
	if monotonic && next >= 0 {
		chars = slices.Clone(later[next].Seen)
	} else {
		for _, write := range o.writes {
			chars = append(chars, write.Value)
		}
	}
	return slices.DeleteFunc(chars, func(char int64) bool {
		write := o.writeOf(char)
		return write == nil || insert.Outcome == clientlog.Answered && write.Call > insert.Return
	})
}

// checkPlace checks that some text within an insertion's bounds explains where a read shows it.
func (c *Checker) checkPlace(o *object, x insertion, text shownText) {
	at, shown := text.position[x.Value]
	if !shown {
		return
	}
	p := c.props.insertionInPlace
	c.check(p)
	least, _ := text.countBefore(at, x.read)
	if least > x.At {
		p.Fail(c.at(text.read, x.Op).Want("position %d", x.At).Got("at least %d", least),
			"%s of %s shows %s too far right in the text that its client had read", describe(text.read), o.Key, describe(x.Op))
		return
	}
	before, absent := text.countBefore(at, x.possible)
	if most := before + absent; most < x.At {
		p.Fail(c.at(text.read, x.Op).Want("position %d", x.At).Got("at most %d", most),
			"%s of %s shows %s too far left in any text that its host can have had", describe(text.read), o.Key, describe(x.Op))
	}
}

// countBefore returns how many of some characters the text has before a position, and how many it lacks.
func (t shownText) countBefore(at int, chars []int64) (before, absent int) {
	for _, char := range chars {
		switch i, shown := t.position[char]; {
		case !shown:
			absent++
		case i < at:
			before++
		}
	}
	return before, absent
}
