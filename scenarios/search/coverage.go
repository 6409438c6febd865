package search

import (
	"fmt"
	"hash/fnv"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// behaviour is an observer that turns a run into coverage features, each with a coarse count: which moments (named
// events, such as notes and crashes) occurred, which followed which on one host, and which occurred during a fault.
type behaviour struct {
	names   []string       // of moments
	indexes map[string]int // into names
	kinds   [step.NoteKinds]int
	hosts   []hostState
	pairs   [maxMoments][maxMoments]uint32
	during  [maxFaultKinds][maxMoments]uint32
	open    [maxFaultKinds]int
	mask    uint32
	faults  []string

	requests servedRequests
	activity activity
}

// hostState is the observer's state for one host.
type hostState struct {
	last                uint8 // the previous moment; initially 0, a boot
	unsaved, notDurable int32 // own operations not yet strictly committed; not yet durable
	catchingUp          bool  // crashed, and has not synced since
}

const (
	maxMoments    = 96 // distinct moments; any further ones share the last index
	maxFaultKinds = 32 // further kinds are not tracked
)

func newBehaviour(faults []string) *behaviour {
	b := &behaviour{names: []string{"boot"}, indexes: map[string]int{}, faults: faults}
	for k := 1; k < step.NoteKinds; k++ {
		b.kinds[k] = len(b.names)
		b.names = append(b.names, step.NoteKind(k).String())
	}
	return b
}

// moment returns the index of a named moment, adding the name if it is new.
func (b *behaviour) moment(name string) int {
	i, ok := b.indexes[name]
	if !ok {
		if i = len(b.names); i == maxMoments {
			return i - 1
		}
		b.indexes[name] = i
		b.names = append(b.names, name)
	}
	return i
}

func (b *behaviour) Name() string { return "behaviour" }
func (b *behaviour) Wants() sim.Kinds {
	return sim.OnNote | sim.OnBoot | sim.OnCrash | sim.OnFault | sim.OnUnissued | sim.OnRequest | sim.OnReply |
		sim.OnConnUp | sim.OnConnDown | sim.OnClose
}
func (b *behaviour) Sample(time.Duration, sim.View)  {}
func (b *behaviour) Verdict(sim.End) (v sim.Verdict) { return sim.Verdict{Checker: b.Name()} }

// Observe counts one moment.
func (b *behaviour) Observe(e *sim.Event) {
	if e.Kind == sim.OnFault {
		b.fault(e.What)
		return
	}
	for int(e.Host) >= len(b.hosts) {
		b.hosts = append(b.hosts, hostState{})
	}
	b.activity.observe(e)
	h := &b.hosts[e.Host]
	switch e.Kind {
	case sim.OnRequest, sim.OnReply:
		b.requests.observe(e)
	case sim.OnNote:
		b.count(h, b.note(h, e.Effect.(*step.Note)))
	case sim.OnBoot:
		b.count(h, 0)
		if h.catchingUp && len(e.Input.(*step.Boot).Disk) == 0 {
			b.count(h, b.moment("boot with an empty disk"))
		}
	case sim.OnCrash:
		b.count(h, b.moment("crash: "+e.What))
		if h.unsaved > 0 {
			b.count(h, b.moment("crash between signing and saving"))
		}
		if h.notDurable > 0 {
			b.count(h, b.moment("crash before what is saved is durable"))
		}
		h.unsaved, h.notDurable, h.catchingUp = 0, 0, true
	case sim.OnUnissued:
		b.count(h, b.moment("request to a host that is down"))
	}
}

// note updates the host's state and returns the note's moment.
func (b *behaviour) note(h *hostState, n *step.Note) int {
	switch n.Kind {
	case step.NoteRefused, step.NoteLie, step.NoteLimit:
		return b.moment(n.Kind.String() + ": " + n.Text)
	case step.NoteDropped:
		why, _, _ := strings.Cut(n.Text, ":")
		return b.moment("dropped: " + why)
	case step.NoteAuthored:
		h.unsaved++
	case step.NoteSaved:
		h.unsaved--
		h.notDurable++
	case step.NoteDurable:
		h.notDurable--
	case step.NoteRecovered:
		if n.Text != "" {
			return b.moment("recovered, damaged")
		}
	case step.NoteSynced:
		if h.catchingUp && n.N > 0 {
			h.catchingUp = false
			return b.moment("synced after a boot")
		}
	}
	return b.kinds[n.Kind]
}

// count records a host's next moment.
func (b *behaviour) count(h *hostState, at int) {
	b.pairs[h.last][at]++
	h.last = uint8(at)
	for m := b.mask; m != 0; m &= m - 1 {
		b.during[bits.TrailingZeros32(m)][at]++
	}
}

func (b *behaviour) fault(what string) {
	kind, edge, _ := strings.Cut(what, " ")
	i := slices.Index(b.faults, kind)
	if i < 0 || i >= maxFaultKinds {
		return
	}
	if edge == "begins" {
		b.open[i]++
	} else {
		b.open[i]--
	}
	b.mask &^= 1 << i
	if b.open[i] > 0 {
		b.mask |= 1 << i
	}
}

// features returns the run's features, sorted. Counts are rounded down to powers of 4.
func (b *behaviour) features(o *scenarios.Outcome) []string {
	var out []string
	add := func(what string, n uint64) {
		if n > 0 {
			out = append(out, fmt.Sprintf("%s ×%d", what, uint64(1)<<((bits.Len64(n)-1)&^1)))
		}
	}
	for i, from := range b.names {
		for j, to := range b.names {
			if i != j {
				add(from+" > "+to, uint64(b.pairs[i][j]))
			}
		}
		all := uint64(0)
		for j := range b.names {
			all += uint64(b.pairs[j][i])
		}
		add(from, all)
	}
	for f, kind := range b.faults {
		for i, name := range b.names {
			if f < maxFaultKinds {
				add(name+" in "+kind, uint64(b.during[f][i]))
			}
		}
	}
	for _, m := range allGoals() {
		if m.seen(b, o) {
			out = append(out, momentPrefix+m.name)
		}
	}
	for _, v := range o.Record.Verdicts {
		out = append(out, v.Checker+" says "+string(v.Outcome))
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// occurrences counts a moment. A name that ends in a colon matches as a prefix.
func (b *behaviour) occurrences(name string) (n int) {
	for i, x := range b.names {
		for j := range b.names {
			if match(x, name) {
				n += int(b.pairs[j][i])
			}
		}
	}
	return n
}

// occurrencesDuring counts a moment while a fault of the given kind was active.
func (b *behaviour) occurrencesDuring(name, kind string) (n int) {
	if f := slices.Index(b.faults, kind); f >= 0 && f < maxFaultKinds {
		for i, x := range b.names {
			if match(x, name) {
				n += int(b.during[f][i])
			}
		}
	}
	return n
}

func match(x, name string) bool {
	return x == name || strings.HasSuffix(name, ":") && strings.HasPrefix(x, name)
}

// corpus keeps the recipes that produced new features. Runs are added in number order, so it does not depend on
// parallelism.
type corpus struct {
	known   map[uint32]int // number of runs with each feature
	entries []*corpusEntry
	pairs   map[uint32]bool // the features that are pairs of settings and kinds. Most runs have a new one, which makes none novel

	attempts map[string]int // by coverage goal: the runs that were aimed at it
}

// corpusEntry is a recipe worth mutating.
type corpusEntry struct {
	recipe      Recipe
	newFeatures []uint32 // features that it produced first
	chosen      int
}

func newCorpus() *corpus {
	c := &corpus{known: map[uint32]int{}, pairs: map[uint32]bool{}, attempts: map[string]int{}}
	for _, name := range possiblePairs() {
		c.pairs[sign(pairPrefix+name)] = true
	}
	return c
}

// feed adds a run and returns how many of its features were new.
func (c *corpus) feed(r Recipe, features []uint32) int {
	var newFeatures []uint32
	for _, f := range features {
		if c.known[f] == 0 && !c.pairs[f] {
			newFeatures = append(newFeatures, f)
		}
		c.known[f]++
	}
	if len(newFeatures) > 0 && len(r) <= maxRecipe {
		c.entries = append(c.entries, &corpusEntry{recipe: r, newFeatures: newFeatures})
	}
	return len(newFeatures)
}

// drop keeps a recipe from being mutated.
func (c *corpus) drop(r Recipe) {
	c.entries = slices.DeleteFunc(c.entries, func(e *corpusEntry) bool { return slices.Equal(e.recipe, r) })
}

// pick chooses a recipe to mutate. An entry's energy is the rarity of its new features, following Entropic (Böhme et
// al. 2020), discounted by how often it was chosen. Each feature belongs to one entry, so the cost does not grow with
// the number of runs.
func (c *corpus) pick(r *rand.Rand) Recipe {
	total := 0.0
	energy := make([]float64, len(c.entries))
	for i, e := range c.entries {
		for _, f := range e.newFeatures {
			energy[i] += 1 / float64(c.known[f])
		}
		energy[i] /= float64(1 + e.chosen)
		total += energy[i]
	}
	at := r.Float64() * total
	for i, e := range c.entries {
		if at -= energy[i]; at < 0 || i == len(c.entries)-1 {
			e.chosen++
			return e.recipe
		}
	}
	return nil
}

// signs hashes features to the form that is counted and stored.
func signs(features []string) []uint32 {
	out := make([]uint32, len(features))
	for i, f := range features {
		out[i] = sign(f)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func sign(feature string) uint32 {
	h := fnv.New32a()
	h.Write([]byte(feature))
	return h.Sum32()
}
