package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// UseClientLogs implements clientlog.Reader.
func (t *trace) UseClientLogs(logs func() []*clientlog.Log) { t.clientLogs = logs }

// objectHistory holds the clients' operations on one object, by the time of their calls. It needs nothing from the nodes, so
// it also serves external ones.
type objectHistory []*clientlog.Op

// wrongRead returns the read that the violation is about and the history of its object, or nil.
func (w *storyBuilder) wrongRead() (*clientlog.Op, objectHistory) {
	if w.t.clientLogs == nil {
		return nil, nil
	}
	var all objectHistory
	for _, log := range w.t.clientLogs() {
		all = append(all, log.Ops...)
	}
	i := slices.IndexFunc(all, func(o *clientlog.Op) bool { return o.Host == w.s.requestHost && o.Request == w.s.request })
	if i < 0 || !isResult(all[i]) {
		return nil, nil
	}
	read := all[i]
	all = slices.DeleteFunc(all, func(o *clientlog.Op) bool { return o.Object != read.Object || o.Outcome == clientlog.Denied })
	slices.SortStableFunc(all, func(a, b *clientlog.Op) int { return cmp.Compare(a.Call, b.Call) })
	return read, all
}

func isResult(o *clientlog.Op) bool {
	return o.Action == clientlog.Read && o.Outcome == clientlog.Answered && o.Malformed == ""
}

// witness returns the operation whose reply first proved that a write had taken effect: the write itself, or a read that
// showed its value. It returns nil if there is none.
func (h objectHistory) witness(write *clientlog.Op) (first *clientlog.Op) {
	if write.Outcome == clientlog.Answered {
		first = write
	}
	if write.Action == clientlog.Increment || write.Action == clientlog.Remove {
		return first
	}
	for _, o := range h {
		shows := isResult(o) && slices.Contains(o.Seen, write.Value)
		if shows && (first == nil || o.Return < first.Return) {
			first = o
		}
	}
	return first
}

// tookEffectBy reports whether some client knew at a time that a write had taken effect.
func (h objectHistory) tookEffectBy(write *clientlog.Op, at time.Duration) bool {
	witness := h.witness(write)
	return witness != nil && witness.Return <= at
}

// source returns the write whose value a read of a register shows, or nil.
func (h objectHistory) source(read *clientlog.Op) *clientlog.Op {
	for _, o := range h {
		if o.Action == clientlog.Write && slices.Contains(read.Seen, o.Value) {
			return o
		}
	}
	return nil
}

// missedBy returns the writes that had taken effect when a read began, and that it does not reflect. Of a counter that is too
// low it returns all such increments, since a total does not say which it lacks.
func (h objectHistory) missedBy(read *clientlog.Op) (missed []*clientlog.Op) {
	var sum int64
	for _, o := range h {
		if o.Action != clientlog.Read && h.tookEffectBy(o, read.Call) && !h.reflects(read, o) {
			missed = append(missed, o)
			sum += o.Value
		}
	}
	if read.Object.Type == clientlog.Counter && cmp.Or(read.Seen...) >= sum {
		return nil
	}
	return missed
}

// reflects reports whether a read shows the effect of a write, or of one that may have replaced it.
func (h objectHistory) reflects(read, write *clientlog.Op) bool {
	shown := slices.Contains(read.Seen, write.Value)
	switch write.Action {
	case clientlog.Increment:
		return false
	case clientlog.Remove:
		return !shown
	case clientlog.Write:
		return shown || len(read.Seen) > 0 && !h.replaced(h.source(read), write, read.Call)
	}
	removes := func(o *clientlog.Op) bool {
		return o.Action == clientlog.Remove && o.Value == write.Value && o.Call <= read.Return
	}
	return shown || slices.ContainsFunc(h, removes)
}

// replaced reports whether clients knew by some time that a write to a register comes after an older one: it began, or was
// read, when the older one had taken effect.
func (h objectHistory) replaced(older, write *clientlog.Op, by time.Duration) bool {
	if older == nil {
		return false
	}
	latest := write.Call
	for _, o := range h {
		if isResult(o) && o.Return <= by && slices.Contains(o.Seen, write.Value) {
			latest = max(latest, o.Call)
		}
	}
	return h.tookEffectBy(older, latest)
}

// addMissedWrite adds the write whose value a wrong read shows, and one that it misses.
func (w *storyBuilder) addMissedWrite() {
	read, history := w.wrongRead()
	if read == nil {
		return
	}
	if source := history.source(read); source != nil {
		w.addClientRequest(source.Host, source.Request)
		w.conclude("value", "the read shows %s", w.describeClientWrite(source))
	}
	missed := history.missedBy(read)
	if read.Object.Type == clientlog.Counter && len(missed) > 0 {
		w.conclude("value", "the read shows %d, but the increments that had taken effect add up to %d", cmp.Or(read.Seen...), sumOf(missed))
		missed = w.t.provenMissing(read, history, missed)
	}
	if len(missed) == 0 {
		return
	}
	write := missed[len(missed)-1]
	for _, h := range slices.Backward(w.s.hosts) { // prefer the reader's own write, then one that the checker points to
		for _, o := range missed {
			if o.Host == h {
				write = o
			}
		}
	}
	w.addClientRequest(write.Host, write.Request)
	witness := history.witness(write)
	proof := "acknowledges "
	if witness != write {
		proof = "answers a read with "
	}
	w.involve(witness.Host)
	w.addCause(Line{At: witness.Return, Host: witness.Host, Text: proof + w.describeClientWrite(write), step: -1, context: true})
	what := w.describeClientWrite(write)
	if write.Action == clientlog.Increment && len(missed) > 1 {
		what = fmt.Sprintf("at least %d increments, such as %s", len(missed), what)
	}
	w.conclude("value", "the read misses %s, which had taken effect %v before the read began%s",
		what, (read.Call - witness.Return).Round(time.Microsecond), w.describeContact(write, read))
}

func (w *storyBuilder) describeClientWrite(o *clientlog.Op) string {
	value := fmt.Sprint(o.Value)
	if o.Action == clientlog.Insert {
		value = fmt.Sprintf("%q", rune(o.Value))
	}
	return fmt.Sprintf("the %s of %s at %s", o.Action, value, w.x.hosts.name(o.Host))
}

// describeContact says whether the reader could have known of a write: whether a chain of packets leads from it to the reply.
func (w *storyBuilder) describeContact(write, read *clientlog.Op) string {
	request := w.t.request(write.Host, write.Request)
	if request == nil || write.Host == read.Host {
		return ""
	}
	follows := map[int32]bool{request.step: true}
	for i := request.step + 1; int(i) < len(w.t.steps) && w.t.timeOf(i) <= read.Return; i++ {
		p := &w.t.steps[i]
		follows[i] = follows[p.before] || follows[p.from]
		if follows[i] && sim.HostID(p.host) == read.Host {
			return fmt.Sprintf("; the first packet that causally follows it reached host %d at %s", read.Host, clock(w.t.timeOf(i)))
		}
	}
	return fmt.Sprintf("; host %d replied before any packet that causally follows it had arrived", read.Host)
}
