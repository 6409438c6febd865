package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Ledger records what actually happened in a run. It exposes faults that had no effect and tests that exercised
// nothing.
type Ledger struct {
	Classes []ClassCount // in the order of Config.Classes, then one for the simulator's handshake and close packets
	Causes  []CauseCount // one per fault window, in plan order

	Boots, Requests, Unissued int64
	TabCrashes, PowerLosses   int64
	LostRecords, LostBytes    int64            // uncommitted at a crash, unflushed at a power loss, or on a wiped disk
	Lies                      []LieCount       // Byzantine actions, sorted by kind
	Counts                    map[string]int64 // named counters, of clients and of the WebRTC model
	Warnings                  []string

	byzantine []LieCount   // indexed by tag-1
	causes    []ruleCounts // indexed by cause
}

// Traffic counts packets and their bytes.
type Traffic struct{ Packets, Bytes int64 }

func (t *Traffic) add(n int) { t.Packets++; t.Bytes += int64(n) }

func (t *Traffic) merge(o Traffic) { t.Packets += o.Packets; t.Bytes += o.Bytes }

// ClassCount accounts for all packets of a class: Sent + Doubled = Delivered + sum of Lost + InFlight. A retransmission
// counts as another packet sent.
type ClassCount struct {
	Name                               string
	Sent, Doubled, Delivered, InFlight Traffic
	Lost                               [netsim.Reasons]Traffic
}

func (c *ClassCount) merge(o *ClassCount) {
	c.Sent.merge(o.Sent)
	c.Doubled.merge(o.Doubled)
	c.Delivered.merge(o.Delivered)
	c.InFlight.merge(o.InFlight)
	for i := range c.Lost {
		c.Lost[i].merge(o.Lost[i])
	}
}

// checkConservation returns a description of the mismatch if the class's counts do not add up, and otherwise "".
func (c *ClassCount) checkConservation() string {
	in, out := c.Sent, c.Delivered
	in.merge(c.Doubled)
	out.merge(c.InFlight)
	for _, l := range c.Lost {
		out.merge(l)
	}
	if in != out {
		return fmt.Sprintf("packets of class %s are not conserved: %+v went in, %+v came out", c.Name, in, out)
	}
	return ""
}

// CauseCount counts the effects of one fault window.
type CauseCount struct {
	Cause      int // position in the plan, from 1
	Kind       string
	Begin, End time.Duration // as planned, unless Triggered
	Counts     map[string]int64
	Triggered  bool // the window has a trigger, which fired at Begin

	Lasting netsim.HostSet // see Window.Lasting; if it is not empty, End is that of the plan
}

// Total returns the sum of all counts. 0 means that the window had no effect.
func (c *CauseCount) Total() int64 {
	var n int64
	for _, what := range slices.Sorted(maps.Keys(c.Counts)) {
		n += c.Counts[what]
	}
	return n
}

// LieCount counts the Byzantine actions of one kind: those performed (Told), and those delivered to a running host. An
// action that is not carried by a packet never counts as delivered.
type LieCount struct {
	Kind            string
	Told, Delivered int64
}

// ruleCounts counts the effects of a network rule on packets. It avoids a map lookup per packet.
type ruleCounts struct {
	lost    [netsim.Reasons]int64
	effects [4]int64
	held    Traffic
}

// Total returns the packet counts summed over all classes.
func (l *Ledger) Total() ClassCount {
	t := ClassCount{Name: "all"}
	for i := range l.Classes {
		t.merge(&l.Classes[i])
	}
	return t
}

// Kind returns the counts summed over all windows of a fault kind.
func (l *Ledger) Kind(kind string) map[string]int64 {
	sum := map[string]int64{}
	for i := range l.Causes {
		if l.Causes[i].Kind == kind {
			for _, what := range slices.Sorted(maps.Keys(l.Causes[i].Counts)) {
				sum[what] += l.Causes[i].Counts[what]
			}
		}
	}
	return sum
}

// Lie returns the counts of one kind of Byzantine action.
func (l *Ledger) Lie(kind string) LieCount {
	for _, c := range l.byzantine {
		if c.Kind == kind {
			return c
		}
	}
	return LieCount{Kind: kind}
}

// Lines formats the ledger deterministically.
func (l *Ledger) Lines() []string {
	var out []string
	add := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	total := l.Total()
	for _, c := range append([]ClassCount{total}, l.Classes...) {
		if c.Sent.Packets == 0 {
			continue
		}
		var lost strings.Builder
		for r, t := range c.Lost {
			if t.Packets > 0 {
				fmt.Fprintf(&lost, " %s=%d/%d", strings.ReplaceAll(netsim.Reason(r).String(), " ", "-"), t.Packets, t.Bytes)
			}
		}
		add("packets %s sent=%d/%d doubled=%d/%d delivered=%d/%d flying=%d/%d lost%s", c.Name, c.Sent.Packets, c.Sent.Bytes, c.Doubled.Packets,
			c.Doubled.Bytes, c.Delivered.Packets, c.Delivered.Bytes, c.InFlight.Packets, c.InFlight.Bytes, orDefault(lost.String(), "=0"))
	}
	add("hosts boots=%d tab-crashes=%d power-losses=%d lost-records=%d lost-bytes=%d", l.Boots, l.TabCrashes, l.PowerLosses, l.LostRecords, l.LostBytes)
	add("requests issued=%d unissued=%d", l.Requests, l.Unissued)
	for i := range l.Causes {
		c := &l.Causes[i]
		line := fmt.Sprintf("fault %d %s %v..%v", c.Cause, c.Kind, c.Begin, c.End)
		line += formatLasting(c.Lasting)
		for _, what := range slices.Sorted(maps.Keys(c.Counts)) {
			line += fmt.Sprintf(" %q=%d", what, c.Counts[what])
		}
		add("%s", line)
	}
	for _, c := range l.Lies {
		add("lie %q told=%d delivered=%d", c.Kind, c.Told, c.Delivered)
	}
	for _, name := range slices.Sorted(maps.Keys(l.Counts)) {
		add("count %q=%d", name, l.Counts[name])
	}
	for _, w := range l.Warnings {
		add("warning: %s", w)
	}
	return out
}

func (l *Ledger) String() string { return strings.Join(l.Lines(), "\n") + "\n" }

func orDefault(s, or string) string {
	if s == "" {
		return or
	}
	return s
}
