package workload

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// chatClient edits and deletes its own messages. It reacts to messages, writes in threads and mentions authors that views
// have shown it.
type chatClient struct {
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
	mine      [][]byte       // its own messages that it has not deleted
	sent      [][]byte       // the same, including the deleted ones
	seen      [][]byte       // its own messages, and those that views have shown
	writers   [][]byte       // the author of each message shown
	views     int            // number of channel views requested
	toWatch   []byte         // a channel to subscribe to at the next operation
	watched   map[string]any // the request of the latest subscription
	added     []reaction
	doubled   reaction // added by a double click and not yet removed
	removed   reaction // the last reaction that it removed
	waiting   int      // operations that wait for the list of channels
}

// thread is a known thread and its channel.
type thread struct{ channel, element []byte }

// reaction is one that the client has added and not asked to remove.
type reaction struct {
	message []byte
	emoji   string
}

func newChatClient(a args) (sim.Person, error) {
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
	return &chatClient{user: u, opens: opens, reacts: a.text("reacts") == "true", watch: a.text("watch") == "yes", moderates: a.text("moderates") == "yes", rename: rename, twice: twice, refile: refile}, err
}

func (c *chatClient) Wake(_ step.Now, h *sim.Hands) {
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

func (c *chatClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.answered(r)
	switch {
	case r.Status == step.Shown && do == "list_channels":
		var v struct {
			Elements [][]byte `cbor:"elements"`
		}
		if cbor.Unmarshal(r.Body, &v) != nil || len(v.Elements) == 0 {
			if c.fallback && !c.moderates && c.waiting > 0 {
				c.openOwnChannel(h)
			} else if c.waiting > 0 && h.Time() < h.Calm() {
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
		c.remember(r.Body)
	case r.Status == step.Accepted:
		id, ok := operationID(r)
		if !ok {
			return
		}
		element := append(id[:], 0)
		switch do {
		case "create_channel":
			if c.fallback && c.waiting > 0 {
				c.ask(h, "list_channels", nil)
			}
		case "send_message":
			c.mine, c.sent = append(c.mine, element), append(c.sent, element)
			c.seen = append(c.seen, element)
			if c.watched != nil && h.Rand().IntN(3) == 0 { // as from a second window, before the first can show the message
				c.ask(h, "view_chat", c.watched)
			}
		}
	}
}

// openOwnChannel creates a channel for the operations that wait, unless such a request is under way.
func (c *chatClient) openOwnChannel(h *sim.Hands) {
	if !c.awaits("create_channel") {
		c.ask(h, "create_channel", map[string]any{"name": fmt.Sprintf("channel of host %d", h.Host()) + c.canary(h)})
	}
}

// maxSeen is the number of messages and threads that a client remembers from views.
const maxSeen = 64

// remember records the messages and threads of a view. Once it has enough it skips decoding, because a subscription
// delivers views often.
func (c *chatClient) remember(body []byte) {
	if len(c.seen) >= maxSeen {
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
		if len(c.threads) < maxSeen {
			c.threads = append(c.threads, thread{v.Channel, t.Thread})
		}
		v.Messages = append(v.Messages, t.Messages...)
	}
	for _, m := range v.Messages {
		if len(c.seen) < maxSeen {
			c.seen, c.writers = append(c.seen, m.Message), append(c.writers, m.Author)
		}
	}
}

// act performs one random operation among those that are possible now.
func (c *chatClient) act(h *sim.Hands) {
	r := h.Rand()
	if c.toWatch != nil {
		c.view(h, c.toWatch, true)
		c.toWatch = nil
	}
	channel := c.channels[r.IntN(len(c.channels))]
	if c.rename > 0 && r.Float64() < c.rename {
		if n := len(c.threads); n > 0 && r.IntN(4) == 0 { // the messages of a deleted thread move to its channel
			c.ask(h, "graph_delete", map[string]any{"element": c.threads[n-1].element})
			c.threads = c.threads[:n-1]
			return
		}
		c.ask(h, "graph_set", map[string]any{"element": channel, "prop": "name", "value": "renamed by " + c.words(h)})
		if c.moderates {
			c.view(h, channel, false) // to learn of new threads
		}
		return
	}
	if c.moderates {
		c.moderate(h, channel)
		return
	}
	if c.twice > 0 && c.reacts && len(c.seen) > 0 && r.Float64() < c.twice {
		c.doubleClick(h)
		return
	}
	if c.refile > 0 && len(c.seen) > 0 && r.Float64() < c.refile {
		messages := c.sent
		if len(messages) == 0 || r.IntN(4) == 0 { // only an admin may move those of others
			messages = c.seen
		}
		c.move(h, messages[r.IntN(len(messages))], channel)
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
	case d < 26 && len(c.added) > 0:
		i := r.IntN(len(c.added))
		c.removed = c.added[i]
		c.ask(h, "remove_reaction", map[string]any{"message": c.removed.message, "emoji": c.removed.emoji})
		c.added = slices.Delete(c.added, i, i+1)
	case d < 36 && c.reacts && len(c.seen) > 0:
		g := reaction{c.seen[r.IntN(len(c.seen))], spelledBy(h.Host(), emojis()[r.IntN(len(emojis()))])}
		if len(c.added) > 0 && r.IntN(2) == 0 { // a second reaction to the same message
			g.message = c.added[r.IntN(len(c.added))].message
		}
		if c.removed.message != nil && r.IntN(2) == 0 { // add a removed reaction again
			g, c.removed = c.removed, reaction{}
		}
		c.ask(h, "add_reaction", map[string]any{"message": g.message, "emoji": g.emoji})
		c.added = append(c.added, g)
	case d < 46:
		now := c.watch && d%2 == 0
		if c.watch && !now {
			c.toWatch = channel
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

// move redirects or deletes the relation that puts a message in its channel, without touching the message.
func (c *chatClient) move(h *sim.Hands, message, channel []byte) {
	const inChannel = 2 // index of the mutation that creates that relation in the message's operation
	if h.Rand().IntN(2) == 0 {
		c.ask(h, "graph_move", map[string]any{"type": "in_channel", "from": message, "to": channel})
	} else if n := len(message); n > 0 {
		c.ask(h, "graph_delete", map[string]any{"element": append(message[:n-1:n-1], inChannel)})
	}
}

// moderate edits or deletes anyone's message, or views a channel if the client has seen none yet.
func (c *chatClient) moderate(h *sim.Hands, channel []byte) {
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

// doubleClick adds a reaction twice, the second time before the first is visible, and may remove it just as quickly. If
// the last double click has not been undone, it removes that reaction instead.
func (c *chatClient) doubleClick(h *sim.Hands) {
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

// words returns a text that is unique, because it names its host and time.
func (c *chatClient) words(h *sim.Hands) string {
	r := h.Rand()
	text := fmt.Sprintf("host %d at %v:", h.Host(), h.Time())
	for range 2 + r.IntN(9) {
		text += " " + vocabulary()[r.IntN(len(vocabulary()))]
	}
	return text + c.canary(h)
}

// spelledBy returns a word or an emoji as the keyboard of a host types it. Every third has other forms, which mean the same.
func spelledBy(host sim.HostID, text string) string {
	if host%3 != 2 {
		return text
	}
	return strings.NewReplacer("\uFE0F", "", "ee", "ÉE", "o", "o\u0308").Replace(text)
}

func emojis() []string { return []string{"👍", "🎉", "❤️", "🤔"} }

func vocabulary() []string {
	return []string{"the", "meeting", "moves", "to", "Thursday", "graph", "review", "is", "open", "please", "read", "draft", "ship",
		"today", "beacon", "holds", "our", "notes", "great", "work", "bug", "in", "the", "editor", "who", "can", "help", "invoice",
		"paid", "urgent", "thanks", "lunch", "at", "noon", "plan", "done"}
}

// view requests a channel's view. Successive calls ask for the last 32 messages, all of them, or the last 5.
func (c *chatClient) view(h *sim.Hands, channel []byte, subscribe bool) {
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
