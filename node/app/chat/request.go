package chat

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Limits on user input, in bytes except for MaxMentions. A register's value cannot exceed op.MaxValue.
const (
	MaxName     = 256
	MaxText     = 4000
	MaxEmoji    = 32
	MaxMentions = mention.Max
)

// request holds the fields of all chat requests; each request takes some of them and rejects the others.
type request struct {
	codec.Header
	Name      *string  `cbor:"name"`
	Title     *string  `cbor:"title"`
	Text      *string  `cbor:"text"`
	Emoji     *string  `cbor:"emoji"`
	Channel   []byte   `cbor:"channel"`
	Thread    []byte   `cbor:"thread"`
	Message   []byte   `cbor:"message"`
	Mentions  [][]byte `cbor:"mentions"`
	Subscribe *bool    `cbor:"subscribe"`
	Last      *uint32  `cbor:"last"`
}

// schema returns the required and the optional fields of a request, or nil for an unknown request.
func schema(do string) (required, optional []string) {
	switch do {
	case "create_channel":
		return []string{"name"}, nil
	case "create_thread":
		return []string{"channel", "title"}, nil
	case "send_message":
		return []string{"channel", "text"}, []string{"thread", "mentions"}
	case "edit_message":
		return []string{"message", "text"}, []string{"mentions"}
	case "delete_message":
		return []string{"message"}, nil
	case "add_reaction", "remove_reaction":
		return []string{"message", "emoji"}, nil
	case "view_chat":
		return []string{"channel"}, []string{"subscribe", "last"}
	}
	return nil, nil
}

// decode decodes and validates a request. Its errors are shown to the user.
func decode(do string, body []byte) (*request, error) {
	r := &request{}
	if err := codec.AnyCase.Decode(body, r); err != nil {
		return nil, fmt.Errorf("%s: %w", do, err)
	}
	required, optional := schema(do)
	present := r.present()
	for _, f := range required {
		if !present[f] {
			return nil, fmt.Errorf("%s needs %s", do, f)
		}
		delete(present, f)
	}
	for _, f := range optional {
		delete(present, f)
	}
	for _, f := range fieldNames() {
		if present[f] {
			return nil, fmt.Errorf("%s takes no %s", do, f)
		}
	}
	return r, r.checkSizes()
}

// fieldNames lists the fields that schema refers to, in the order in which they are checked.
func fieldNames() []string {
	return []string{"name", "title", "text", "emoji", "channel", "thread", "message", "mentions", "subscribe", "last"}
}

// present returns the set of fields that the request has.
func (r *request) present() map[string]bool {
	given := [...]bool{r.Name != nil, r.Title != nil, r.Text != nil, r.Emoji != nil, r.Channel != nil, r.Thread != nil, r.Message != nil,
		r.Mentions != nil, r.Subscribe != nil, r.Last != nil}
	m := map[string]bool{}
	for i, f := range fieldNames() {
		if given[i] {
			m[f] = true
		}
	}
	return m
}

// checkSizes checks the lengths of ids, texts and mentions.
func (r *request) checkSizes() error {
	for _, e := range [...]struct {
		name string
		id   []byte
	}{{"channel", r.Channel}, {"thread", r.Thread}, {"message", r.Message}} {
		if e.id != nil && len(e.id) != len(op.Element{}) {
			return fmt.Errorf("%s is not an element id of %d bytes", e.name, len(op.Element{}))
		}
	}
	for _, t := range [...]struct {
		name  string
		text  *string
		limit int
	}{{"name", r.Name, MaxName}, {"title", r.Title, MaxName}, {"text", r.Text, MaxText}, {"emoji", r.Emoji, MaxEmoji}} {
		switch {
		case t.text == nil:
		case *t.text == "":
			return fmt.Errorf("%s is empty", t.name)
		case len(*t.text) > t.limit:
			return fmt.Errorf("%s is over %d bytes", t.name, t.limit)
		}
	}
	if len(r.Mentions) > MaxMentions {
		return fmt.Errorf("over %d mentions", MaxMentions)
	}
	for _, m := range r.Mentions {
		if len(m) != len(op.Key{}) {
			return errors.New("a mention is not an identity key")
		}
	}
	return nil
}
