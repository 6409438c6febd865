package explain

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Differ is the first time at which two honest hosts with the same operations showed different states, or at which a
// host's state did not match its operations.
type Differ struct {
	At     time.Duration
	A, B   sim.HostID // B is 0 if no host with the same operations showed another state
	How    string     // the difference between the states
	Orders []string   // the order in which each host applied the operations on the differing element
	about  stateLocation
}

// stateComparer samples hosts right after the steps that changed them. It looks for two that had the same operations,
// at any time each, and different states.
type stateComparer struct {
	who   map[time.Duration][]sim.HostID // the hosts that changed, by the time of the following sample
	space string
	seen  map[[32]byte]firstState
	found *Differ
}

// stateLocation is the element in which two states differ, and its property if the difference is in one.
type stateLocation struct {
	element []byte
	prop    string
}

// firstState is the state of the first host that had a given set of operations.
type firstState struct {
	host  sim.HostID
	state []byte
}

func (l *stateComparer) Name() string                { return "pairs" }
func (l *stateComparer) Wants() sim.Kinds            { return 0 }
func (l *stateComparer) Observe(*sim.Event)          {}
func (l *stateComparer) Verdict(sim.End) sim.Verdict { return sim.Verdict{} }
func (l *stateComparer) Sample(at time.Duration, v sim.View) {
	for _, h := range l.who[at] {
		if l.found != nil || v.Liar(h) || !v.Up(h) {
			continue
		}
		for spaces := v.Inspect(h, step.InspectSpaces); len(spaces) >= 33; spaces = append(spaces[:1:1], spaces[33:]...) {
			if id := hex.EncodeToString(spaces[1:33]); strings.HasPrefix(id, l.space) {
				l.compare(at, h, v, id)
			}
		}
	}
}

func (l *stateComparer) compare(at time.Duration, h sim.HostID, v sim.View, space string) {
	state := bytes.Clone(v.Inspect(h, step.InspectState+" "+space))
	hash := sha256.New()
	hash.Write(v.Inspect(h, step.InspectVersion)) // releases with another schema have another state
	hash.Write(v.Inspect(h, step.InspectOps+" "+space))
	set := [32]byte(hash.Sum(nil))
	was, known := l.seen[set]
	if !known {
		l.seen[set] = firstState{h, state}
		return
	}
	if how, about := stateDiffers(was.state, state); how != "" {
		l.found = &Differ{At: at - 1, A: was.host, B: h, How: fmt.Sprintf("hosts %d and %d have the same operations, but %s", was.host, h, how)}
		l.found.about = about
	}
}

// The number of state-changing steps that are compared before and after the first wrong one.
const compareBefore, compareAfter = 300, 1500

// findDivergence looks for the first two honest states that should have been equal, and for the operations that affect
// the difference.
func (x *explainer) findDivergence(r *Report, s *subject, t *trace, wrong int32) error {
	if s.symptom != results.Diverged {
		x.followStep(s, t, wrong)
		return nil
	}
	l := &stateComparer{who: map[time.Duration][]sim.HostID{}, space: s.space, seen: map[[32]byte]firstState{}}
	var changed []int32
	middle := 0
	for i := range t.steps {
		if t.steps[i].changed {
			changed = append(changed, int32(i))
			if int32(i) <= wrong {
				middle = len(changed)
			}
		}
	}
	samples := slices.Clone(x.plan.Plan.Samples)
	for _, i := range changed[max(0, middle-compareBefore):min(len(changed), middle+compareAfter)] {
		at := time.Duration(t.steps[i].at) + 1
		samples = append(samples, at)
		l.who[at] = append(l.who[at], sim.HostID(t.steps[i].host))
	}
	slices.Sort(samples)
	x.opts.Say("comparing states after each step")
	if _, err := x.rerun(l, slices.Compact(samples), nil); err != nil {
		return err
	}
	if r.Differ = l.found; l.found == nil {
		r.Differ = &Differ{At: time.Duration(t.steps[wrong].at), A: sim.HostID(t.steps[wrong].host), How: "the state differs from the specification; around this step, honest hosts with the same operations agree with each other"}
	}
	x.followStep(s, t, wrong)
	if l.found != nil {
		x.addApplyOrders(r, t, l.found.about)
	}
	return nil
}

// followStep follows the operations that were applied in the first wrong step, if the violation names none.
func (x *explainer) followStep(s *subject, t *trace, wrong int32) {
	if len(s.ops) > 0 {
		return
	}
	for _, a := range t.applied {
		if a.step == wrong && len(s.ops) < 2 {
			s.follow(a.id, "", t, x.view)
		}
	}
}

// addApplyOrders reports the order in which the two hosts applied the operations on the differing element.
func (x *explainer) addApplyOrders(r *Report, t *trace, p stateLocation) {
	store := op.NewStore(16 << 20)
	touches := func(id op.ID) bool {
		o, err := store.Open(t.authored[id].bytes)
		return err == nil && slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool {
			return bytes.Equal(m.Element[:], p.element) && (p.prop == "" || m.Prop == p.prop)
		})
	}
	order := func(h sim.HostID) (ids []op.ID) {
		for _, a := range t.applied {
			if s := &t.steps[a.step]; s.at <= int64(r.Differ.At) && sim.HostID(s.host) == h && !slices.Contains(ids, a.id) && touches(a.id) {
				ids = append(ids, a.id)
			}
		}
		return ids
	}
	a, b := order(r.Differ.A), order(r.Differ.B)
	i := 0
	for i < len(a) && i < len(b) && a[i] == b[i] {
		i++
	}
	if i == len(a) || i == len(b) {
		return
	}
	for _, o := range []struct {
		host        sim.HostID
		first, then op.ID
	}{{r.Differ.A, a[i], b[i]}, {r.Differ.B, b[i], a[i]}} {
		r.Differ.Orders = append(r.Differ.Orders, fmt.Sprintf("host %d applied %s before %s", o.host, shortID(o.first), shortID(o.then)))
	}
}

// stateDiffers describes and locates the first difference between two states. It returns "" if they are equal.
func stateDiffers(a, b []byte) (how string, p stateLocation) {
	var x, y [][]cbor.RawMessage
	if len(a) < 2 || len(b) < 2 || cbor.Unmarshal(a[1:], &x) != nil || cbor.Unmarshal(b[1:], &y) != nil {
		return "", p
	}
	fields := [...]string{"id", "type", "from", "to", "deleted", "props", "meta"}
	for i := range max(len(x), len(y)) {
		if i >= len(x) || i >= len(y) || !bytes.Equal(x[i][0], y[i][0]) {
			longer := x
			if len(x) <= i || i < len(y) && bytes.Compare(y[i][0], x[i][0]) < 0 {
				longer = y
			}
			_ = cbor.Unmarshal(longer[i][0], &p.element)
			return fmt.Sprintf("only one has element %s (%d and %d elements)", shortBytes(p.element), len(x), len(y)), p
		}
		for f := 1; f < min(len(x[i]), len(y[i]), len(fields)); f++ {
			if bytes.Equal(x[i][f], y[i][f]) {
				continue
			}
			_ = cbor.Unmarshal(x[i][0], &p.element)
			prop, u, v := differingProperty(x[i][f], y[i][f])
			p.prop = prop
			return fmt.Sprintf("element %s differs in %s: %s and %s", shortBytes(p.element), strings.TrimSpace(fields[f]+" "+prop), brief(u), brief(v)), p
		}
	}
	return "", p
}

// differingProperty returns the first key in which two CBOR maps differ, with both values.
func differingProperty(a, b []byte) (string, []byte, []byte) {
	var x, y map[string]cbor.RawMessage
	if cbor.Unmarshal(a, &x) != nil || cbor.Unmarshal(b, &y) != nil {
		return "", a, b
	}
	for _, k := range slices.Sorted(maps.Keys(x)) {
		if !bytes.Equal(x[k], y[k]) {
			return k, x[k], y[k]
		}
	}
	for _, k := range slices.Sorted(maps.Keys(y)) {
		if _, both := x[k]; !both {
			return k, nil, y[k]
		}
	}
	return "", a, b
}

func shortBytes(b []byte) string { return hex.EncodeToString(b[:min(6, len(b))]) }

// brief formats a CBOR value in at most 60 characters.
func brief(b []byte) string {
	if len(b) == 0 {
		return "nothing"
	}
	text, err := cbortext.Diagnose(b)
	if err != nil {
		text = hex.EncodeToString(b)
	}
	if r := []rune(text); len(r) > 60 {
		text = string(r[:57]) + "…"
	}
	return text
}
