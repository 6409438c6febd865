package history

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkEnding checks the final reads of an object.
func (c *Checker) checkEnding(o *object, logs []*clientlog.Log, end sim.End) {
	p := c.props.convergence
	finals := map[*clientlog.Log]*clientlog.Op{}
	for _, s := range o.sessions {
		last := s.ops[len(s.ops)-1]
		if last.Final {
			finals[s.log] = last
		}
	}
	acknowledged := c.dueWrites(o)
	var first *clientlog.Op
	for _, log := range logs {
		read := finals[log]
		switch {
		case log.Space != o.Space || !slices.Contains(log.Keys, o.Key):
			continue
		case !(truth.Index{Truth: c.truth}).InCore(log.Host):
			p.Skip(truth.SkipOutsideCore)
			c.props.noLostWrite.Skip(truth.SkipOutsideCore)
			continue
		case read != nil:
		case log.Ending == clientlog.NotRead, log.Ending == clientlog.Unfinished && end.Cut != "":
			p.Skip(skipNotRead)
			c.props.noLostWrite.Skip(skipNotRead)
			continue
		case log.Ending == clientlog.Unfinished:
			c.check(p)
			p.Fail(report.At(log.EndingAt, log.Host), "host %d denied or did not answer the final read of %s", log.Host, o.Key)
			continue
		default: // the host does not have the object
			read = &clientlog.Op{Object: o.Object, Action: clientlog.Read, Final: true, Host: log.Host, Call: log.EndingAt, Return: log.EndingAt}
		}
		c.checkNothingLost(o, read, acknowledged)
		if first == nil {
			first = read
			continue
		}
		c.check(p)
		if !sameResult(read, first) {
			p.Fail(c.at(read, first).Want("%s", resultText(first)).Got("%s", resultText(read)), "%s of %s differs from host %d's", describe(read), o.Key, first.Host)
		}
	}
}

func sameResult(a, b *clientlog.Op) bool {
	if a.Object.Type == clientlog.Counter {
		return total(a) == total(b)
	}
	return slices.Equal(a.Seen, b.Seen)
}

// dueWrites returns the acknowledged writes that no fault of their host's disk may have destroyed.
func (c *Checker) dueWrites(o *object) (due []*clientlog.Op) {
	for _, write := range o.writes {
		switch {
		case write.Outcome != clientlog.Answered:
		case !truth.Index{Truth: c.truth}.Works(write.Host, truth.KeptDisk|truth.IntactRecords, write.Call, truth.Forever),
			truth.Index{Truth: c.truth}.RestoreUndoes(write.Host, write.Call, write.Return):
			c.props.noLostWrite.Skip(skipDisk)
		case !(truth.Index{Truth: c.truth}).InCore(write.Host):
			c.props.noLostWrite.Skip(truth.SkipNotInCore)
		default:
			due = append(due, write)
		}
	}
	return due
}

func (c *Checker) checkNothingLost(o *object, read *clientlog.Op, acknowledged []*clientlog.Op) {
	p := c.props.noLostWrite
	if len(acknowledged) == 0 || read.Malformed != "" {
		return
	}
	c.check(p)
	if o.Type == clientlog.Counter {
		if total(read) < sum(acknowledged) {
			p.Fail(c.at(read).Want("at least %d", sum(acknowledged)).Got("%d", total(read)), "%s of %s lacks acknowledged increments", describe(read), o.Key)
		}
		return
	}
	seen := members(read)
	for _, write := range acknowledged {
		if o.reflects(read, seen, write) {
			continue
		}
		if o.Type == clientlog.Register && len(seen) > 0 {
			earlier := o.writeOf(seen[0])
			p.Fail(c.at(read, write, earlier), "%s of %s shows %s, which %s should have replaced", describe(read), o.Key, describe(earlier), describe(write))
		} else {
			p.Fail(c.at(read, write), "%s of %s shows %s, although %s was acknowledged", describe(read), o.Key, resultText(read), describe(write))
		}
		return
	}
}
