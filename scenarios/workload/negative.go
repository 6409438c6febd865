package workload

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Clumsy is a negative workload. Its clients send valid requests that are exactly at a limit, each followed by a few
// invalid ones. Most requests refer to elements that the client created itself, so that it is certain what its node knows.
type Clumsy struct {
	Groups     []string `yaml:"groups"`     // groups whose hosts have a client
	Operations int      `yaml:"operations"` // number of valid requests

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Clumsy) Kind() string { return "clumsy" }

func (*Clumsy) abilities(args) Abilities { return BasicRequests }

func (c *Clumsy) size() *int { return &c.Operations }

func (c *Clumsy) Deeds() (int, error) {
	return c.Operations * (1 + invalidPerValid), checkRange("operations", c.Operations, MaxDeeds/(1+invalidPerValid))
}

// Claims implements Claimer. A short workload may miss some cases by chance, so it claims nothing.
func (c *Clumsy) Claims() []string {
	if c.Operations >= 60 {
		return []string{Senseless, AtBounds, Counted, TooManyWatched}
	}
	return nil
}

// invalidPerValid is the number of invalid requests after each valid one. tooManyWatches is one more than the
// subscriptions of one kind that a node serves.
const (
	invalidPerValid = 4
	tooManyWatches  = 257
)

func (c *Clumsy) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := env.sampleTimes(seats, c.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) == 0 {
			continue
		}
		watches := 0
		if len(scripts) == 0 {
			watches = tooManyWatches
		}
		scripts = append(scripts, script(s, "clumsy", s.Spaces[r.IntN(len(s.Spaces))],
			sim.Arg{Name: "watches", Value: fmt.Sprint(watches)}, sim.Arg{Name: "times", Value: writeTimes(times[i])}))
	}
	return scripts, nil
}

// negativeClient creates, after every boot, the fixtures that its requests refer to.
type negativeClient struct {
	user
	self      []byte
	watches   int               // number of texts, and of channels, to subscribe to at once
	setUpIn   uint32            // the boot in which setup last began
	pending   map[uint64]string // pending setup requests: the name of each one's step
	begun     map[string]bool
	done      map[string]bool
	fixtures  map[string][]byte // elements by setup step, and "theirs", another user's message
	edits     map[uint64]int    // pending edits of the page: the change in length that each makes
	length    int               // of the page, in characters
	waiting   int
	turn      int
	validSent int
}

func newNegativeClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	c := &negativeClient{user: u, self: ed25519.NewKeyFromSeed(u.identity[:]).Public().(ed25519.PublicKey)}
	c.watches, err = a.number("watches")
	return c, err
}

func (c *negativeClient) Wake(_ step.Now, h *sim.Hands) {
	before := c.life
	due := c.wake(h)
	if c.life != before {
		return // it signs in first
	}
	if c.waiting += due; c.setUpIn != c.life {
		c.setUpIn, c.length, c.waiting = c.life, 0, due
		c.pending, c.begun, c.done, c.fixtures, c.edits = map[uint64]string{}, map[string]bool{}, map[string]bool{}, map[string][]byte{}, map[uint64]int{}
		c.turn = h.Rand().IntN(1 << 10)
		c.setUp(h)
		return
	}
	if due > 0 {
		c.ask(h, "list_channels", nil)
		c.ask(h, "find", map[string]any{"type": "note"})
	}
}

// setupStep creates a fixture, once the step named by after has succeeded.
type setupStep struct{ name, after string }

// setupSteps returns the steps that create the fixtures.
func (c *negativeClient) setupSteps() []setupStep {
	all := []setupStep{{"desk", ""}, {"shelf", ""}, {"page", ""}, {"mine", "desk"}, {"thrown", "desk"}, {"thread", "shelf"}, {"away", "thrown"}, {"liked", "mine"}, {"words", "page"}, {"tie", "page"}, {"bold", "words"}, {"italic", "words"}}
	if c.watches > 0 { // one client is enough: every view of this text reads all of it
		all = append(all, setupStep{"chapter", "page"}, setupStep{"footnote", "chapter"})
	}
	return all
}

// pasteLength is the length of a paste: more than half of the maximum size of an operation.
const pasteLength = 33_000

const liked = "👍"

// setUp starts the setup steps whose prerequisites exist.
func (c *negativeClient) setUp(h *sim.Hands) {
	t, place := c.fixtures, fmt.Sprintf("of host %d, life %d", h.Host(), h.Life())
	for _, x := range c.setupSteps() {
		if c.begun[x.name] || x.after != "" && t[x.after] == nil {
			continue
		}
		c.begun[x.name] = true
		var id uint64
		switch x.name {
		case "desk", "shelf":
			id, _ = c.ask(h, "create_channel", map[string]any{"name": x.name + " " + place})
		case "page":
			id, _ = c.ask(h, "graph_create", map[string]any{"type": "sketch"})
		case "mine", "thrown":
			id, _ = c.ask(h, "send_message", map[string]any{"channel": t["desk"], "text": x.name + " " + place})
		case "thread":
			id, _ = c.ask(h, "create_thread", map[string]any{"channel": t["shelf"], "title": "thread " + place})
		case "away":
			id, _ = c.ask(h, "delete_message", map[string]any{"message": t["thrown"]})
		case "liked":
			id, _ = c.ask(h, "add_reaction", map[string]any{"message": t["mine"], "emoji": liked})
		case "tie":
			id, _ = c.ask(h, "graph_relate", map[string]any{"type": "follows", "from": t["page"], "to": t["page"]})
		case "bold", "italic": // adjacent ranges
			m := map[string]any{"element": t["page"], "prop": "body", "at": 0, "length": 2, "key": x.name, "value": true, "grows": true}
			if x.name == "italic" {
				m["at"], m["length"] = 2, 3
			}
			id, _ = c.ask(h, "mark_text", m)
		case "chapter":
			id, _ = c.ask(h, "edit_text", map[string]any{"element": t["page"], "prop": "chapter", "patches": []any{[]any{0, 0, strings.Repeat("x", pasteLength)}}})
		case "footnote":
			id, _ = c.ask(h, "mark_text", map[string]any{"element": t["page"], "prop": "chapter", "at": pasteLength - 9, "length": 4, "key": "note", "value": "at its end"})
		case "words":
			id = c.write(h, 0, 0, "draft")
		}
		c.pending[id] = x.name
	}
}

func (c *negativeClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.answered(r)
	if name, ok := c.pending[r.Request]; ok && r.Status != step.Durable {
		if id, made := operationID(r); made {
			c.fixtures[name] = append(id[:], 0)
		}
		c.done[name] = true
		delete(c.pending, r.Request)
		c.setUp(h)
		if len(c.done) == len(c.setupSteps()) {
			c.oversubscribe(h)
			c.ask(h, "find", map[string]any{"type": "note"})
		}
	}
	if by, ok := c.edits[r.Request]; ok && r.Status != step.Durable {
		if delete(c.edits, r.Request); r.Status == step.Accepted {
			c.length += by
		}
	}
	var v struct {
		Elements [][]byte `cbor:"elements"`
		Messages []struct {
			Message []byte `cbor:"message"`
			Author  []byte `cbor:"author"`
		} `cbor:"messages"`
	}
	if r.Status != step.Shown || do != "find" && do != "list_channels" && do != "view_chat" || cbor.Unmarshal(r.Body, &v) != nil {
		return
	}
	switch {
	case do == "list_channels" && len(v.Elements) > 0:
		c.ask(h, "view_chat", map[string]any{"channel": v.Elements[h.Rand().IntN(len(v.Elements))], "last": 8})
	case do == "view_chat":
		for _, m := range v.Messages {
			if !bytes.Equal(m.Author, c.self) {
				c.fixtures["theirs"] = m.Message
			}
		}
	case do == "find" && len(c.done) == len(c.setupSteps()):
		for ; c.waiting > 0; c.waiting-- {
			c.act(h, v.Elements)
		}
	}
}

// oversubscribe opens more subscriptions than a node serves.
func (c *negativeClient) oversubscribe(h *sim.Hands) {
	for n := range c.watches {
		c.sendRaw(h, rawRequest{"watch_text", map[string]any{"element": missingElement(), "prop": "body"}})
		c.sendRaw(h, rawRequest{"view_chat", map[string]any{"channel": missingElement(), "subscribe": true, "last": n % 2}})
		h.Count(TooManyWatched, 1)
	}
}

// act sends one valid request and then the invalid ones.
func (c *negativeClient) act(h *sim.Hands, notes [][]byte) {
	r := h.Rand()
	c.validSent++
	if len(notes) == 0 { // there is no counter to update yet
		c.sendRaw(h, rawRequest{"graph_create", map[string]any{"type": "note"}})
	} else if r.IntN(2) == 0 {
		c.sendRaw(h, counterOrMetadata(notes[r.IntN(len(notes))], r))
		h.Count(Counted, 1)
	} else if bounds := c.boundaryRequests(h); r.IntN(4) == 0 && len(c.edits) == 0 {
		switch at := c.length; r.IntN(3) {
		case 0:
			c.write(h, at, 0, " énd")
		case 1:
			c.write(h, at-1, 1, "…")
		default:
			c.write(h, 0, at, "anew")
		}
		h.Count(AtBounds, 1)
	} else if r.IntN(2) == 0 {
		c.sendRaw(h, rawRequest{"graph_set", map[string]any{"element": c.fixtures["page"], "prop": "title", "value": randomValue(r)}})
		h.Count(AtBounds, 1)
	} else {
		c.sendRaw(h, bounds[r.IntN(len(bounds))])
		h.Count(AtBounds, 1)
	}
	for range invalidPerValid {
		all := c.invalidRequests()
		c.turn++
		c.sendRaw(h, all[c.turn%len(all)])
		h.Count(Senseless, 1)
	}
}

// write edits the client's page.
func (c *negativeClient) write(h *sim.Hands, at, out int, in string) uint64 {
	id, issued := c.ask(h, "edit_text", map[string]any{"element": c.fixtures["page"], "prop": "body", "patches": []any{[]any{at, out, in}}})
	if issued {
		c.edits[id] = utf8.RuneCountInString(in) - out
	}
	return id
}

// sendRaw sends a request without tracking it, however malformed it is.
func (c *negativeClient) sendRaw(h *sim.Hands, s rawRequest) {
	m := map[string]any{"do": s.do, "space": c.space[:]}
	for k, v := range s.fields {
		if m[k] = v; v == nil && k == "space" {
			delete(m, k)
		}
	}
	b, err := c.enc.Marshal(m)
	if err != nil {
		panic(err)
	}
	if s.do == "" {
		b = b[:len(b)/2]
	}
	h.Ask(b)
}

// counterOrMetadata returns a request that updates a counter or the metadata of a shared element (VM-3). It covers sums
// that need one byte, two bytes or overflow, and keys that are also names of properties.
func counterOrMetadata(note []byte, r *rand.Rand) rawRequest {
	if r.IntN(3) == 0 {
		keys := []string{"colour", "title", "votes"}
		return rawRequest{"graph_meta", map[string]any{"element": note, "key": keys[r.IntN(len(keys))], "value": randomValue(r)}}
	}
	deltas := []int64{0, 1, -1, 23, 24, -24, -25, 255, 256, -257, 1 << 16, -1 << 32, 1 << 62, 1<<63 - 1, -1 << 63}
	return rawRequest{"graph_count", map[string]any{"element": note, "prop": []string{"votes", "visits"}[r.IntN(2)], "delta": deltas[r.IntN(len(deltas))]}}
}
