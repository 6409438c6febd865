package workload

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Edits has clients edit the same few chat messages at the same moments (VER-3, VER-4). Each member sends one message and
// edits it from several devices, and admins and owners edit those of others. An edit changes a few words of the text that
// its client has just read.
type Edits struct {
	Groups     []string `yaml:"groups"`           // groups whose hosts have a client; with users, their members must have no other workload
	Operations int      `yaml:"operations"`       // total number of edits
	Users      int      `yaml:"users,omitempty"`  // members who share the hosts of a space in turn, as their devices; 0 means that each host has its own
	Merged     bool     `yaml:"merged,omitempty"` // the run is invalid unless a client sees a merged text, which needs node release 4

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// mergedTextsSeen is the ledger count of views in which a message had the stamps of several edits.
const mergedTextsSeen = "merged texts of messages seen"

func (*Edits) Kind() string { return "edits" }

func (*Edits) abilities(args) Abilities { return BasicRequests }

func (e *Edits) size() *int { return &e.Operations }

func (e *Edits) Deeds() (int, error) {
	return e.Operations, cmp.Or(checkRange("operations", e.Operations, MaxDeeds), checkRange("users", e.Users, maxClients))
}

func (e *Edits) Claims() []string {
	if e.Merged {
		return []string{mergedTextsSeen}
	}
	return nil
}

func (e *Edits) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", e.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := e.sampleRounds(env, seats, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	members, opened := map[[32]byte][]Seat{}, map[[32]byte]bool{}
	for i, s := range seats {
		space, moderates := s.Spaces[0], s.Role == "admin" || s.Role == "owner"
		if n := len(members[space]); !moderates {
			if members[space] = append(members[space], s); e.Users > 0 {
				s.Seed = members[space][n%e.Users].Seed
			}
		}
		opens := s.Liar == "" && !opened[space]
		opened[space] = opened[space] || opens
		fields := []sim.Arg{
			{Name: "opens", Value: strconv.FormatBool(opens)},
			{Name: "moderates", Value: strconv.FormatBool(moderates)},
			{Name: "times", Value: writeTimes(times[i])},
		}
		scripts = append(scripts, script(s, "edits", space, append(fields, env.fallbackArgs(s)...)...))
	}
	return scripts, nil
}

// editsPerRound is how many clients edit at one moment.
const editsPerRound = 4

// sampleRounds returns the sorted times of each host. Several hosts share each time, so their edits are concurrent.
func (e *Edits) sampleRounds(env *Env, seats []Seat, r *rand.Rand) ([][]time.Duration, error) {
	if e.Operations <= 0 {
		return nil, fmt.Errorf("operations: %d is not a positive count", e.Operations)
	}
	rounds, err := env.sampleTimes(seats[:1], (e.Operations+editsPerRound-1)/editsPerRound, r)
	if err != nil {
		return nil, err
	}
	times := make([][]time.Duration, len(seats))
	for k := range e.Operations {
		i := r.IntN(len(seats))
		times[i] = append(times[i], rounds[0][k/editsPerRound])
	}
	return times, nil
}

// editsClient reads the first channel of its space, and edits a message in it.
type editsClient struct {
	user
	key       []byte // of its identity
	opens     bool   // it has yet to create a channel
	moderates bool
	channel   []byte
	waiting   int // edits that wait for a view
	edits     int
}

// Each text of this workload has a stamp: a word that names the edit. An edit removes the stamps of earlier ones, so only a
// merged text has several.
const stampPrefix = "#edit-"

// maxEditedWords is the length from which edits shorten a text.
const maxEditedWords = 20

func newEditsClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	key := ed25519.NewKeyFromSeed(u.identity[:])[ed25519.SeedSize:]
	return &editsClient{user: u, key: key, opens: a.text("opens") == "true", moderates: a.text("moderates") == "true"}, err
}

func (c *editsClient) Wake(_ step.Now, h *sim.Hands) {
	due := c.wake(h)
	if c.opens && len(c.asked) == 0 {
		_, issued := c.ask(h, "create_channel", map[string]any{"name": "drafts"})
		c.opens = !issued
	}
	if c.waiting += due; due > 0 {
		c.ask(h, "list_channels", nil)
	}
}

func (c *editsClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	switch do := c.answered(r); {
	case do == "create_channel" && r.Status == step.Accepted && c.fallback && c.waiting > 0:
		c.ask(h, "list_channels", nil)
	case r.Status != step.Shown:
	case do == "list_channels":
		var v struct {
			Elements [][]byte `cbor:"elements"`
		}
		if cbor.Unmarshal(r.Body, &v) == nil && len(v.Elements) > 0 {
			c.channel = v.Elements[0]
			c.ask(h, "view_chat", map[string]any{"channel": c.channel})
		} else if c.fallback && !c.awaits("create_channel") {
			c.ask(h, "create_channel", map[string]any{"name": "drafts"})
		}
	case do == "view_chat":
		delete(c.asked, r.Request)
		c.act(h, c.editable(h, r.Body))
	}
}

// shownMessage is a message in a view.
type shownMessage struct {
	Message []byte `cbor:"message"`
	Author  []byte `cbor:"author"`
	Text    any    `cbor:"text"` // a Byzantine author may write any value
}

// editable returns the stamped messages of a view that the client may edit.
func (c *editsClient) editable(h *sim.Hands, view []byte) []shownMessage {
	var v struct {
		Messages []shownMessage `cbor:"messages"`
	}
	if cbor.Unmarshal(view, &v) != nil {
		return nil
	}
	return slices.DeleteFunc(v.Messages, func(m shownMessage) bool {
		text, _ := m.Text.(string)
		stamps := strings.Count(text, stampPrefix)
		if stamps > 1 {
			h.Count(mergedTextsSeen, 1)
		}
		return stamps == 0 || !c.moderates && !bytes.Equal(m.Author, c.key)
	})
}

// act makes the edits that are due. A client that has no message to edit sends one.
func (c *editsClient) act(h *sim.Hands, messages []shownMessage) {
	due := c.waiting
	if c.waiting = 0; due == 0 {
		return
	}
	if len(messages) == 0 {
		c.ask(h, "send_message", map[string]any{"channel": c.channel, "text": c.change(h, "the meeting moves to Thursday at noon")})
		return
	}
	m := messages[0]
	if c.moderates {
		m = messages[h.Rand().IntN(min(len(messages), 3))]
	}
	text, _ := m.Text.(string)
	for range due { // each follows the one before, which is not yet committed
		text = c.change(h, text)
		c.ask(h, "edit_message", map[string]any{"message": m.Message, "text": text})
	}
}

// change returns a text with a new stamp, and a few words inserted, deleted or replaced.
func (c *editsClient) change(h *sim.Hands, text string) string {
	r := h.Rand()
	words := slices.DeleteFunc(strings.Split(text, " "), func(w string) bool { return strings.Contains(w, stampPrefix) })
	for range 1 + r.IntN(2) {
		at, deleted := r.IntN(len(words)+1), r.IntN(2)
		if len(words) > maxEditedWords {
			deleted = 4
		}
		var inserted []string
		for range r.IntN(3) {
			inserted = append(inserted, editedWord(r))
		}
		words = slices.Replace(words, at, min(at+deleted, len(words)), inserted...)
	}
	c.edits++
	stamp := fmt.Sprintf("%s%d-%d.", stampPrefix, h.Host(), c.edits)
	return strings.Join(slices.Insert(words, r.IntN(len(words)+1), stamp), " ")
}

// editedWord returns a word that others may insert too. Some have a line break, or characters that need no spaces.
func editedWord(r *rand.Rand) string {
	words := append(vocabulary(), "done.\nNext", "明日の会議", "café", "")
	return words[r.IntN(len(words))]
}
