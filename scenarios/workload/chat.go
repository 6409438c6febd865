package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Chat is people writing in channels (APP-CHAT): they open channels and threads, rename channels, send, mention each other, edit,
// delete, react and take reactions back.
type Chat struct {
	Groups     []string `yaml:"groups"`             // who takes part
	Authors    int      `yaml:"authors,omitempty"`  // at most so many of them write; 0 is all
	Operations int      `yaml:"operations"`         // how many deeds in all
	Channels   int      `yaml:"channels,omitempty"` // opened in each space; 0 is one
	Watch      bool     `yaml:"watch,omitempty"`    // who looks at a channel goes on watching it, at once or from her next deed on
	Rename     float64  `yaml:"rename,omitempty"`   // so large a share of the deeds gives a channel another name, or deletes a thread
	Twice      float64  `yaml:"twice,omitempty"`    // so large a share gives a reaction by a double click, or takes such a one back
	Refile     float64  `yaml:"refile,omitempty"`   // so large a share moves a message to another channel, or takes it out of its own
	Ahead      bool     `yaml:"ahead,omitempty"`    // people react also where their host's kernel does not know reactions
	Moderate   bool     `yaml:"moderate,omitempty"` // people write nothing: they edit and delete what others wrote, as admins may
}

func (*Chat) Kind() string { return "chat" }

func (c *Chat) Deeds() (int, error) {
	return c.Operations, cmp.Or(within("authors", c.Authors, maxPeople), within("channels", c.Channels, maxChannels), within("operations", c.Operations, MaxDeeds))
}

// start is when the first deed may happen: channels are opened at once, everything else comes later.
const start = 2 * time.Second

// some draws at most n of the seats, in their order; 0 is all.
func some(seats []Seat, n int, r *rand.Rand) []Seat {
	if n <= 0 || n >= len(seats) {
		return seats
	}
	r.Shuffle(len(seats), func(i, j int) { seats[i], seats[j] = seats[j], seats[i] })
	seats = seats[:n]
	slices.SortFunc(seats, func(a, b Seat) int { return int(a.Host) - int(b.Host) })
	return seats
}

func (c *Chat) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	for _, f := range c.shares() {
		if v, err := strconv.ParseFloat(f.Value, 64); err != nil || !(v >= 0 && v <= 1) {
			return nil, fmt.Errorf("%s: %s is not a share", f.Name, f.Value)
		}
	}
	seats = some(seats, c.Authors, r)
	times, err := env.deeds(seats, c.Operations, r)
	if err != nil {
		return nil, err
	}
	founded := map[[32]byte]int{}
	var scripts []sim.Script
	for i, s := range seats {
		space := s.Spaces[r.IntN(len(s.Spaces))]
		opens := 0
		if s.Liar == "" && !c.Moderate && founded[space] < max(1, c.Channels) {
			founded[space]++
			opens = 1
		}
		watch := "no"
		if c.Watch {
			watch = "yes"
		}
		scripts = append(scripts, script(s, "chat", space, append([]sim.Arg{
			{Name: "opens", Value: fmt.Sprint(opens)},
			{Name: "reacts", Value: fmt.Sprint(s.Kernel >= 2 || c.Ahead)},
			{Name: "watch", Value: watch},
			{Name: "times", Value: writeTimes(times[i])}}, c.manners()...)...))
	}
	return scripts, nil
}

// manners are the arguments of what only some people do.
func (c *Chat) manners() []sim.Arg {
	if c.Moderate {
		return append(c.shares(), sim.Arg{Name: "moderates", Value: "yes"})
	}
	return c.shares()
}

// shares are the arguments of deeds of which people do a share.
func (c *Chat) shares() (list []sim.Arg) {
	for _, f := range []struct {
		name  string
		share float64
	}{{"rename", c.Rename}, {"twice", c.Twice}, {"refile", c.Refile}} {
		if f.share != 0 {
			list = append(list, sim.Arg{Name: f.name, Value: strconv.FormatFloat(f.share, 'g', -1, 64)})
		}
	}
	return list
}

// chatter is a person who chats. She edits and deletes what is hers, and reacts to what she has seen, writes in threads that she
// has seen, and mentions whom she has seen write.
type chatter struct {
	user
	opens     int
	reacts    bool
	watch     bool
	moderates bool
	rename    float64
	twice     float64
	refile    float64
	opened    bool
	channels  [][]byte
	threads   []thread
	mine      [][]byte       // elements of her own messages that stand
	seen      [][]byte       // messages of anybody that a view showed
	writers   [][]byte       // their authors, each as often as she wrote
	views     int            // of channels that she asked for
	looked    []byte         // a channel that she will go on watching from her next deed on
	watched   map[string]any // the view that she watches since last, as she asked for it
	given     []reaction
	doubled   reaction // given by a double click, and not taken back
	rued      reaction // the last one that she took back
	waiting   int      // deeds that wait for a channel to be seen
}

// thread is a thread that she knows, and its channel.
type thread struct{ channel, element []byte }

// reaction is one that she asked for, and has not asked to take back.
type reaction struct {
	message []byte
	emoji   string
}

func newChatter(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	opens, err := a.number("opens")
	if err != nil {
		return nil, err
	}
	rename, err := a.share("rename")
	if err != nil {
		return nil, err
	}
	refile, err := a.share("refile")
	if err != nil {
		return nil, err
	}
	twice, err := a.share("twice")
	return &chatter{user: u, opens: opens, reacts: a.text("reacts") == "true", watch: a.text("watch") == "yes", moderates: a.text("moderates") == "yes", rename: rename, twice: twice, refile: refile}, err
}

func (c *chatter) Wake(_ step.Now, h *sim.Hands) {
	due := c.wake(h)
	if !c.opened && c.opens > 0 && len(c.asked) == 0 {
		due++
	}
	if due == 0 {
		return
	}
	if c.opens > 0 && !c.opened {
		_, c.opened = c.ask(h, "create_channel", map[string]any{"name": fmt.Sprintf("channel of host %d", h.Host())})
		due--
	}
	c.waiting += due
	if due > 0 {
		c.ask(h, "list_channels", nil)
	}
}

func (c *chatter) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.answered(r)
	switch {
	case r.Status == step.Shown && do == "list_channels":
		var v struct {
			Elements [][]byte `cbor:"elements"`
		}
		if cbor.Unmarshal(r.Body, &v) != nil || len(v.Elements) == 0 {
			if c.waiting > 0 && h.Time() < h.Calm() {
				h.Count("deeds without a channel", int64(c.waiting))
				c.waiting = 0
			}
			return
		}
		c.channels = v.Elements
		for ; c.waiting > 0; c.waiting-- {
			c.act(h)
		}
	case r.Status == step.Shown && do == "view_chat":
		c.look(r.Body)
	case r.Status == step.Accepted:
		id, ok := operation(r)
		if !ok {
			return
		}
		element := append(id[:], 0)
		switch do {
		case "send_message":
			c.mine = append(c.mine, element)
			c.seen = append(c.seen, element)
			if c.watched != nil && h.Rand().IntN(3) == 0 { // in another window, before the first can show her message
				c.ask(h, "view_chat", c.watched)
			}
		}
	}
}

// manySeen is how many messages a person remembers of what she is shown.
const manySeen = 64

// look remembers the messages of a view. Who remembers enough need not read it: a view that is watched is shown often.
func (c *chatter) look(body []byte) {
	if len(c.seen) >= manySeen {
		return
	}
	type message struct {
		Message []byte `cbor:"message"`
		Author  []byte `cbor:"author"`
	}
	var v struct {
		Channel []byte `cbor:"channel"`
		Threads []struct {
			Thread   []byte    `cbor:"thread"`
			Messages []message `cbor:"messages"`
		} `cbor:"threads"`
		Messages []message `cbor:"messages"`
	}
	if cbor.Unmarshal(body, &v) != nil {
		return
	}
	for _, t := range v.Threads {
		if len(c.threads) < manySeen {
			c.threads = append(c.threads, thread{v.Channel, t.Thread})
		}
		v.Messages = append(v.Messages, t.Messages...)
	}
	for _, m := range v.Messages {
		if len(c.seen) < manySeen {
			c.seen, c.writers = append(c.seen, m.Message), append(c.writers, m.Author)
		}
	}
}

// act does one deed, drawn from what is possible now.
func (c *chatter) act(h *sim.Hands) {
	r := h.Rand()
	if c.looked != nil {
		c.view(h, c.looked, true)
		c.looked = nil
	}
	channel := c.channels[r.IntN(len(c.channels))]
	if c.moderates {
		c.moderate(h, channel)
		return
	}
	if c.rename > 0 && r.Float64() < c.rename {
		if n := len(c.threads); n > 0 && r.IntN(4) == 0 { // what was said in a thread that is gone stands in its channel
			c.ask(h, "graph_delete", map[string]any{"element": c.threads[n-1].element})
			c.threads = c.threads[:n-1]
			return
		}
		c.ask(h, "graph_set", map[string]any{"element": channel, "prop": "name", "value": "renamed by " + c.words(h)})
		return
	}
	if c.twice > 0 && c.reacts && len(c.seen) > 0 && r.Float64() < c.twice {
		c.doubleClick(h)
		return
	}
	if c.refile > 0 && len(c.seen) > 0 && r.Float64() < c.refile {
		c.move(h, c.seen[r.IntN(len(c.seen))], channel)
		return
	}
	switch d := r.IntN(100); {
	case d < 4:
		c.ask(h, "create_thread", map[string]any{"channel": channel, "title": fmt.Sprintf("thread %d of host %d", d, h.Host())})
	case d < 18 && len(c.mine) > 0:
		c.ask(h, "edit_message", map[string]any{"message": c.mine[r.IntN(len(c.mine))], "text": c.words(h)})
	case d < 22 && len(c.mine) > 1:
		i := r.IntN(len(c.mine))
		c.ask(h, "delete_message", map[string]any{"message": c.mine[i]})
		c.mine = slices.Delete(c.mine, i, i+1)
	case d < 26 && len(c.given) > 0:
		i := r.IntN(len(c.given))
		c.rued = c.given[i]
		c.ask(h, "remove_reaction", map[string]any{"message": c.rued.message, "emoji": c.rued.emoji})
		c.given = slices.Delete(c.given, i, i+1)
	case d < 36 && c.reacts && len(c.seen) > 0:
		g := reaction{c.seen[r.IntN(len(c.seen))], emojis()[r.IntN(len(emojis()))]}
		if len(c.given) > 0 && r.IntN(2) == 0 { // another to what she liked already
			g.message = c.given[r.IntN(len(c.given))].message
		}
		if c.rued.message != nil && r.IntN(2) == 0 { // what she took back after all
			g, c.rued = c.rued, reaction{}
		}
		c.ask(h, "add_reaction", map[string]any{"message": g.message, "emoji": g.emoji})
		c.given = append(c.given, g)
	case d < 46:
		now := c.watch && d%2 == 0
		if c.watch && !now {
			c.looked = channel
		}
		c.view(h, channel, now)
		fallthrough
	default:
		m := map[string]any{"channel": channel, "text": c.words(h)}
		if len(c.threads) > 0 && d%3 == 0 {
			t := c.threads[r.IntN(len(c.threads))]
			m["channel"], m["thread"] = t.channel, t.element
		}
		if len(c.writers) > 0 && d%5 == 0 {
			m["mentions"] = [][]byte{c.writers[r.IntN(len(c.writers))], c.writers[r.IntN(len(c.writers))]}
		}
		c.ask(h, "send_message", m)
	}
}

// move turns the relation that holds a message in its channel to another, or deletes it. The message itself is not touched.
func (c *chatter) move(h *sim.Hands, message, channel []byte) {
	const inChannel = 2 // which mutation of a message's operation makes that relation
	if h.Rand().IntN(2) == 0 {
		c.ask(h, "graph_move", map[string]any{"type": "in_channel", "from": message, "to": channel})
	} else if n := len(message); n > 0 {
		c.ask(h, "graph_delete", map[string]any{"element": append(message[:n-1:n-1], inChannel)})
	}
}

// moderate edits or deletes a message of anybody, once she has seen any.
func (c *chatter) moderate(h *sim.Hands, channel []byte) {
	r := h.Rand()
	if len(c.seen) == 0 {
		c.view(h, channel, false)
		return
	}
	i := r.IntN(len(c.seen))
	if m := map[string]any{"message": c.seen[i]}; r.IntN(2) == 0 {
		c.ask(h, "delete_message", m)
		c.seen = slices.Delete(c.seen, i, i+1)
	} else {
		m["text"] = c.words(h)
		c.ask(h, "edit_message", m)
	}
}

// doubleClick gives a reaction twice, the second time before anything of the first can be seen, and perhaps takes it back as
// soon; or it takes the last one back that was given so.
func (c *chatter) doubleClick(h *sim.Hands) {
	r := h.Rand()
	if g := c.doubled; g.message != nil {
		c.ask(h, "remove_reaction", map[string]any{"message": g.message, "emoji": g.emoji})
		c.doubled = reaction{}
		return
	}
	c.doubled = reaction{c.seen[r.IntN(len(c.seen))], emojis()[r.IntN(len(emojis()))]}
	for range 2 {
		c.ask(h, "add_reaction", map[string]any{"message": c.doubled.message, "emoji": c.doubled.emoji})
	}
	if r.IntN(2) == 0 {
		c.ask(h, "remove_reaction", map[string]any{"message": c.doubled.message, "emoji": c.doubled.emoji})
		c.doubled = reaction{}
	}
}

// words makes a text that says who wrote it and when, so that no two are alike.
func (c *chatter) words(h *sim.Hands) string {
	r := h.Rand()
	text := fmt.Sprintf("host %d at %v:", h.Host(), h.Time())
	for range 2 + r.IntN(9) {
		text += " " + vocabulary()[r.IntN(len(vocabulary()))]
	}
	return text
}

func emojis() []string { return []string{"👍", "🎉", "❤️", "🤔"} }

func vocabulary() []string {
	return []string{"the", "meeting", "moves", "to", "Thursday", "graph", "review", "is", "open", "please", "read", "draft", "ship",
		"today", "beacon", "holds", "our", "notes", "great", "work", "bug", "in", "the", "editor", "who", "can", "help", "invoice",
		"paid", "urgent", "thanks", "lunch", "at", "noon", "plan", "done"}
}

// view looks into a channel: at all of it, at its latest messages, at a few.
func (c *chatter) view(h *sim.Hands, channel []byte, subscribe bool) {
	m := map[string]any{"channel": channel, "subscribe": subscribe}
	if latest := []int{32, 0, 32, 5}[(int(h.Host())+c.views)%4]; latest > 0 {
		m["last"] = latest
	}
	c.views++
	if subscribe {
		c.watched = m
	}
	c.ask(h, "view_chat", m)
}
