//go:build !wasm

package gun

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const textKey = "text"

// chat is the projection of the space's channels.
type chat struct {
	channels map[string]*channel // by key in chatSoul
	messages map[string]*message // by id in hexadecimal
	original float64             // the state of a field that has its first value: originalState, or 0 if that is uncertain
}

type channel struct {
	id       []byte
	messages map[string]*message // by key in the channel's soul
}

// register is a value that should be a text. A Byzantine author can write any other, which leaves it nil.
type register struct{ text any }

func (r *register) UnmarshalCBOR(b []byte) error {
	var text *string
	if cbor.Unmarshal(b, &text) == nil && text != nil {
		r.text = *text
	}
	return nil
}

// message is a message as view_chat shows it.
type message struct {
	Message, Author []byte
	Clock           uint64
	Text            register
	Edited          bool

	soul      string
	inThread  bool
	thread    any     // its title, or nil
	original  float64 // as in chat
	keyReused bool    // another message may have had its key
}

// vertex returns the fields of a message. One that is deleted or unknown has only a text of null.
func (m *message) vertex() vertex {
	if m == nil {
		return vertex{textKey: {}}
	}
	v := vertex{
		textKey: {value: m.Text.text}, "edited": {value: m.Edited}, "thread": {value: m.thread},
		"author": {hex.EncodeToString(m.Author), m.original}, "clock": {float64(m.Clock), m.original},
	}
	if !m.Edited {
		v[textKey] = field{m.Text.text, m.original}
		v["edited"] = field{false, m.original}
	}
	if !m.inThread {
		v["thread"] = field{nil, m.original}
	}
	return v
}

// channelKey escapes the characters of a channel's name that have a meaning in souls.
func channelKey(name string) string {
	return strings.NewReplacer("%", "%25", "/", "%2F", "#", "%23", "~", "%7E").Replace(name)
}

func (s *space) loadChat() (*chat, error) {
	if s.chat != nil {
		return s.chat, nil
	}
	bound, err := s.loadBindings()
	if err != nil {
		return nil, err
	}
	ids, err := s.elements("list_channels", nil)
	if err != nil {
		return nil, err
	}
	c := &chat{channels: map[string]*channel{}, messages: map[string]*message{}}
	// When an edit or a deletion is invalidated, a field returns to its first value, which must then replace a later one.
	if len(s.node.InspectSpace(step.InspectVoid)) == 0 {
		c.original = originalState
	}
	keyUses := map[string]int{}
	for _, b := range bound.byMessage {
		keyUses[b.Key]++
	}
	for _, id := range ids {
		name, messages, err := s.viewChannel(id)
		if err != nil {
			return nil, err
		}
		key := channelKey(name)
		if c.channels[key] != nil || checkName(channelPrefix+key) != nil || checkName(key) != nil {
			key = hex.EncodeToString(id)
		}
		ch := &channel{id, map[string]*message{}}
		c.channels[key] = ch
		for _, m := range messages {
			id := hex.EncodeToString(m.Message)
			b, ok := bound.byMessage[id]
			// Any member can write a binding, so one must not rename another user's message or hide any.
			if !ok || !bytes.Equal(m.Author, s.identity[:]) || bound.bySoul[b.Soul] != id || ch.messages[b.Key] != nil || kindOf(b.Key) == messageKind {
				b = binding{Key: messagePrefix + id, Soul: messagePrefix + id}
			}
			m.original = c.original
			m.keyReused = keyUses[b.Key] > 1
			m.soul, c.messages[id], ch.messages[b.Key] = b.Soul, m, m
		}
	}
	s.chat = c
	return c, nil
}

// viewChannel returns the name of a channel and its messages, with those in threads.
func (s *space) viewChannel(id []byte) (name string, messages []*message, err error) {
	var view struct {
		Name     register
		Messages []*message
		Threads  []struct {
			Title    register
			Messages []*message
		}
	}
	if err := s.node.Read(s.ctx, "view_chat", native.Fields{"channel": id}, &view); err != nil {
		return "", nil, err
	}
	for _, t := range view.Threads {
		for _, m := range t.Messages {
			m.inThread = true
			m.thread = t.Title.text
		}
		view.Messages = append(view.Messages, t.Messages...)
	}
	name, _ = view.Name.text.(string)
	return name, view.Messages, nil
}

// read returns the fields of the list of channels, of a channel or of a message.
func (c *chat) read(soul string) vertex {
	v := vertex{}
	switch kindOf(soul) {
	case chatKind:
		for key := range c.channels {
			v[key] = field{link(channelPrefix + key), c.original}
		}
	case channelKind:
		if ch := c.channels[strings.TrimPrefix(soul, channelPrefix)]; ch != nil {
			for key, m := range ch.messages {
				f := field{value: link(m.soul)}
				if !m.keyReused {
					f.state = c.original
				}
				v[key] = f
			}
		}
	case messageKind:
		return c.messages[strings.TrimPrefix(soul, messagePrefix)].vertex()
	}
	return v
}

// putChat creates a channel.
func (u *update) putChat(_, key string, f field) error {
	c, err := u.loadChat()
	if err != nil {
		return err
	}
	name, err := url.PathUnescape(key)
	switch {
	case err != nil || channelKey(name) != key:
		return errors.New("in a channel's key, write % / # ~ as %25 %2F %23 %7E, and escape nothing else")
	case f.value != link(channelPrefix+key):
		return fmt.Errorf("the value must be a link to %s; channels cannot be renamed or deleted here", channelPrefix+key)
	case c.channels[key] == nil:
		_, err = u.write("create_channel", native.Fields{"name": name})
	}
	return err
}

var (
	errNoText = errors.New("a message must be a node with a text, as in set({text: 'hello'})")
	// errTextMissing may pass, because a client can send the link to a node before the node.
	errTextMissing = fmt.Errorf("%w, and the linked node has none", errNoText)
)

// putChannel sends the text of a linked free soul as a message, or deletes a message.
func (u *update) putChannel(soul, key string, f field) error {
	c, err := u.loadChat()
	if err != nil {
		return err
	}
	ch := c.channels[strings.TrimPrefix(soul, channelPrefix)]
	if ch == nil {
		return fmt.Errorf("there is no such channel: write through get('%s').get('chat').get(NAME), which creates it", rootSoul)
	}
	target, isLink := f.value.(link)
	switch m := ch.messages[key]; {
	case m == nil && f.value == nil, m != nil && string(target) == m.soul:
		return nil
	case f.value == nil:
		_, err := u.write("delete_message", native.Fields{"message": m.Message})
		return err
	case !isLink:
		return errNoText
	case m != nil:
		return errors.New("the key has another message: put null to delete that, or put its text to edit it")
	}
	return u.send(ch, binding{Key: key, Soul: string(target)})
}

func (u *update) send(ch *channel, b binding) error {
	_, bound, err := u.boundMessage(b.Soul)
	if err != nil {
		return err
	}
	if bound || kindOf(b.Soul) != freeKind || kindOf(b.Key) == messageKind {
		return errors.New("a new message needs a new node and a key of its own, as set makes them")
	}
	v, _, err := u.loadFree(b.Soul)
	if err != nil {
		return err
	}
	text, ok := v[textKey].value.(string)
	if !ok {
		return errTextMissing
	}
	id, err := u.write("send_message", native.Fields{"channel": ch.id, "text": text})
	if err != nil {
		return err
	}
	return u.bind(id, b)
}

func (u *update) putMessage(soul, key string, f field) error {
	c, err := u.loadChat()
	if err != nil {
		return err
	}
	switch m := c.messages[strings.TrimPrefix(soul, messagePrefix)]; {
	case key == textKey:
		return u.edit(m, f.value)
	case m.vertex()[key].value != f.value:
		return errReadOnly
	}
	return nil
}

func (u *update) edit(m *message, value any) (err error) {
	text, ok := value.(string)
	switch {
	case m.vertex()[textKey].value == value:
	case m == nil:
		err = errors.New("the message was deleted, or is not known")
	case !ok:
		err = errors.New("the text must be a string; to delete the message, put null at its key in the channel")
	default:
		_, err = u.write("edit_message", native.Fields{"message": m.Message, "text": text})
	}
	return err
}
