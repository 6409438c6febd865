package workload

import (
	"bytes"
	"compress/gzip"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Trace replays a recorded editing session. Each transaction is applied to exactly its recorded parents, as soon as its
// author's node shows them. The file format is that of the traces in josephg/editing-traces.
type Trace struct {
	Writers []string      `yaml:"writers"`         // groups with a host for each agent; those with a count grow to fit
	File    string        `yaml:"file"`            // the trace, gzipped or plain
	Gap     time.Duration `yaml:"gap,omitempty"`   // mean time between an author's transactions, not counting pauses; 0 means 1 ms
	Limit   int           `yaml:"limit,omitempty"` // maximum number of transactions to replay; 0 means all

	// Near and Far bound the one-way latency between any two writers, before jitter, directly or via a third host. The
	// network is generated again until it meets them. If writers are too near, one sees the other's edits before making
	// those that the recording has as concurrent; if they are too far apart, the replay is slow. 0 means no bound.
	Near time.Duration `yaml:"near,omitempty"` // least one-way latency between any two writers, so that concurrent edits stay concurrent; 0 means no bound
	Far  time.Duration `yaml:"far,omitempty"`  // greatest one-way latency between any two writers, so that the replay is not slow; 0 means no bound
	// Concurrent is the fraction of the recorded merges that must be truly concurrent in the run. Below
	// it the run is invalid, because it replayed sequentially what it claims to replay concurrently. 0 means 0.886, just
	// above 2,000 of the 2,258 merges of friendsforever.
	Concurrent float64 `yaml:"concurrent,omitempty"`

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// defaultConcurrent is the default of Trace.Concurrent.
const defaultConcurrent = 0.886

// Share returns the fraction of the recorded merges that must be truly concurrent.
func (t *Trace) Share() float64 {
	if t.Concurrent > 0 || explicit.Has(t.Zeros, "concurrent") {
		return t.Concurrent
	}
	return defaultConcurrent
}

func (*Trace) Kind() string { return "trace" }

func (*Trace) abilities(args) Abilities { return BasicRequests }

func (*Trace) options(all []Spec) (options []Option) {
	for i, s := range all {
		if _, ok := s.(*Trace); !ok {
			continue
		}
		options = append(options,
			fieldOption(all, i, "trace", "editing trace to replay: a file of transactions by one or more agents, plain or gzip",
				func(t *Trace) *string { return &t.File }, parseString),
			fieldOption(all, i, "limit", "maximum number of transactions to replay; 0 means all",
				func(t *Trace) *int { return &t.Limit }, parseCount),
			fieldOption(all, i, "near", "minimum one-way latency between two writers; 0s means no limit",
				func(t *Trace) *time.Duration { return &t.Near }, parseDuration),
			fieldOption(all, i, "far", "maximum one-way latency between two writers; 0s means no limit",
				func(t *Trace) *time.Duration { return &t.Far }, parseDuration))
	}
	return options
}

// Deeds returns 0: the limit on the file's size bounds the transactions.
func (t *Trace) Deeds() (int, error) { return 0, checkRange("limit", t.Limit, math.MaxInt32) }

// The element type and the property that the writers edit.
const (
	TextType = "text"
	TextProp = "body"
)

// Recording is a recorded text trace.
type Recording struct {
	EndContent string        `json:"endContent"`
	Agents     int           `json:"numAgents"`
	Txns       []Transaction `json:"txns"`
}

// Transaction is one atomic edit by an agent: a sequence of patches [position, deleted, inserted], in code points.
type Transaction struct {
	Parents []int             `json:"parents"`
	Agent   int               `json:"agent"`
	Patches []json.RawMessage `json:"patches"`
}

// maxTrace limits the uncompressed size of a trace file.
const maxTrace = 256 << 20

// ReadRecording reads and checks a trace. Errors name the transaction and the field.
func ReadRecording(file string, b []byte) (*Recording, error) {
	if bytes.HasPrefix(b, []byte{0x1f, 0x8b}) {
		z, err := gzip.NewReader(bytes.NewReader(b))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		if b, err = io.ReadAll(io.LimitReader(z, maxTrace+1)); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	if len(b) > maxTrace {
		return nil, fmt.Errorf("%s: over %d bytes", file, maxTrace)
	}
	var rec Recording
	if err := json.Unmarshal(bytes.TrimPrefix(b, []byte("\ufeff")), &rec); err != nil {
		return nil, fmt.Errorf("%s: not a trace: %w", file, err)
	}
	agents, alone := 0, rec.oneAuthor()
	for i, t := range rec.Txns {
		if t.Agent < 0 || t.Agent > 1000 {
			return nil, fmt.Errorf("%s: txns[%d].agent: %d is not in 0..1000", file, i, t.Agent)
		}
		agents = max(agents, t.Agent+1)
		if i > 0 && t.Parents == nil {
			if !alone {
				return nil, fmt.Errorf("%s: txns[%d].parents: missing: only a trace of one agent may leave them out", file, i)
			}
			rec.Txns[i].Parents = []int{i - 1}
		}
		for _, p := range t.Parents {
			if p < 0 || p >= i {
				return nil, fmt.Errorf("%s: txns[%d].parents: %d is not an earlier transaction", file, i, p)
			}
		}
		for k, raw := range t.Patches {
			if _, err := patch(raw); err != nil {
				return nil, fmt.Errorf("%s: txns[%d].patches[%d]: %w", file, i, k, err)
			}
		}
	}
	if len(rec.Txns) == 0 {
		return nil, fmt.Errorf("%s: txns: there are none", file)
	}
	rec.Agents = agents
	return &rec, nil
}

// patch reads [position, deleted, inserted].
func patch(raw json.RawMessage) ([]any, error) {
	var pos, del uint32 // large enough for any file within maxTrace
	var ins string
	fields := []any{&pos, &del, &ins}
	if err := json.Unmarshal(raw, &fields); err != nil {
		return nil, fmt.Errorf("not [position, deleted, inserted]: %w", err)
	}
	if len(fields) != 3 || slices.Contains(fields, nil) {
		return nil, fmt.Errorf("not [position, deleted, inserted]: %s", raw)
	}
	return []any{pos, del, ins}, nil
}

func (t *Trace) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	b, err := env.Open(t.File)
	if err != nil {
		return nil, fmt.Errorf("file: %w", err)
	}
	rec, err := ReadRecording(t.File, b)
	if err != nil {
		return nil, err
	}
	seats, err := env.group("writers", t.Writers...)
	if err != nil {
		return nil, err
	}
	if len(seats) < rec.Agents {
		return nil, fmt.Errorf("writers: the trace has %d agents and the groups have %d hosts", rec.Agents, len(seats))
	}
	switch {
	case t.Near < 0 || t.Far < 0 || t.Far > 0 && t.Far < t.Near:
		return nil, fmt.Errorf("near: %v to far: %v is not a valid range of latencies", t.Near, t.Far)
	case !(t.Concurrent >= 0 && t.Concurrent <= 1):
		return nil, fmt.Errorf("concurrent: %v is not a fraction in 0..1", t.Concurrent)
	case rec.upTo(t.Limit).merges() == 0 && !rec.oneAuthor():
		return nil, fmt.Errorf("file: %s: none of the transactions to replay merges what two agents wrote: nothing in them is concurrent", t.File)
	}
	gap := t.Gap
	if gap <= 0 {
		gap = time.Millisecond
	}
	var authors []string
	for _, s := range seats[:rec.Agents] {
		authors = append(authors, hex.EncodeToString(ed25519.NewKeyFromSeed(s.Seed[:]).Public().(ed25519.PublicKey)))
	}
	var scripts []sim.Script
	for agent := range rec.Agents {
		scripts = append(scripts, script(seats[agent], "trace", seats[agent].Spaces[0],
			sim.Arg{Name: "agent", Value: fmt.Sprint(agent)},
			sim.Arg{Name: "authors", Value: strings.Join(authors, " ")},
			sim.Arg{Name: "file", Value: t.File},
			sim.Arg{Name: "limit", Value: fmt.Sprint(t.Limit)},
			sim.Arg{Name: "gap", Value: gap.String()}))
	}
	return scripts, nil
}

// Writer is the client of one agent. A script is only text, so the caller must supply the recording with Give.
type Writer struct {
	user
	agent   int
	authors []string // by agent, the identity key in hexadecimal
	File    string
	limit   int
	gap     time.Duration
	rec     *Recording
	place   []int           // by transaction: its index among its agent's
	pause   []time.Duration // by transaction, see pace
	next    int             // its next transaction
	from    time.Duration   // when the pause before next ends; 0 while next's parents are missing
	ids     [][][32]byte    // by agent: the operation ids of the transactions seen so far
	known   map[[32]byte]bool
	shownAt [][]int // by own transaction: how many of each agent's it had seen when it made that one
	element []byte  // the text
	busy    bool    // a request is not yet accepted
	due     bool    // the random gap has passed
	watched bool
}

func newWriter(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	w := &Writer{user: u, File: a.text("file"), authors: strings.Fields(a.text("authors")), due: true}
	if w.agent, err = a.number("agent"); err != nil {
		return nil, err
	}
	if w.limit, err = a.number("limit"); err != nil {
		return nil, err
	}
	if w.gap, err = time.ParseDuration(a.text("gap")); err != nil || w.gap <= 0 {
		return nil, fmt.Errorf("gap: %q is not a positive time", a.text("gap"))
	}
	return w, nil
}

// Give supplies the recording. It must be called before the run.
func (w *Writer) Give(rec *Recording) {
	w.rec = rec.upTo(w.limit)
	w.ids, w.known = make([][][32]byte, rec.Agents), map[[32]byte]bool{}
	count := make([]int, rec.Agents)
	for _, t := range w.rec.Txns {
		w.place = append(w.place, count[t.Agent])
		count[t.Agent]++
	}
	w.pause = w.rec.pace()
	w.next = w.following(-1)
}

// following returns the index of this agent's first transaction after i, or the number of transactions if there is none.
func (w *Writer) following(i int) int {
	for i++; i < len(w.rec.Txns) && w.rec.Txns[i].Agent != w.agent; i++ {
	}
	return i
}

func (w *Writer) Wake(_ step.Now, h *sim.Hands) {
	if h.Life() != w.life {
		w.wake(h)
		w.watched, w.busy = false, false
		return
	}
	switch {
	case w.element == nil && w.agent == 0 && !w.busy:
		w.busy = true
		w.ask(h, "graph_create", map[string]any{"type": TextType})
	case w.element == nil:
		w.ask(h, "find", map[string]any{"type": TextType})
		h.Wake(4 * signInDelay)
	case !w.watched:
		w.watched = true
		w.ask(h, "watch_text", map[string]any{"element": w.element, "prop": TextProp})
		h.Wake(signInDelay)
	default:
		w.due = true
		w.edit(h)
	}
}

func (w *Writer) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := w.answered(r)
	switch {
	case do == "graph_create" && r.Status == step.Accepted:
		id, _ := operationID(r)
		w.element, w.busy = append(id[:], 0), false
		h.Wake(signInDelay)
	case do == "find" && r.Status == step.Shown:
		var v struct {
			Elements [][]byte `cbor:"elements"`
		}
		if cbor.Unmarshal(r.Body, &v) == nil && len(v.Elements) > 0 && w.element == nil {
			w.element = v.Elements[0]
		}
	case do == "watch_text" && r.Status == step.Shown:
		w.onTextOps(r.Body)
		w.edit(h)
	case do == "edit_text" && r.Status == step.Accepted:
		id, _ := operationID(r)
		w.learn(w.agent, id)
		w.busy = false
		h.Wake(time.Duration(1 + h.Rand().Int64N(int64(2*w.gap))))
	case do == "edit_text" && r.Status == step.Denied:
		h.Count("transactions denied", 1)
	}
}

// onTextOps handles the new operations that the subscription reports. Each author's operations arrive in the order in
// which they were made, so the k-th is that author's k-th transaction.
func (w *Writer) onTextOps(body []byte) {
	var v struct {
		Ops []struct {
			ID     []byte `cbor:"id"`
			Author []byte `cbor:"author"`
		} `cbor:"ops"`
	}
	if cbor.Unmarshal(body, &v) != nil {
		return
	}
	for _, o := range v.Ops {
		if agent := slices.Index(w.authors, hex.EncodeToString(o.Author)); agent >= 0 && len(o.ID) == 32 {
			w.learn(agent, [32]byte(o.ID))
		}
	}
}

// learn records an operation once, however often it is reported: its own operations are also reported on acceptance, and
// all are reported again after a restart.
func (w *Writer) learn(agent int, id [32]byte) {
	if !w.known[id] {
		w.known[id] = true
		w.ids[agent] = append(w.ids[agent], id)
	}
}

// edit makes the next transaction once its parents are visible and both the gap and its pause have passed.
func (w *Writer) edit(h *sim.Hands) {
	if w.busy || !w.due || w.element == nil || w.next >= len(w.rec.Txns) {
		return
	}
	t := w.rec.Txns[w.next]
	version := make([][]byte, 0, len(t.Parents))
	for _, p := range t.Parents {
		a := w.rec.Txns[p].Agent
		if w.place[p] >= len(w.ids[a]) {
			return // not shown yet: See tries again
		}
		version = append(version, w.ids[a][w.place[p]][:])
	}
	if w.from == 0 {
		if w.from = h.Time() + w.pause[w.next]; w.pause[w.next] > 0 {
			h.Wake(w.pause[w.next])
		}
	}
	if h.Time() < w.from {
		return
	}
	patches := make([]any, len(t.Patches))
	for i, raw := range t.Patches {
		patches[i], _ = patch(raw)
	}
	w.busy, w.due, w.from = true, false, 0
	w.shownAt = append(w.shownAt, w.seenCounts())
	w.next = w.following(w.next)
	w.ask(h, "edit_text", map[string]any{"element": w.element, "prop": TextProp, "version": version, "patches": patches})
	h.Count("transactions", 1)
	if w.next >= len(w.rec.Txns) {
		h.Count("writers done", 1)
	}
}

// seenCounts returns the number of transactions seen from each agent.
func (w *Writer) seenCounts() []int {
	n := make([]int, len(w.ids))
	for a, ids := range w.ids {
		n[a] = len(ids)
	}
	return n
}
