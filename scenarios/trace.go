package scenarios

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"io"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/run/tracepeer"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Tracer prints one line for each event that passes its filters. Install it as Settings.Observe.
type Tracer struct {
	Out      io.Writer
	Hosts    []sim.HostID     // empty means all
	From, To time.Duration    // a To of 0 means until the end
	Key      *sim.Key         // only this step
	Last     func(*sim.Event) // called for every event that is printed
	Every    func(*sim.Event) // called first for every event, whatever the filters say
	External bool             // the nodes are external: show the content of messages instead of their kinds, and the log

	kinds      sim.Kinds
	notes      []step.NoteKind
	op         []byte   // the first bytes of an operation's id
	signatures [][]byte // signatures of the matching operations, learned from their authors' notes
	view       sim.View // may be nil
	frames     checkers.Reassembler
	peers      tracepeer.Table
	lines      int
	past       bool
	err        error
}

// eventKinds returns the names of the event kinds that a trace shows, in the order of the bits of sim.Kinds.
func eventKinds() []string { return sim.EventNames()[:bits.TrailingZeros64(uint64(sim.OnDescribed))] }

// Only restricts the trace to these kinds: names of inputs and effects (packet, send, …) or of notes (applied, refused,
// …), or log, for the standard error of external nodes.
func (t *Tracer) Only(kinds []string) error {
	for _, k := range kinds {
		if k == "log" {
			t.kinds |= external.OnLog
			continue
		}
		if i := slices.Index(eventKinds(), k); i >= 0 {
			t.kinds |= 1 << i
			continue
		}
		found := false
		for n := range step.NoteKinds {
			if n > 0 && step.NoteKind(n).String() == k {
				t.kinds |= sim.OnNote
				t.notes = append(t.notes, step.NoteKind(n))
				found = true
			}
		}
		if !found {
			var notes []string
			for n := 1; n < step.NoteKinds; n++ {
				notes = append(notes, step.NoteKind(n).String())
			}
			return fmt.Errorf("--kind %s: known are %s, log; and of notes %s", k, strings.Join(eventKinds(), ", "), strings.Join(notes, ", "))
		}
	}
	return nil
}

// About restricts the trace to events that name or carry the operation whose id begins with these hexadecimal digits.
func (t *Tracer) About(prefix string) error {
	b, err := hex.DecodeString(prefix)
	if err != nil || len(b) < 4 || len(b) > 32 {
		return fmt.Errorf("--op %s: give the first 8 to 64 hexadecimal digits of an operation's id, an even number of them", prefix)
	}
	t.op = b
	return nil
}

// Lines returns the number of events that passed the filters.
func (t *Tracer) Lines() int { return t.lines }

// Err returns the first error in writing to Out.
func (t *Tracer) Err() error { return t.err }

// Past reports whether the run is beyond the traced range or the output has failed, so that the run can stop.
func (t *Tracer) Past() bool { return t.past || t.err != nil }

// UseView lets the tracer ask a host which of its timers is due. A run calls it.
func (t *Tracer) UseView(v sim.View) { t.view = v }

func (t *Tracer) Name() string { return "trace" }

// Wants returns the event kinds to observe. The filter by operation and the names of peers need more than is printed.
func (t *Tracer) Wants() sim.Kinds {
	if t.kinds == 0 || t.op != nil || t.Every != nil {
		return 1<<len(eventKinds()) - 1
	}
	return t.kinds&^external.OnLog | tracepeer.Kinds
}

// Observe prints an event that passes every filter.
func (t *Tracer) Observe(e *sim.Event) {
	t.peers.Learn(e)
	if t.Every != nil {
		t.Every(e)
	}
	if t.To > 0 && e.Key.At > t.To || t.Key != nil && e.Key.At > t.Key.At {
		t.past = true
		return
	}
	if e.Kind == sim.OnPanic && e.What == external.StopRule { // not an event of the run
		return
	}
	if t.op != nil && !t.mentionsOp(cmp.Or(t.frames.Whole(e), e)) { // a signature may span two fragments
		return
	}
	if e.Key.At < t.From || t.kinds != 0 && t.kinds&e.Kind == 0 || t.Key != nil && e.Key != *t.Key {
		return
	}
	if len(t.Hosts) > 0 && !slices.Contains(t.Hosts, e.Host) {
		return
	}
	if n, ok := e.Effect.(*step.Note); ok && len(t.notes) > 0 && !slices.Contains(t.notes, n.Kind) {
		return
	}
	t.lines++
	if t.Last != nil {
		t.Last(e)
	}
	if t.Out != nil && t.err == nil {
		_, t.err = fmt.Fprintln(t.Out, t.Line(e))
	}
}

// TraceLine formats an event on one line, with the kind of its message or request. Builds are compared by these lines,
// so the format must not change.
func TraceLine(e *sim.Event) string {
	line := sim.FormatEvent(e)
	if e.What != "" {
		return line
	}
	switch x := e.Effect.(type) {
	case nil:
		switch x := e.Input.(type) {
		case *step.Packet:
			return line + " " + wire.KindName(x.Bytes)
		case *step.Request:
			return line + " " + requestFields(x.Body).Do
		}
	case *step.Send:
		return line + " " + wire.KindName(x.Bytes)
	case *step.Reply:
		if why := requestFields(x.Body).Why; why != "" {
			return line + " " + strconv.Quote(why)
		}
	}
	return line
}

// requestFields decodes the name of a request, or the reason of a denial.
func requestFields(body []byte) (m struct {
	Do  string `cbor:"do"`
	Why string `cbor:"why"`
}) {
	_ = cbor.Unmarshal(body, &m) // the negative workload sends malformed requests
	return m
}

// mentionsOp reports whether an event names or carries the traced operation. An operation's encoding does not contain its
// id, so it is recognized by its signature, which the author's note reveals and which packs carry unchanged.
func (t *Tracer) mentionsOp(e *sim.Event) bool {
	carries := func(b []byte) bool {
		return bytes.Contains(b, t.op) || slices.ContainsFunc(t.signatures, func(o []byte) bool { return bytes.Contains(b, o) })
	}
	records := func(rs []step.Record) bool {
		return slices.ContainsFunc(rs, func(r step.Record) bool { return carries(r.Value) })
	}
	switch x := e.Effect.(type) {
	case *step.Note:
		named := bytes.HasPrefix(x.Op[:], t.op)
		if named && x.Kind == step.NoteAuthored && len(x.Data) > 0 {
			t.signatures = append(t.signatures, slices.Clone(x.Data[max(0, len(x.Data)-ed25519.SignatureSize):]))
		}
		return named
	case *step.Send:
		return carries(x.Bytes)
	case *step.Commit:
		return records(x.Put)
	case *step.Reply:
		return carries(x.Body)
	}
	if e.Effect != nil {
		return false
	}
	switch x := e.Input.(type) {
	case *step.Packet:
		return carries(x.Bytes)
	case *step.Request:
		return carries(x.Body)
	case *step.Loaded:
		return records(x.Records)
	case *step.Boot:
		return records(x.Disk)
	}
	return false
}

// Sample does nothing.
func (t *Tracer) Sample(time.Duration, sim.View) {}

// Verdict reports only the number of lines: a tracer checks nothing.
func (t *Tracer) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: t.Name(), Checked: t.lines}
}
