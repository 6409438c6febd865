// Package history checks registers, sets, counters and texts from their clients' logs alone, so it applies to any system:
// LGOS nodes and external ones. Every value is written once, so a read names the writes that it reflects.
//
// A session is one client during one boot of its host. Every property is evaluated, but only those that the scenario promises
// can fail the run.
package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker history.
type Checker struct {
	report.Builder
	truth *truth.Truth
	props properties

	replies       map[uint64]reply // the first to each request
	rightsChanged map[decode.Key]bool
	untested      string // set by Verdict

	// MayExceedQuota reports whether a quota may have invalidated the write of a request. It is nil for systems without quotas.
	MayExceedQuota func(host sim.HostID, request uint64) bool
	// KeepsRights reports whether no change of rights can affect a host in a space. It is nil for systems whose rules are unknown.
	KeepsRights func(host sim.HostID, space decode.Key) bool
}

// reply identifies the event of a reply.
type reply struct {
	key   sim.Key
	index int
}

// Applies reports whether clients keep a history in a run without Byzantine nodes, whose writes follow no request.
func Applies(t *truth.Truth) bool {
	byzantine := func(h truth.Host) bool { return h.Liar != "" && !h.Nodeless && !h.Absent }
	return t.ClientLogs != nil && !slices.ContainsFunc(t.Hosts, byzantine)
}

// New returns the checker.
func New(t *truth.Truth) *Checker {
	c := &Checker{Builder: report.Builder{CheckerName: "history"}, truth: t, replies: map[uint64]reply{}, rightsChanged: map[decode.Key]bool{}}
	c.props = report.Declare(&c.Builder, func(table *report.Table) properties { return declareProperties(table, c.promises) })
	return c
}

func (c *Checker) promises(name string) bool { return slices.Contains(c.truth.Promises, name) }

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return sim.OnRequest | sim.OnReply }

// Observe implements sim.Checker. The logs are read at the end; events only locate replies, and show changes of rights.
func (c *Checker) Observe(e *sim.Event) {
	if r, ok := e.Effect.(*step.Reply); ok {
		if _, answered := c.replies[r.Request]; !answered {
			c.replies[r.Request] = reply{e.Key, e.Index}
		}
		return
	}
	fields := apps.As[apps.Values](e.Input.(*step.Request).Body)
	if apps.ChangesRights(fields.Text("do")) {
		c.rightsChanged[fields.Identity("space")] = true
	}
}

// Sample implements sim.Checker.
func (*Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	logs := c.truth.ClientLogs()
	objects := objectsOf(logs)
	for _, o := range objects {
		c.checkObject(o, logs, end)
	}
	c.checkProgress(logs, end)
	c.untested = c.checkSuccess(logs, end)
	c.measureDelays(objects, end.View)
	operations := 0
	for _, log := range logs {
		operations += len(log.Ops)
	}
	counts := report.Counts(operations, "operations", len(logs), "clients", len(objects), "objects")
	if !slices.ContainsFunc(logs, hasAcknowledgedWrite) {
		c.untested = "no write was acknowledged" // reads of nothing agree on any system
	}
	if c.untested != "" {
		c.Checked = 0
		counts = c.untested + "; " + counts
	}
	return c.Build(end, counts+"; promised: "+strings.Join(c.truth.Promises, ", "))
}

// Untested returns the writes whose lack makes the verdict vacuous, or "".
func (c *Checker) Untested() string { return c.untested }

func (c *Checker) mayExceedQuota(w *clientlog.Op) bool {
	return c.MayExceedQuota != nil && c.MayExceedQuota(w.Host, w.Request)
}

// mayLoseRights reports whether a change of rights may have affected one of a space's clients.
func (c *Checker) mayLoseRights(space decode.Key, logs []*clientlog.Log) bool {
	isAffected := func(log *clientlog.Log) bool {
		return log.Space == space && (c.KeepsRights == nil || !c.KeepsRights(log.Host, space))
	}
	return c.rightsChanged[space] && slices.ContainsFunc(logs, isAffected)
}

func (c *Checker) checkObject(o *object, logs []*clientlog.Log, end sim.End) {
	p := &c.props
	others := []*property{p.convergence, p.noLostWrite, p.readYourWrites, p.monotonicReads, p.linearizability}
	if o.Type == clientlog.Text {
		others = append(others, p.insertionInPlace)
	}
	c.checkValues(o)
	skip := ""
	switch {
	case c.mayLoseRights(o.Space, logs):
		skip = skipRights
	case slices.ContainsFunc(o.writes, c.mayExceedQuota):
		skip = skipQuota
	case !slices.ContainsFunc(o.writes, func(w *clientlog.Op) bool { return w.Outcome != clientlog.Denied }):
		skip = skipUnwritten
	}
	if skip != "" {
		for _, other := range others {
			other.Skip(skip)
		}
		return
	}
	o.orderWrites()
	for _, s := range o.sessions {
		c.checkSession(o, s)
	}
	c.checkEnding(o, logs, end)
	c.checkInsertions(o)
	c.checkLinearizable(o)
}

// check counts a case of a property.
func (c *Checker) check(p *property) {
	p.Check()
	if p.promised {
		c.Checked++
	}
}

// at starts a violation that shows in the reply to an operation, and that involves the hosts of other operations.
func (c *Checker) at(op *clientlog.Op, others ...*clientlog.Op) report.Violation {
	hosts := []sim.HostID{op.Host}
	for _, other := range others {
		if other != nil {
			hosts = append(hosts, other.Host)
		}
	}
	v := report.At(cmp.Or(op.Return, op.Call), hosts...).Request(op.Request)
	if r, ok := c.replies[op.Request]; ok {
		v = v.Event((&sim.Event{Key: r.key, Index: r.index}).ID())
	}
	return v
}

// describe names an operation in a violation.
func describe(op *clientlog.Op) string {
	what := string(op.Action)
	switch op.Action {
	case clientlog.Read:
		if op.Final {
			what = "final read"
		}
	case clientlog.Increment:
		what = fmt.Sprint("increment by ", op.Value)
	default:
		what += " of " + valueText(op.Object.Type, op.Value)
	}
	return fmt.Sprintf("host %d's %s at %v", op.Host, what, op.Call.Round(time.Millisecond))
}

func valueText(t clientlog.Type, value int64) string {
	if t == clientlog.Text {
		return fmt.Sprintf("%q", rune(value))
	}
	return fmt.Sprint(value)
}

// resultText prints the result of a read.
func resultText(read *clientlog.Op) string {
	const most = 24
	seen, more := read.Seen, ""
	if len(seen) > most {
		seen, more = seen[:most], fmt.Sprintf(" and %d more", len(seen)-most)
	}
	switch {
	case read.Object.Type == clientlog.Set:
		return fmt.Sprint(seen) + more
	case read.Object.Type == clientlog.Text:
		var text []rune
		for _, r := range seen {
			text = append(text, rune(r))
		}
		return fmt.Sprintf("%q", string(text)) + more
	case len(seen) == 0:
		return "nothing"
	}
	return fmt.Sprint(seen[0])
}
