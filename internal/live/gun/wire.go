//go:build !wasm

package gun

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// link is a value that refers to the node with a soul. The other values are nil, bool, float64 and string.
type link string

func (l link) MarshalJSON() ([]byte, error) { return json.Marshal(map[string]string{"#": string(l)}) }

// field is a value with its state, which is GUN's timestamp in milliseconds. A state of 0 is unknown.
type field struct {
	value any
	state float64
}

// vertex is what GUN calls a node: its fields by key.
type vertex map[string]field

// graph holds vertices by soul.
type graph map[string]vertex

// request is one message of a client. At most one of get, put, hello and err is set; if none is, it needs no reply.
type request struct {
	id    string
	get   *lookup
	put   graph
	hello bool
	err   error // why the message is refused
}

// lookup asks for one key of a vertex, or for all if the key is empty.
type lookup struct{ soul, key string }

// parseFrame decodes a WebSocket message, which is one message of GUN or an array of them.
func parseFrame(b []byte) ([]request, error) {
	if depth(b) > maxDepth {
		return nil, fmt.Errorf("the JSON is nested more than %d deep", maxDepth)
	}
	batch := []json.RawMessage{b}
	if bytes.HasPrefix(b, []byte("[")) {
		if err := json.Unmarshal(b, &batch); err != nil {
			return nil, fmt.Errorf("invalid JSON: %w", err)
		}
	}
	if len(batch) > maxBatch {
		return nil, fmt.Errorf("a batch has %d messages; the limit is %d", len(batch), maxBatch)
	}
	requests := make([]request, len(batch))
	for i, raw := range batch {
		var m map[string]any // a struct would match keys in any case
		if err := json.Unmarshal(raw, &m); err != nil || m == nil {
			return nil, errors.New("a message must be a JSON object")
		}
		id, ok := m["#"].(string)
		if !ok && m["#"] != nil || len(id) > maxName {
			return nil, fmt.Errorf("the id # of a message must be a string of at most %d bytes", maxName)
		}
		requests[i] = parseMessage(id, m)
	}
	return requests, nil
}

// depth returns how deeply the brackets outside of strings are nested.
func depth(b []byte) (deepest int) {
	level, inString := 0, false
	for i := 0; i < len(b); i++ {
		switch c := b[i]; {
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '{' || c == '[':
			level++
			deepest = max(deepest, level)
		case c == '}' || c == ']':
			level--
		}
	}
	return deepest
}

func parseMessage(id string, m map[string]any) request {
	r := request{id: id}
	switch {
	case m["@"] != nil: // a reply, and the gateway asks nothing
	case m["dam"] != nil:
		r.hello = m["dam"] == "?"
	case m["put"] != nil:
		r.put, r.err = parsePut(m["put"])
	case m["get"] != nil:
		r.get, r.err = parseGet(m["get"])
	}
	return r
}

func parseGet(v any) (*lookup, error) {
	get, _ := v.(map[string]any)
	soul, ok := get["#"].(string)
	if !ok {
		return nil, errors.New("get: # must be a soul; the gateway does not search souls")
	}
	if err := checkName(soul); err != nil {
		return nil, fmt.Errorf("get: soul %w", err)
	}
	key, _ := get["."].(string) // a range of keys gets the whole node, which the client filters
	return &lookup{soul, key}, nil
}

func parsePut(v any) (graph, error) {
	nodes, ok := v.(map[string]any)
	if !ok {
		return nil, errors.New("put must be an object of nodes by soul")
	}
	g, fields := graph{}, 0
	for _, soul := range sortedKeys(nodes) {
		if err := checkName(soul); err != nil {
			return nil, fmt.Errorf("put: soul %w", err)
		}
		v, err := parseVertex(soul, nodes[soul])
		if err != nil {
			return nil, fmt.Errorf("put: node %q: %w", soul, err)
		}
		if fields += len(v); fields > maxPutFields {
			return nil, fmt.Errorf("put: more than %d fields; split it", maxPutFields)
		}
		if len(v) > 0 {
			g[soul] = v
		}
	}
	return g, nil
}

func parseVertex(soul string, raw any) (vertex, error) {
	node, _ := raw.(map[string]any)
	meta, _ := node["_"].(map[string]any)
	if meta["#"] != soul {
		return nil, errors.New("its _ must hold its soul as #")
	}
	states, _ := meta[">"].(map[string]any)
	v := vertex{}
	for _, key := range sortedKeys(node) {
		if key == "_" {
			continue
		}
		if err := checkName(key); err != nil {
			return nil, fmt.Errorf("key %w", err)
		}
		state, _ := states[key].(float64)
		if state <= 0 {
			return nil, fmt.Errorf("key %q needs a positive state in _.>", key)
		}
		value, err := parseValue(node[key])
		if err != nil {
			return nil, fmt.Errorf("key %q: %w", key, err)
		}
		v[key] = field{value, state}
	}
	return v, nil
}

func parseValue(v any) (any, error) {
	switch v := v.(type) {
	case nil, bool, float64:
		return v, nil
	case string:
		if len(v) > maxText {
			return nil, fmt.Errorf("the text has %d bytes; the limit is %d", len(v), maxText)
		}
		return v, nil
	case map[string]any:
		if soul, ok := v["#"].(string); ok && len(v) == 1 {
			if err := checkName(soul); err != nil {
				return nil, fmt.Errorf("the link's soul %w", err)
			}
			return link(soul), nil
		}
	}
	return nil, errors.New("a value must be null, a boolean, a number, a text or a link")
}

// checkName checks a soul or a key. Clients keep both as properties of plain objects, where two names are special.
func checkName(name string) error {
	switch {
	case name == "" || len(name) > maxName:
		return fmt.Errorf("%.40q must have 1 to %d bytes", name, maxName)
	case name == "_" || name == "__proto__":
		return fmt.Errorf("%q is reserved", name)
	}
	return nil
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// putMessages returns messages that carry a vertex, each with a limited number of fields.
func putMessages(soul string, v vertex) (messages []map[string]any) {
	for keys := range slices.Chunk(sortedKeys(v), maxPutFields) {
		states := map[string]float64{}
		node := map[string]any{"_": map[string]any{"#": soul, ">": states}}
		for _, key := range keys {
			node[key], states[key] = v[key].value, v[key].state
		}
		messages = append(messages, map[string]any{"put": map[string]any{soul: node}})
	}
	return messages
}
