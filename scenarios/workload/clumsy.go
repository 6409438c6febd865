package workload

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Clumsy is people who ask for what makes no sense, a few such things beside each sound one, which lies at a bound of what a
// node takes. So that it is certain what their nodes know, most of it is about things that they made themselves.
type Clumsy struct {
	Groups     []string `yaml:"groups"`
	Operations int      `yaml:"operations"` // sound ones
}

func (*Clumsy) Kind() string { return "clumsy" }

func (c *Clumsy) size() *int { return &c.Operations }

func (c *Clumsy) Deeds() (int, error) {
	return c.Operations * (1 + slipsADeed), within("operations", c.Operations, MaxDeeds/(1+slipsADeed))
}

// Claims implements Claimer. Few deeds may, by chance, come to too little of everything.
func (c *Clumsy) Claims() []string {
	if c.Operations >= 60 {
		return []string{Senseless, AtBounds, Counted, TooManyWatched}
	}
	return nil
}

// slipsADeed is how many things without sense are asked for beside each sound one; hoard is one more than the subscriptions
// of a kind that a node answers.
const (
	slipsADeed = 4
	hoard      = 257
)

func (c *Clumsy) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := env.deeds(seats, c.Operations, r)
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
			watches = hoard
		}
		scripts = append(scripts, script(s, "clumsy", s.Spaces[r.IntN(len(s.Spaces))],
			sim.Arg{Name: "watches", Value: fmt.Sprint(watches)}, sim.Arg{Name: "times", Value: writeTimes(times[i])}))
	}
	return scripts, nil
}

// clumsy is a person who moves in at every boot: she makes the things that her slips are about.
type clumsy struct {
	user
	self    []byte
	watches int // texts and channels that she watches at once
	moved   uint32
	chores  map[uint64]string // requests of moving in
	begun   map[string]bool
	done    map[string]bool
	things  map[string][]byte // elements by chore, and "theirs", a message of another person
	edits   map[uint64]int    // of her page that are under way: by how much they change its length
	length  int               // of her page, in characters
	waiting int
	turn    int
	sound   int
}

func newClumsy(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	c := &clumsy{user: u, self: ed25519.NewKeyFromSeed(u.identity[:]).Public().(ed25519.PublicKey)}
	c.watches, err = a.number("watches")
	return c, err
}

func (c *clumsy) Wake(_ step.Now, h *sim.Hands) {
	before := c.life
	due := c.wake(h)
	if c.life != before {
		return // she signs in first
	}
	if c.waiting += due; c.moved != c.life {
		c.moved, c.length, c.waiting = c.life, 0, due
		c.chores, c.begun, c.done, c.things, c.edits = map[uint64]string{}, map[string]bool{}, map[string]bool{}, map[string][]byte{}, map[uint64]int{}
		c.turn = h.Rand().IntN(1 << 10)
		c.moveIn(h)
		return
	}
	if due > 0 {
		c.ask(h, "list_channels", nil)
		c.ask(h, "find", map[string]any{"type": "note"})
	}
}

// chore is something to be made, after another.
type chore struct{ name, after string }

// list are the chores of moving in.
func (c *clumsy) list() []chore {
	all := []chore{{"desk", ""}, {"shelf", ""}, {"page", ""}, {"mine", "desk"}, {"thrown", "desk"}, {"thread", "shelf"}, {"away", "thrown"}, {"liked", "mine"}, {"words", "page"}, {"tie", "page"}, {"bold", "words"}, {"italic", "words"}}
	if c.watches > 0 { // one of them is enough: who looks at it reads it all
		all = append(all, chore{"chapter", "page"}, chore{"footnote", "chapter"})
	}
	return all
}

// pasted is how many characters are pasted at once: more than half of the bytes that an operation may have.
const pasted = 33_000

const liked = "👍"

// moveIn does the chores of which what they need is there.
func (c *clumsy) moveIn(h *sim.Hands) {
	t, place := c.things, fmt.Sprintf("of host %d, life %d", h.Host(), h.Life())
	for _, x := range c.list() {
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
		case "bold", "italic": // one right behind the other
			m := map[string]any{"element": t["page"], "prop": "body", "at": 0, "length": 2, "key": x.name, "value": true, "grows": true}
			if x.name == "italic" {
				m["at"], m["length"] = 2, 3
			}
			id, _ = c.ask(h, "mark_text", m)
		case "chapter":
			id, _ = c.ask(h, "edit_text", map[string]any{"element": t["page"], "prop": "chapter", "patches": []any{[]any{0, 0, strings.Repeat("x", pasted)}}})
		case "footnote":
			id, _ = c.ask(h, "mark_text", map[string]any{"element": t["page"], "prop": "chapter", "at": pasted - 9, "length": 4, "key": "note", "value": "at its end"})
		case "words":
			id = c.write(h, 0, 0, "draft")
		}
		c.chores[id] = x.name
	}
}

func (c *clumsy) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.answered(r)
	if name, ok := c.chores[r.Request]; ok && r.Status != step.Durable {
		if id, made := operation(r); made {
			c.things[name] = append(id[:], 0)
		}
		c.done[name] = true
		delete(c.chores, r.Request)
		c.moveIn(h)
		if len(c.done) == len(c.list()) {
			c.hoard(h)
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
				c.things["theirs"] = m.Message
			}
		}
	case do == "find" && len(c.done) == len(c.list()):
		for ; c.waiting > 0; c.waiting-- {
			c.act(h, v.Elements)
		}
	}
}

// hoard watches more than a node shows.
func (c *clumsy) hoard(h *sim.Hands) {
	for n := range c.watches {
		c.put(h, slip{"watch_text", map[string]any{"element": nowhere(), "prop": "body"}})
		c.put(h, slip{"view_chat", map[string]any{"channel": nowhere(), "subscribe": true, "last": n % 2}})
		h.Count(TooManyWatched, 1)
	}
}

// act does one sound thing, and slips.
func (c *clumsy) act(h *sim.Hands, notes [][]byte) {
	r := h.Rand()
	c.sound++
	if len(notes) == 0 { // there is nothing to count yet
		c.put(h, slip{"graph_create", map[string]any{"type": "note"}})
	} else if r.IntN(2) == 0 {
		c.put(h, tally(notes[r.IntN(len(notes))], r))
		h.Count(Counted, 1)
	} else if bounds := c.bounds(h); r.IntN(4) == 0 && len(c.edits) == 0 {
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
		c.put(h, slip{"graph_set", map[string]any{"element": c.things["page"], "prop": "title", "value": value(r)}})
		h.Count(AtBounds, 1)
	} else {
		c.put(h, bounds[r.IntN(len(bounds))])
		h.Count(AtBounds, 1)
	}
	for range slipsADeed {
		all := c.slips()
		c.turn++
		c.put(h, all[c.turn%len(all)])
		h.Count(Senseless, 1)
	}
}

// write edits her page.
func (c *clumsy) write(h *sim.Hands, at, out int, in string) uint64 {
	id, issued := c.ask(h, "edit_text", map[string]any{"element": c.things["page"], "prop": "body", "patches": []any{[]any{at, out, in}}})
	if issued {
		c.edits[id] = utf8.RuneCountInString(in) - out
	}
	return id
}

// put asks for something as it is, be it no request at all.
func (c *clumsy) put(h *sim.Hands, s slip) {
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

// tally counts and sets metadata of what all share (VM-3): sums that need one byte, two, and more than there are, and keys that
// are names of properties too.
func tally(note []byte, r *rand.Rand) slip {
	if r.IntN(3) == 0 {
		keys := []string{"colour", "title", "votes"}
		return slip{"graph_meta", map[string]any{"element": note, "key": keys[r.IntN(len(keys))], "value": value(r)}}
	}
	deltas := []int64{0, 1, -1, 23, 24, -24, -25, 255, 256, -257, 1 << 16, -1 << 32, 1 << 62, 1<<63 - 1, -1 << 63}
	return slip{"graph_count", map[string]any{"element": note, "prop": []string{"votes", "visits"}[r.IntN(2)], "delta": deltas[r.IntN(len(deltas))]}}
}
