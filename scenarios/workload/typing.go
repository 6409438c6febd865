package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Typing has clients edit one text per space together (VM-3, APP-EDITOR). They type in bursts: where they left off, after
// one of the last words, at the front or anywhere. Sometimes they delete a range, or format one if their node release
// supports marks.
type Typing struct {
	Groups  []string `yaml:"groups"`            // groups whose hosts have a client
	Authors int      `yaml:"authors,omitempty"` // maximum number of clients; 0 means all
	Edits   int      `yaml:"edits"`             // total number of edits
	Blocks  bool     `yaml:"blocks,omitempty"`  // also split the text into blocks, join blocks, and make them headings and items

	Presence bool `yaml:"presence,omitempty"` // also track positions with cursors, and ask how many operations are stable
	Watch    bool `yaml:"watch,omitempty"`    // subscribe to the text
	Canaries bool `yaml:"canaries,omitempty"` // edits and links get random letters, which the confidentiality checker searches for

	// Boundaries has clients that support marks do nothing but mark short ranges, delete their first or last characters
	// and type there.
	Boundaries bool `yaml:"boundaries,omitempty"`

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Typing) Kind() string { return "typing" }

func (*Typing) abilities(args) Abilities { return BasicRequests }

func (t *Typing) size() *int { return &t.Edits }

func (t *Typing) Deeds() (int, error) {
	return t.Edits, cmp.Or(checkRange("authors", t.Authors, maxClients), checkRange("edits", t.Edits, MaxDeeds))
}

// Claims implements Claimer. A short workload may delete nothing by chance, so it claims nothing.
func (t *Typing) Claims() []string {
	if t.Edits < 100 {
		return nil
	}
	claims := []string{PiecesTakenOut, PiecesMarked}
	if t.Blocks {
		claims = append(claims, BlocksSplit, BlocksMerged)
	}
	if t.Boundaries {
		claims = append(claims, boundaryCases()...)
	}
	if t.Presence {
		claims = append(claims, CursorsMoved, SeenByAll)
	}
	return claims
}

// The mean time between two edits of a burst, and the most edits in a burst.
const (
	keystroke = 200 * time.Millisecond
	burst     = 8
)

func (t *Typing) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", t.Groups...)
	if err != nil {
		return nil, err
	}
	if t.Edits <= 0 {
		return nil, fmt.Errorf("edits: %d is not a positive count", t.Edits)
	}
	seats = sampleHosts(seats, t.Authors, r)
	times := make([][]time.Duration, len(seats))
	for n := 0; n < t.Edits; {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		i := r.IntN(len(seats))
		at := firstOpTime + time.Duration(r.Int64N(int64(max(env.Duration-firstOpTime, 1))))
		for k := 1 + r.IntN(burst); k > 0 && n < t.Edits; k, n = k-1, n+1 {
			times[i] = append(times[i], at)
			at = min(at+keystroke/2+time.Duration(r.Int64N(int64(keystroke))), max(env.Duration, firstOpTime))
		}
	}
	// The first honest writer creates the page. Owners take precedence, because their rights are never revoked.
	spaces, opener := make([][32]byte, len(seats)), map[[32]byte]int{}
	for i, s := range seats {
		spaces[i] = s.Spaces[r.IntN(len(s.Spaces))]
		if slices.Sort(times[i]); len(times[i]) > 0 && s.Liar == "" {
			first, ok := opener[spaces[i]]
			if owns := s.Role == "owner"; !ok || owns && seats[first].Role != "owner" || owns == (seats[first].Role == "owner") && times[i][0] < times[first][0] {
				opener[spaces[i]] = i
			}
		}
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) == 0 {
			continue
		}
		opens := 0
		if first, ok := opener[spaces[i]]; ok && first == i {
			opens = 1
		}
		fields := []sim.Arg{{Name: "opens", Value: fmt.Sprint(opens)}, {Name: "marks", Value: fmt.Sprint(s.Kernel >= 2)}, {Name: "times", Value: writeTimes(times[i])}}
		if t.Blocks {
			fields = append(fields, sim.Arg{Name: "blocks", Value: "true"})
		}
		if t.Boundaries {
			fields = append(fields, sim.Arg{Name: "boundaries", Value: "true"})
		}
		if t.Presence {
			fields = append(fields, sim.Arg{Name: "presence", Value: "true"})
		}
		if t.Watch {
			fields = append(fields, sim.Arg{Name: "watch", Value: "true"})
		}
		if t.Canaries {
			fields = append(fields, sim.Arg{Name: "canaries", Value: "yes"})
		}
		scripts = append(scripts, script(s, "typing", spaces[i], append(fields, env.fallbackArgs(s)...)...))
	}
	return scripts, nil
}

// typingClient edits its space's text, which is the body of a page that one of the clients creates.
type typingClient struct {
	user
	opens   int
	marks   bool
	blocks  bool
	opened  uint32 // the boot in which it created the page
	watches bool
	watched uint32 // the boot in which it subscribed
	waiting int
	page    []byte
	last    string // the last word that it typed
	written int
	marked  int // the end of the last range that it marked

	presence *presence // nil if it tracks no cursors

	followUps map[uint64]retyping // by request: what to type once it is accepted; nil without Typing.Boundaries
}

// pageType is the type of the element whose body the clients edit.
const pageType = "page"

func newTypingClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	t := &typingClient{user: u, marks: a.text("marks") == "true", blocks: a.text("blocks") == "true", watches: a.text("watch") == "true"}
	if a.text("presence") == "true" {
		t.presence = new(presence)
	}
	if t.marks && a.text("boundaries") == "true" {
		t.followUps = map[uint64]retyping{}
	}
	t.opens, err = a.number("opens")
	return t, err
}

func (t *typingClient) Wake(_ step.Now, h *sim.Hands) {
	if due := t.wake(h); due > 0 {
		t.waiting += due
		t.ask(h, "find", map[string]any{"type": pageType})
	}
}

func (t *typingClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := t.answered(r)
	var v struct {
		Elements [][]byte        `cbor:"elements"`
		Text     string          `cbor:"text"`
		Marks    cbor.RawMessage `cbor:"marks"`
	}
	next, follows := t.followUps[r.Request]
	delete(t.followUps, r.Request)
	switch {
	case follows && r.Status == step.Accepted:
		t.retype(h, next)
	case do == "graph_create" && r.Status == step.Denied:
		t.opened = 0 // the commit failed: try again at the next edit
	case do == "graph_create" && r.Status == step.Accepted:
		t.ask(h, "find", map[string]any{"type": pageType})
	case r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil:
	case do == "view_text":
		t.write(h, v.Text, v.Marks)
		if t.presence != nil {
			t.ask(h, "view_cursors", t.presence.request(h, t.page, replycbor.RuneCount(v.Text)))
			t.ask(h, "view_storage", nil)
		}
	case do == "view_cursors" || do == "view_storage":
		t.presence.see(h, r.Body)
	case do == "find" && len(v.Elements) > 0:
		t.page = slices.MinFunc(v.Elements, slices.Compare)
		if t.watches && t.watched != h.Life() {
			t.watched = h.Life()
			t.ask(h, "watch_text", map[string]any{"element": t.page, "prop": "body"})
		}
		for ; t.waiting > 0; t.waiting-- {
			t.ask(h, "view_text", map[string]any{"element": t.page, "prop": "body"})
		}
	case do == "find" && (t.opens > 0 || t.fallback) && t.opened != h.Life():
		t.opened = h.Life()
		t.ask(h, "graph_create", map[string]any{"type": pageType})
	}
}

// write makes one edit of the visible text.
func (t *typingClient) write(h *sim.Hands, text string, encodedMarks cbor.RawMessage) {
	r, length := h.Rand(), replycbor.RuneCount(text)
	if t.followUps != nil {
		var marks []markRange
		_ = cbor.Unmarshal(encodedMarks, &marks) // a text without marks has no list
		t.editBoundary(h, length, marks)
		return
	}
	if t.blocks && r.IntN(3) == 0 {
		t.editBlocks(h, text, length)
		return
	}
	if t.blocks && r.IntN(8) == 0 {
		t.replaceAll(h, text)
		return
	}
	if t.marks && length > 0 && r.IntN(8) == 0 {
		t.mark(h, length, 40)
		return
	}
	t.written++
	word := fmt.Sprintf("%s-%d.%d%s ", vocabulary()[r.IntN(len(vocabulary()))], h.Host(), t.written, t.canary(h))
	if r.IntN(8) == 0 {
		word = emojis()[r.IntN(len(emojis()))] + word
	}
	at, out := length, 0
	switch r.IntN(8) {
	case 0, 1, 2:
		if i := strings.Index(text, t.last); t.last != "" && i >= 0 {
			at = replycbor.RuneCount(text[:i+len(t.last)])
		}
	case 3, 4: // after one of the last words, where others type too
		for range r.IntN(4) {
			text = text[:strings.LastIndexByte(strings.TrimSuffix(text, " "), ' ')+1]
		}
		at = replycbor.RuneCount(text)
	case 5:
		at = 0
	case 6:
		at = r.IntN(length + 1)
	case 7:
		at = r.IntN(length + 1)
		if out = min(1+r.IntN(12), length-at); out > 0 && r.IntN(2) == 0 {
			word = ""
		}
	}
	patches, outs := []any{[]any{at, out, word}}, int64(min(out, 1))
	if r.IntN(4) == 0 { // further patches in the same edit; each applies to the result of the previous ones
		for range 1 + r.IntN(4) {
			wrote := utf8.RuneCountInString(word)
			length += wrote - out
			at, out = at+wrote, 0
			if r.IntN(2) == 0 {
				at = r.IntN(length + 1)
			}
			if r.IntN(4) == 0 {
				out = min(1+r.IntN(12), length-at)
			}
			word = vocabulary()[r.IntN(len(vocabulary()))] + " "
			patches, outs = append(patches, []any{at, out, word}), outs+int64(min(out, 1))
		}
	}
	if _, issued := t.ask(h, "edit_text", map[string]any{"element": t.page, "prop": "body", "patches": patches}); issued && outs > 0 {
		h.Count(PiecesTakenOut, outs)
	}
	if word != "" {
		t.last = word
	}
}

// replaceAll replaces up to 40 occurrences of one word in the visible text, in a single edit.
func (t *typingClient) replaceAll(h *sim.Hands, text string) {
	r := h.Rand()
	from, to := vocabulary()[r.IntN(len(vocabulary()))], vocabulary()[r.IntN(len(vocabulary()))]
	var patches []any
	at := 0
	for len(patches) < 40 {
		before, after, found := strings.Cut(text, from)
		if !found {
			break
		}
		at += replycbor.RuneCount(before)
		patches = append(patches, []any{at, utf8.RuneCountInString(from), to})
		at += utf8.RuneCountInString(to)
		text = after
	}
	if len(patches) > 0 {
		t.ask(h, "edit_text", map[string]any{"element": t.page, "prop": "body", "patches": patches})
	}
}

// mark makes a range of at most the given size bold, italic or a link, or removes such a mark.
func (t *typingClient) mark(h *sim.Hands, length, most int) {
	r := h.Rand()
	at := r.IntN(length)
	if t.marked < length && r.IntN(2) == 0 { // adjacent to the last range
		at = t.marked
	}
	n := 1 + r.IntN(min(most, length-at))
	t.marked = at + n
	m := map[string]any{"element": t.page, "prop": "body", "at": at, "length": n, "key": "bold", "value": true, "grows": true}
	if kind := r.IntN(3); kind == 1 {
		m["key"] = "italic"
	} else if kind == 2 {
		m["key"], m["value"], m["grows"] = "link", fmt.Sprintf("page %d of host %d", t.written, h.Host())+t.canary(h), false
	}
	if r.IntN(3) == 0 {
		m["value"] = nil
	}
	if _, issued := t.ask(h, "mark_text", m); issued {
		h.Count(PiecesMarked, 1)
	}
}

// separator begins a block of a text.
const separator = '\u2029'

// separatorsIn returns their positions.
func separatorsIn(text string) (positions []int) {
	at := 0
	for block := range strings.SplitSeq(text, string(separator)) {
		at += replycbor.RuneCount(block)
		positions = append(positions, at)
		at++
	}
	return positions[:len(positions)-1]
}

// editBlocks splits a block of the visible text, joins two, sets the type of some, or views them all.
func (t *typingClient) editBlocks(h *sim.Hands, text string, length int) {
	r := h.Rand()
	begins := separatorsIn(text)
	m := map[string]any{"element": t.page, "prop": "body"}
	switch d := r.IntN(8); {
	case d < 2:
		t.ask(h, "view_blocks", m)
	case d < 4 || len(begins) == 0:
		at := r.IntN(length + 1)
		if r.IntN(4) == 0 { // repeated splits at the very top
			at = 0
		}
		m["patches"] = []any{[]any{at, 0, string(separator)}}
		if _, issued := t.ask(h, "edit_text", m); issued {
			h.Count(BlocksSplit, 1)
		}
	case d == 4 || !t.marks:
		m["patches"] = []any{[]any{begins[r.IntN(len(begins))], 1, ""}}
		if _, issued := t.ask(h, "edit_text", m); issued {
			h.Count(BlocksMerged, 1)
		}
	default:
		first := r.IntN(len(begins))
		last := min(first+r.IntN(3), len(begins)-1) // of the selected blocks
		m["at"], m["length"], m["key"] = begins[first], begins[last]-begins[first]+1, "block"
		m["value"] = []any{r.IntN(3), []string{"heading", "item", "quote", ""}[r.IntN(4)]}
		t.ask(h, "mark_text", m)
	}
}
