//go:build !wasm

package gun

import (
	"encoding/hex"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// A client chooses the key and the soul of a message that it sends. An element of bindingsType remembers them, so that
// the client does not get its message a second time under another key. Its map bindingsProp holds [key, soul] by the
// message's id in hexadecimal.
const (
	bindingsType = "GunBindings"
	bindingsProp = "messages"
)

type binding struct {
	_         struct{} `cbor:",toarray"`
	Key, Soul string
}

type bindings struct {
	element   []byte // nil if there is none yet
	byMessage map[string]binding
	bySoul    map[string]string // the message's id
}

func (s *space) loadBindings() (*bindings, error) {
	if s.bindings != nil {
		return s.bindings, nil
	}
	elements, err := s.elements("find", native.Fields{"type": bindingsType})
	if err != nil {
		return nil, err
	}
	all := &bindings{byMessage: map[string]binding{}, bySoul: map[string]string{}}
	for _, all.element = range slices.Backward(elements) {
		entries, err := s.entries(all.element, bindingsProp)
		if err != nil {
			return nil, err
		}
		for _, id := range sortedKeys(entries) {
			var b binding
			if cbor.Unmarshal(entries[id], &b) == nil && checkName(b.Key) == nil && checkName(b.Soul) == nil && kindOf(b.Soul) == freeKind {
				all.byMessage[id], all.bySoul[b.Soul] = b, id
			}
		}
	}
	s.bindings = all
	return all, nil
}

// boundMessage reports whether a free soul became a message, and returns that message unless it was deleted.
func (s *space) boundMessage(soul string) (m *message, bound bool, err error) {
	all, err := s.loadBindings()
	if err != nil || all.bySoul[soul] == "" {
		return nil, false, err
	}
	c, err := s.loadChat()
	if err != nil {
		return nil, false, err
	}
	m = c.messages[all.bySoul[soul]]
	return m, m == nil || m.soul == soul, nil
}

func (u *update) bind(message []byte, b binding) error {
	all, err := u.loadBindings()
	if err != nil {
		return err
	}
	element := all.element
	if element == nil {
		if element, err = u.write("graph_create", native.Fields{"type": bindingsType}); err != nil {
			return err
		}
	}
	_, err = u.write("map_put", native.Fields{"element": element, "prop": bindingsProp, "key": hex.EncodeToString(message), "value": b})
	return err
}
