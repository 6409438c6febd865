package views

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// ChannelQuery is what a view of a channel asks for.
type ChannelQuery struct {
	Channel decode.ElementID
	Latest  int // messages; 0 is all
}

// ChannelView is what a person is shown of a channel (APP-CHAT).
type ChannelView struct {
	Channel  []byte          `cbor:"channel"`
	Name     cbor.RawMessage `cbor:"name"`
	Threads  []ThreadView    `cbor:"threads"`
	Messages []MessageView   `cbor:"messages"` // of no thread
}

type ThreadView struct {
	Thread   []byte          `cbor:"thread"`
	Title    cbor.RawMessage `cbor:"title"`
	Messages []MessageView   `cbor:"messages"`
}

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

// RenderChannel draws a channel, once for all who show the state.
func (y *Graph) RenderChannel(f ChannelQuery) *ChannelView {
	if p := y.shots[f]; p != nil {
		return p
	}
	p := &ChannelView{Channel: f.Channel[:], Name: y.register(f.Channel, "name"), Threads: []ThreadView{}, Messages: []MessageView{}}
	threads := map[decode.ElementID]int{}
	var messages []*Element
	for _, kind := range []string{"Thread", "Message"} {
		for _, id := range y.byType[kind] {
			if !slices.ContainsFunc(y.out[Adjacency{id, "in_channel"}], func(r decode.ElementID) bool { return y.live[r].to == f.Channel }) {
				continue
			}
			if kind == "Message" {
				messages = append(messages, y.live[id])
				continue
			}
			threads[id] = len(p.Threads)
			p.Threads = append(p.Threads, ThreadView{id[:], y.register(id, "title"), []MessageView{}})
		}
	}
	if f.Latest > 0 && len(messages) > f.Latest {
		messages = messages[len(messages)-f.Latest:]
	}
	for _, m := range messages {
		list := &p.Messages
		if r := y.out[Adjacency{m.id, "in_thread"}]; len(r) > 0 {
			if n, here := threads[y.live[r[0]].to]; here {
				list = &p.Threads[n].Messages
			}
		}
		*list = append(*list, y.message(m))
	}
	y.shots[f] = p
	return p
}

func (y *Graph) message(m *Element) MessageView {
	p := MessageView{
		Message: m.id[:], Author: m.made.Author[:], Clock: m.made.Header.Clock, Text: y.register(m.id, "text"),
		Edited: bytes.Equal(y.register(m.id, "edited"), []byte{0xf5}), Mentions: []cbor.RawMessage{}, Reactions: []reactionCount{},
	}
	for _, r := range y.out[Adjacency{m.id, "mentions"}] {
		p.Mentions = append(p.Mentions, y.register(y.live[r].to, "who"))
	}
	var given []cbor.RawMessage
	if set := m.props["reactions"]["set"]; set == nil || cbor.Unmarshal(set, &given) != nil {
		return p
	}
	for _, raw := range given {
		var g struct {
			_     struct{} `cbor:",toarray"`
			Emoji string
			Who   []byte
		}
		if cbor.Unmarshal(raw, &g) != nil {
			continue // a set takes any value
		}
		i, found := slices.BinarySearchFunc(p.Reactions, g.Emoji, func(r reactionCount, emoji string) int { return strings.Compare(r.Emoji, emoji) })
		if !found {
			p.Reactions = slices.Insert(p.Reactions, i, reactionCount{Emoji: g.Emoji})
		}
		p.Reactions[i].Count++
	}
	return p
}

// register is the value of a register, null where there is none.
func (y *Graph) register(id decode.ElementID, prop string) cbor.RawMessage {
	if f := y.live[id]; f != nil && f.props[prop]["register"] != nil {
		return f.props[prop]["register"]
	}
	return cbor.RawMessage{0xf6}
}

// ViewLine is one thing in a picture.
type ViewLine struct {
	what string
	id   []byte
	Body []byte
}

func (l ViewLine) String() string { return fmt.Sprintf("%s %.6x", l.what, l.id) }

// Lines is the picture line by line, without reactions where they cannot be counted by names.
func (p *ChannelView) Lines(guile bool) []ViewLine {
	lines := []ViewLine{{"the name of channel", p.Channel, p.Name}}
	messages := func(all []MessageView) {
		for _, m := range all {
			if guile {
				m.Reactions = nil
			}
			lines = append(lines, ViewLine{"message", m.Message, decode.Encode(m)})
		}
	}
	for _, t := range p.Threads {
		lines = append(lines, ViewLine{"thread", t.Thread, t.Title})
		messages(t.Messages)
	}
	messages(p.Messages)
	return lines
}
