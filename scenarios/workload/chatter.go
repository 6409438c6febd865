package workload

import (
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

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
		_, c.opened = c.ask(h, "create_channel", map[string]any{"name": fmt.Sprintf("channel of host %d", h.Host()) + c.canary(h)})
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
		c.ask(h, "create_thread", map[string]any{"channel": channel, "title": fmt.Sprintf("thread %d of host %d", d, h.Host()) + c.canary(h)})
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
	return text + c.canary(h)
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
