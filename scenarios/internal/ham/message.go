package ham

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
)

// Message is a GUN message that updates one key of one graph node.
type Message struct {
	Soul, Key string // the graph node's name, and the key
	Write
	By string // holder of the certificate that allows the write; empty if none is needed
}

// Bytes encodes the message in GUN's format, except for the certificate. GUN keeps it inside the value, next to a
// signature; here its holder is a separate field.
func (m *Message) Bytes() []byte {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false) // escaping would alter the value
	err := enc.Encode(map[string]any{"by": m.By, "put": map[string]any{m.Soul: map[string]any{
		"_": map[string]any{"#": m.Soul, ">": map[string]float64{m.Key: m.State}}, m.Key: json.RawMessage(m.Value)}}})
	if err != nil {
		panic(err) // the value is not JSON, or the state is not finite
	}
	return b.Bytes()
}

// Parse decodes a message about one key. It rejects what GUN rejects: a node under another node's name, a key without a
// state, and unsupported values. The value's bytes are preserved.
func Parse(b []byte) (m Message, err error) {
	var top struct {
		By  string                                `json:"by"`
		Put map[string]map[string]json.RawMessage `json:"put"`
	}
	if err := json.Unmarshal(b, &top); err != nil {
		return m, fmt.Errorf("ham: not a GUN message: %w", err)
	}
	if len(top.Put) != 1 {
		return m, fmt.Errorf("ham: put has %d nodes, not one", len(top.Put))
	}
	m.By = top.By
	for soul, node := range top.Put {
		var meta struct {
			Soul   string             `json:"#"`
			States map[string]float64 `json:">"`
		}
		if err := json.Unmarshal(node["_"], &meta); err != nil {
			return m, fmt.Errorf("ham: node %q: _: %w", soul, err)
		}
		if meta.Soul != soul {
			return m, fmt.Errorf("ham: node %q calls itself %q", soul, meta.Soul)
		}
		if len(node) != 2 {
			return m, fmt.Errorf("ham: node %q has %d keys, not one", soul, len(node)-1)
		}
		m.Soul = soul
		for key, value := range node {
			if key == "_" {
				continue
			}
			state, ok := meta.States[key]
			if !ok {
				return m, fmt.Errorf("ham: key %q of %q has no state", key, soul)
			}
			if err := validateValue(value); err != nil {
				return m, fmt.Errorf("ham: key %q of %q: %w", key, soul, err)
			}
			m.Key, m.Write = key, Write{value, state}
		}
	}
	return m, nil
}

// validateValue accepts null, booleans, finite numbers, strings, and links to other nodes: {"#": name}.
func validateValue(value json.RawMessage) error {
	switch value[0] {
	case '[':
		return errors.New("a list is not a valid value")
	case '{':
		var link map[string]any
		if err := json.Unmarshal(value, &link); err != nil {
			return err
		}
		if soul, ok := link["#"].(string); !ok || soul == "" || len(link) != 1 {
			return errors.New("an object is not a valid value, unless it is a link")
		}
	case 'n', 't', 'f', '"':
	default:
		if _, err := strconv.ParseFloat(string(value), 64); err != nil {
			return err
		}
	}
	return nil
}
