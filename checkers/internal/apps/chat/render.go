package chat

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// ChannelQuery is what a view of a channel asks for.
type ChannelQuery struct {
	Channel   decode.ElementID
	Latest    int // how many of the latest messages; 0 means all
	Subscribe bool
}

// ChannelView is a channel as a client sees it (APP-CHAT).
type ChannelView struct {
	Channel  []byte          `cbor:"channel"`
	Name     cbor.RawMessage `cbor:"name"`
	Deleted  bool            `cbor:"deleted,omitempty"`
	Threads  []ThreadView    `cbor:"threads"`
	Messages []MessageView   `cbor:"messages"` // those in no thread
}

// ThreadView is a thread in a ChannelView.
type ThreadView struct {
	Thread   []byte          `cbor:"thread"`
	Title    cbor.RawMessage `cbor:"title"`
	Messages []MessageView   `cbor:"messages"`
}

// MessageView is a message in a ChannelView.
type MessageView struct {
	Message   []byte            `cbor:"message"`
	Author    []byte            `cbor:"author"`
	Clock     uint64            `cbor:"clock"`
	Text      cbor.RawMessage   `cbor:"text"`
	Edited    bool              `cbor:"edited"`
	Mentions  []cbor.RawMessage `cbor:"mentions"`
	Reactions []reactionCount   `cbor:"reactions"`
}

type reactionCount struct {
	_     struct{} `cbor:",toarray"`
	Emoji string
	Count int
}

// renderChannel returns the view of a channel. The result is cached for all replicas that share the state.
func renderChannel(g *views.Graph, q ChannelQuery) *ChannelView {
	if view, cached := g.Rendered[q].(*ChannelView); cached {
		return view
	}
	view := &ChannelView{
		Channel: q.Channel[:], Name: g.Register(q.Channel, "name"), Threads: []ThreadView{}, Messages: []MessageView{},
	}
	if view.Deleted = g.Deleted(q.Channel) && !g.IgnoresDeleted; view.Deleted {
		return view
	}
	threads := map[decode.ElementID]int{}
	var messages []decode.ElementID
	toChannel := func(r decode.ElementID) bool { return g.Target(r) == q.Channel }
	for _, kind := range []string{"Thread", "Message"} {
		for _, id := range g.ByType(kind) {
			if !slices.ContainsFunc(g.Outgoing(id, "in_channel"), toChannel) {
				continue
			}
			if kind == "Message" {
				messages = append(messages, id)
				continue
			}
			threads[id] = len(view.Threads)
			view.Threads = append(view.Threads, ThreadView{id[:], g.Register(id, "title"), []MessageView{}})
		}
	}
	messages = g.ByTime(messages)
	if q.Latest > 0 && len(messages) > q.Latest {
		messages = messages[len(messages)-q.Latest:]
	}
	for _, m := range messages {
		list := &view.Messages
		if r := g.Outgoing(m, "in_thread"); len(r) > 0 {
			if n, found := threads[g.Target(r[0])]; found {
				list = &view.Threads[n].Messages
			}
		}
		*list = append(*list, renderMessage(g, m))
	}
	g.Rendered[q] = view
	return view
}

func renderMessage(g *views.Graph, m decode.ElementID) MessageView {
	creator := g.Creator(m)
	view := MessageView{
		Message: m[:], Author: creator.User[:], Clock: creator.Header.Clock, Text: g.Register(m, "text"),
		Edited:   bytes.Equal(g.Register(m, "edited"), []byte{0xf5}),
		Mentions: []cbor.RawMessage{}, Reactions: []reactionCount{},
	}
	for _, r := range g.Outgoing(m, "mentions") {
		view.Mentions = append(view.Mentions, g.Register(g.Target(r), "who"))
	}
	users, replaced := apps.EditedMentions(g, m)
	if replaced {
		view.Mentions = []cbor.RawMessage{}
		for _, who := range users {
			view.Mentions = append(view.Mentions, decode.Encode(who[:]))
		}
	}
	var reactions []cbor.RawMessage
	if set := g.Value(m, "reactions", "set"); set == nil || cbor.Unmarshal(set, &reactions) != nil {
		return view
	}
	counted := map[[2]string]bool{}
	key := func(emoji string) string { return views.EmojiKey(emoji, g.Folds()) }
	for _, raw := range reactions {
		var reaction struct {
			_     struct{} `cbor:",toarray"`
			Emoji string
			Who   []byte
		}
		if cbor.Unmarshal(raw, &reaction) != nil {
			continue // the set may contain any value
		}
		i := slices.IndexFunc(view.Reactions, func(r reactionCount) bool { return key(r.Emoji) == key(reaction.Emoji) })
		if i < 0 {
			i = len(view.Reactions)
			view.Reactions = append(view.Reactions, reactionCount{})
		}
		shown := &view.Reactions[i]
		if len(reaction.Emoji) > len(shown.Emoji) || len(reaction.Emoji) == len(shown.Emoji) && reaction.Emoji > shown.Emoji {
			shown.Emoji = reaction.Emoji
		}
		pair := [2]string{key(reaction.Emoji), string(reaction.Who)} // null and "" are the same emoji
		if !counted[pair] {
			shown.Count++
		}
		counted[pair] = true
	}
	slices.SortFunc(view.Reactions, func(a, b reactionCount) int { return strings.Compare(a.Emoji, b.Emoji) })
	return view
}

// ViewLine is one item of a channel view: its name, a thread or a message.
type ViewLine struct {
	what string
	id   []byte
	Body []byte
}

func (l ViewLine) String() string { return fmt.Sprintf("%s %.6x", l.what, l.id) }

// Lines flattens a view for comparison. omitReactions is for states in which reactions cannot be counted by author.
func (view *ChannelView) Lines(omitReactions bool) []ViewLine {
	lines := []ViewLine{{"the name of channel", view.Channel, view.Name}}
	if view.Deleted {
		lines = append(lines, ViewLine{"the deletion of channel", view.Channel, nil})
	}
	messages := func(all []MessageView) {
		for _, m := range all {
			if omitReactions {
				m.Reactions = nil
			}
			lines = append(lines, ViewLine{"message", m.Message, decode.Encode(m)})
		}
	}
	for _, t := range view.Threads {
		lines = append(lines, ViewLine{"thread", t.Thread, t.Title})
		messages(t.Messages)
	}
	messages(view.Messages)
	return lines
}
