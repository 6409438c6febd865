package script

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An assertion is about a step if the step changes the assertion's value on the step's own host. Shrinking keeps such
// steps, and explain follows their operations. To find them, the value is read before the step and again as soon as it
// is answered.

// write is a step that is waiting for its answer.
type write struct {
	*client
	before map[*assertion]any
}

// A write is polled every writePoll, for at most maxWriteWait.
const (
	writePoll    = 2 * time.Millisecond
	maxWriteWait = 5 * time.Second
)

// watch reads the undecided assertions on the host of a step that is about to be made.
func (r *Run) watch(c *client, v sim.View) {
	w := &write{c, map[*assertion]any{}}
	for _, a := range r.assertions {
		if a.Metric == "" && a.Step == "" && !a.decided && a.space.Name == c.Space && v.Up(c.Host) {
			w.before[a] = r.relevantValue(a, c.Host, v)
		}
	}
	if len(w.before) > 0 {
		r.writing = append(r.writing, w)
	}
}

// settle reports whether a write needs no more polling. Once it is accepted, it becomes a cause of the assertions whose
// value it changed.
func (r *Run) settle(w *write, now time.Duration, v sim.View) bool {
	if len(w.replies) == 0 {
		return now > w.At+maxWriteWait
	}
	space, _ := r.env.space(w.Space)
	r.vocabulary.addGraph(v, w.Host, space) // the write may be invalidated later
	for _, a := range r.assertions {
		if before, ok := w.before[a]; ok && w.operation() != nil && !reflect.DeepEqual(before, r.relevantValue(a, w.Host, v)) {
			a.causes = append(a.causes, w.client)
		}
	}
	return true
}

// relevantValue returns the part of a host's value that matters to an assertion: for one that only looks for items,
// which of them are there.
func (r *Run) relevantValue(a *assertion, h sim.HostID, v sim.View) any {
	x := r.readFresh(a, h, v)
	var found []bool
	for _, c := range comparisonsOf(&a.Assertion) {
		if !c.isMembership() {
			return x.value
		}
		want, _ := normalize(c.want, 0)
		for _, item := range asList(want) {
			item, err := r.resolver().expected(item)
			found = append(found, err == nil && c.findsIn(x, item, a.mode))
		}
	}
	return found
}

// readFresh is read without subscriptions, which show a write only after its answer.
func (r *Run) readFresh(a *assertion, h sim.HostID, v sim.View) reading {
	if a.View == "" {
		return r.read(a, h, v)
	}
	var x reading
	x.value, x.err = r.readView(a, h, nil, v)
	return x
}

// addCauses adds to an assertion's violation the steps that it is about, and their operations: first those that the
// failing host lacks, then those that it has invalidated, then the others, each with the latest first.
func (r *Run) addCauses(a *assertion, failed *Host, v sim.View) {
	x := a.violation
	x.Space = hex.EncodeToString(a.space.ID[:])
	invalidated := slices.Collect(slices.Chunk(inspect(v, failed.ID, step.InspectVoid, a.space, nil), keyBytes))
	var missing, void, others []string
	var missingNote, voidNote string
	for _, c := range slices.Backward(a.causes) {
		op := c.operation()
		id := hex.EncodeToString(op)
		switch {
		case !hasOperation(v, failed.ID, id):
			if missing = append(missing, id); missingNote == "" {
				missingNote = fmt.Sprintf("; the host lacks the write of %v", &c.Planned)
			}
		case slices.ContainsFunc(invalidated, func(other []byte) bool { return bytes.Equal(other, op) }):
			if void = append(void, id); voidNote == "" {
				voidNote = fmt.Sprintf("; the host has invalidated the write of %v", &c.Planned)
			}
		default:
			others = append(others, id)
		}
	}
	// A change of rights may be what invalidated a write.
	mayInvalidate := func(c *client) bool {
		return len(void) > 0 && c.Space == a.space.Name && requestNamed(c.Do).App == "rights" && c.operation() != nil
	}
	var rights []string
	for _, c := range slices.Backward(r.clients) {
		if mayInvalidate(c) {
			rights = append(rights, hex.EncodeToString(c.operation()))
		}
	}
	x.Ops, x.What = slices.Concat(missing, void, rights, others), x.What+missingNote+voidNote
	if len(missing) > 0 {
		x.Symptom, x.Deadline = results.Missing, x.At
	}
	names := slices.Concat(namesInQuery(a.Query), namesIn(a.With), namesInPath(splitPath(a.Field)))
	if a.Step != "" {
		names = append(names, a.Step)
	}
	for _, c := range comparisonsOf(&a.Assertion) {
		names = append(names, namesIn(c.want)...)
	}
	r.addSteps(x, func(c *client) bool {
		if c.external && precedes(c, r.named(a.Step)) {
			return true
		}
		return slices.Contains(a.causes, c) || slices.Contains(names, c.As) || mayInvalidate(c)
	})
}

func hasOperation(v sim.View, h sim.HostID, id string) bool {
	return v.Inspect(h, step.InspectOp+" "+id) != nil
}

// addSteps adds to a violation the steps that match and those whose names they need, with their hosts.
func (r *Run) addSteps(x *results.Violation, match func(*client) bool) {
	needed := map[*client]bool{}
	var need func(c *client)
	need = func(c *client) {
		if c != nil && !needed[c] {
			needed[c] = true
			for _, name := range c.Uses() {
				need(r.named(name))
			}
		}
	}
	for _, c := range r.clients {
		if match(c) {
			need(c)
		}
	}
	for _, c := range r.clients {
		if !needed[c] {
			continue
		}
		if x.Steps = append(x.Steps, c.Label); !slices.Contains(x.Hosts, int(c.Host)) {
			x.Hosts = append(x.Hosts, int(c.Host))
		}
	}
}

// precedes reports whether a step may have decided the answer to a later one: it is a write that is about the same
// named element, or a change of rights. On external nodes, any earlier request may have.
func precedes(earlier, c *client) bool {
	if c.external {
		return earlier.At <= c.At
	}
	info := requestNamed(earlier.Do)
	if earlier.At > c.At || earlier.Space != c.Space || info.ReadOnly && info.App != "session" {
		return false
	}
	uses := c.Uses()
	return info.App == "rights" || info.App == "session" ||
		slices.ContainsFunc(earlier.Uses(), func(name string) bool { return slices.Contains(uses, name) })
}
