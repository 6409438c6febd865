package workload

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Graph has clients edit a few shared elements with all value types: registers, sets, counters, texts, metadata and
// relations (VM-3). Concurrent edits of one property are common.
type Graph struct {
	Groups     []string      `yaml:"groups"`             // groups whose hosts have a client
	Authors    int           `yaml:"authors,omitempty"`  // maximum number of clients; 0 means all
	Operations int           `yaml:"operations"`         // total number of operations
	From       time.Duration `yaml:"from,omitempty"`     // earliest time of an operation
	Until      time.Duration `yaml:"until,omitempty"`    // latest time of an operation; 0 means the scenario's duration
	Drafts     float64       `yaml:"drafts,omitempty"`   // fraction of operations that edit an old version of a text
	Canaries   bool          `yaml:"canaries,omitempty"` // titles, tags, metadata and texts get random letters, which the confidentiality checker searches for

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Graph) Kind() string { return "graph" }

func (*Graph) abilities(args) Abilities { return BasicRequests }

func (g *Graph) size() *int { return &g.Operations }

func (g *Graph) Deeds() (int, error) {
	return g.Operations, cmp.Or(checkRange("authors", g.Authors, maxClients), checkRange("operations", g.Operations, MaxDeeds))
}

// Claims implements Claimer. A short workload may find no tag to remove by chance, so it claims nothing.
func (g *Graph) Claims() []string {
	var claims []string
	if g.Operations >= 180 && g.Drafts < 0.5 {
		claims = append(claims, TagsRemoved)
	}
	if g.Operations >= 100 && g.Drafts >= 0.5 {
		claims = append(claims, DraftsEdited)
	}
	return claims
}

func (g *Graph) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", g.Groups...)
	if err != nil {
		return nil, err
	}
	if g.Operations <= 0 {
		return nil, fmt.Errorf("operations: %d is not a positive count", g.Operations)
	}
	end := env.Duration
	if g.Until != 0 {
		if g.Until < firstOpTime || g.Until > env.Duration {
			return nil, fmt.Errorf("until: %v is not in %v..%v, from the first operation to the end of the run", g.Until, firstOpTime, env.Duration)
		}
		end = g.Until
	}
	if g.From < 0 || g.From > end {
		return nil, fmt.Errorf("from: %v is not in 0s..%v, up to the last operation", g.From, end)
	}
	begin := max(firstOpTime, g.From)
	if g.Drafts < 0 || g.Drafts > 1 {
		return nil, fmt.Errorf("drafts: %v is not a fraction in 0..1", g.Drafts)
	}
	seats = sampleHosts(seats, g.Authors, r)
	times := make([][]time.Duration, len(seats))
	for n := range g.Operations {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		i := r.IntN(len(seats))
		times[i] = append(times[i], begin+time.Duration(r.Int64N(int64(max(end-begin, 1)))))
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) > 0 {
			slices.Sort(times[i])
			more := []sim.Arg{{Name: "times", Value: writeTimes(times[i])}}
			if g.Drafts > 0 {
				more = append(more, sim.Arg{Name: "drafts", Value: strconv.FormatFloat(g.Drafts, 'g', -1, 64)})
			}
			if g.Canaries {
				more = append(more, sim.Arg{Name: "canaries", Value: "yes"})
			}
			scripts = append(scripts, script(s, "graph", s.Spaces[r.IntN(len(s.Spaces))], more...))
		}
	}
	return scripts, nil
}

// graphClient edits the few elements that all clients share.
type graphClient struct {
	user
	waiting int
	untag   map[uint64][]byte // pending views of an element's tags, one of which is then removed
	drafts  float64
	related [][]byte                // relations that it created and has not asked to delete
	texts   map[string]*watchedText // by element
	watches map[uint64]*watchedText // by subscription request
}

// watchedText is what a client knows of a text to which it subscribes.
type watchedText struct {
	element []byte
	life    uint32   // the boot in which it last subscribed
	edits   [][]byte // operations that edited it
	words   []string // to insert once the subscription has shown an edit
	merged  [][]byte // the last version that it merged from several edits
}

// sharedElements is the number of elements that clients aim to share. Fewer cause more conflicts.
const sharedElements = 6

// relations returns the types of the relations that clients create.
func relations() []string { return []string{"refers_to", "follows", "is_in"} }

func newGraphClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	g := &graphClient{user: u, untag: map[uint64][]byte{}, texts: map[string]*watchedText{}, watches: map[uint64]*watchedText{}}
	g.drafts, err = a.share("drafts")
	return g, err
}

func (g *graphClient) Wake(_ step.Now, h *sim.Hands) {
	if due := g.wake(h); due > 0 {
		g.waiting += due
		g.ask(h, "find", map[string]any{"type": "note"})
	}
}

func (g *graphClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := g.answered(r)
	var v struct {
		Elements [][]byte          `cbor:"elements"`
		Values   []cbor.RawMessage `cbor:"values"`
		Ops      []struct {
			ID []byte `cbor:"id"`
		} `cbor:"ops"`
		Reset bool `cbor:"reset"`
	}
	if do == "graph_relate" && r.Status == step.Accepted {
		if id, ok := operationID(r); ok {
			g.related = append(g.related, append(id[:], 0))
		}
	}
	if r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil {
		return
	}
	switch do {
	case "find":
		for ; g.waiting > 0; g.waiting-- {
			g.act(h, v.Elements)
		}
	case "watch_text":
		if t := g.watches[r.Request]; t != nil {
			if v.Reset {
				t.edits = nil
			}
			for i := range v.Ops {
				t.edits = append(t.edits, v.Ops[i].ID)
			}
			for _, word := range t.words {
				g.editVersion(h, t, word)
			}
			t.words = nil
		}
	case "view_set":
		e := g.untag[r.Request]
		delete(g.untag, r.Request)
		if len(v.Values) == 0 { // no tag yet: add one for a later removal
			g.ask(h, "graph_add", map[string]any{"element": e, "prop": "tags", "value": vocabulary()[h.Rand().IntN(len(vocabulary()))]})
			return
		}
		tag := v.Values[h.Rand().IntN(len(v.Values))]
		if _, issued := g.ask(h, "graph_remove", map[string]any{"element": e, "prop": "tags", "value": tag}); issued {
			h.Count(TagsRemoved, 1)
		}
	}
}

func (g *graphClient) act(h *sim.Hands, known [][]byte) {
	r := h.Rand()
	if len(known) < sharedElements && r.IntN(3) == 0 || len(known) == 0 {
		g.ask(h, "graph_create", map[string]any{"type": "note"})
		return
	}
	e := known[r.IntN(len(known))]
	value := vocabulary()[r.IntN(len(vocabulary()))] + g.canary(h)
	if g.drafts > 0 && r.Float64() < g.drafts {
		g.draft(h, e, value)
		return
	}
	switch r.IntN(16) {
	case 0, 1, 2:
		g.ask(h, "graph_set", map[string]any{"element": e, "prop": "title", "value": fmt.Sprintf("%s by host %d at %v", value, h.Host(), h.Time())})
	case 3, 4:
		g.ask(h, "graph_add", map[string]any{"element": e, "prop": "tags", "value": value})
	case 5, 6:
		if id, issued := g.ask(h, "view_set", map[string]any{"element": e, "prop": "tags"}); issued {
			g.untag[id] = e
		}
	case 7, 8:
		g.ask(h, "graph_count", map[string]any{"element": e, "prop": "votes", "delta": int64(r.IntN(21) - 10)})
	case 9, 10, 11:
		g.write(h, e, value, nil)
	case 12:
		g.ask(h, "graph_meta", map[string]any{"element": e, "key": "colour", "value": value})
	case 13:
		if i := r.IntN(4); i < len(g.related) { // the more it has created, the likelier it deletes one
			g.ask(h, "graph_delete", map[string]any{"element": g.related[i]})
			g.related = slices.Delete(g.related, i, i+1)
			return
		}
		g.ask(h, "graph_relate", map[string]any{"type": relations()[r.IntN(len(relations()))], "from": e, "to": known[r.IntN(len(known))]})
	case 14:
		g.ask(h, "graph_move", map[string]any{"type": relations()[r.IntN(len(relations()))], "from": e, "to": known[r.IntN(len(known))]})
	default:
		if len(known) > sharedElements/2 {
			g.ask(h, "graph_delete", map[string]any{"element": e})
			return
		}
		g.ask(h, "graph_set", map[string]any{"element": e, "prop": "state", "value": value})
	}
}

// write inserts a word at the front of a text. Given a version, it inserts near the front of that version, which begins
// with the word of the edit that made it, and half of the time also deletes a character.
func (g *graphClient) write(h *sim.Hands, e []byte, word string, version [][]byte) (issued bool) {
	m := map[string]any{"element": e, "prop": "body", "patches": []any{[]any{0, 0, word + " "}}}
	if version != nil {
		m["version"], m["patches"] = version, []any{[]any{h.Rand().IntN(2), h.Rand().IntN(2), word + " "}}
	}
	_, issued = g.ask(h, "edit_text", m)
	return issued
}

// draft edits a text as some earlier edit left it, ignoring what others have written since. To learn the edits, the client
// subscribes to the text. If it knows none yet, it makes the first edit one time in four, and otherwise waits.
func (g *graphClient) draft(h *sim.Hands, e []byte, word string) {
	t := g.texts[string(e)]
	if t == nil {
		t = &watchedText{element: e}
		g.texts[string(e)] = t
	}
	if t.life != h.Life() {
		t.edits, t.merged = nil, nil
		if id, issued := g.ask(h, "watch_text", map[string]any{"element": e, "prop": "body"}); issued {
			t.life = h.Life()
			g.watches[id] = t
		}
	}
	switch {
	case len(t.edits) > 0:
		g.editVersion(h, t, word)
	case h.Rand().IntN(4) == 0:
		g.write(h, e, word, nil)
	default:
		t.words = append(t.words, word)
	}
}

// editVersion edits the version made by one known edit or, one time in three, the merge of a few. After a merge, its next
// edit goes back to one of those edits alone.
func (g *graphClient) editVersion(h *sim.Hands, t *watchedText, word string) {
	version := [][]byte{t.edits[h.Rand().IntN(len(t.edits))]}
	if len(t.merged) > 0 {
		version, t.merged = t.merged[:1], nil
	} else if h.Rand().IntN(3) == 0 {
		for range 2 {
			if e := t.edits[h.Rand().IntN(len(t.edits))]; !slices.ContainsFunc(version, func(v []byte) bool { return bytes.Equal(v, e) }) {
				version = append(version, e)
			}
		}
		t.merged = version
	}
	if g.write(h, t.element, word, version) {
		h.Count(DraftsEdited, 1)
	}
}
