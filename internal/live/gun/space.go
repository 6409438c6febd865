//go:build !wasm

package gun

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Souls that project the space. All souls that do not begin with rootSoul and a slash are free, and so are those below
// a channel's, which a client derives for what it nests there.
const (
	rootSoul      = "lgos"
	chatSoul      = rootSoul + "/chat"
	channelPrefix = chatSoul + "/"
	messagePrefix = rootSoul + "/message/"
)

// soulKind classifies souls. A put writes them in this order, so that what a link needs comes before it.
type soulKind int

const (
	freeKind soulKind = iota
	rootKind
	chatKind
	channelKind
	messageKind
	reservedKind
)

func kindOf(soul string) soulKind {
	channel, inChat := strings.CutPrefix(soul, channelPrefix)
	switch {
	case soul == rootSoul:
		return rootKind
	case soul == chatSoul:
		return chatKind
	case inChat && !strings.Contains(channel, "/"):
		return channelKind
	case strings.HasPrefix(soul, messagePrefix):
		return messageKind
	case !inChat && strings.HasPrefix(soul, rootSoul+"/"):
		return reservedKind
	}
	return freeKind
}

var errNoRole = step.DenyRights.Errorf("the gateway has no role in this space: only an admin can give it one")

// space translates between souls and the requests of the gateway's node. It is not safe for concurrent use.
type space struct {
	ctx      context.Context
	node     *native.Node
	name     string
	identity op.Key

	// What has been read since the last call of forget. Each is nil until it is needed.
	role     *op.Role
	chat     *chat
	bindings *bindings

	signed int // operations since the gateway's start
}

// forget must be called when the graph has changed.
func (s *space) forget() { s.role, s.chat, s.bindings = nil, nil, nil }

func (s *space) ownRole() op.Role {
	if s.role == nil {
		s.role = new(s.node.Role(s.identity))
	}
	return *s.role
}

// read returns a soul's fields. A state is stored with a free soul's field, or is originalState, or is unknown.
func (s *space) read(soul string) (vertex, error) {
	if s.ownRole() == op.None {
		return nil, errNoRole
	}
	switch kindOf(soul) {
	case freeKind:
		return s.readFree(soul)
	case rootKind:
		return s.root(), nil
	case reservedKind:
		return nil, nil
	}
	c, err := s.loadChat()
	if err != nil {
		return nil, err
	}
	return c.read(soul), nil
}

func (s *space) root() vertex {
	return vertex{
		"name": {value: s.name}, "gateway": {value: s.identity.String()}, "role": {value: s.ownRole().String()},
		"chat": {link(chatSoul), originalState},
	}
}

// readFree returns the stored fields of a free soul, under those of the message that was made from it.
func (s *space) readFree(soul string) (vertex, error) {
	v, _, err := s.loadFree(soul)
	if err != nil {
		return nil, err
	}
	m, bound, err := s.boundMessage(soul)
	if !bound {
		return v, err
	}
	for key, f := range m.vertex() {
		stored, has := v[key]
		if has && f.state > 0 { // the client that sent the message has the stored field
			f.state = stored.state
			if f.value != stored.value && stored.state > 0 {
				f.state += tick
			}
		}
		v[key] = f
	}
	return v, nil
}

// update is the progress of one put.
type update struct {
	*space
	writes []*native.Write
}

// apply writes the fields of a put that change something, and stops at the first that is refused.
func (u *update) apply(g graph) error {
	for soul := range g {
		if kindOf(soul) == reservedKind {
			return fmt.Errorf("%s: souls that begin with %s/ are reserved", soul, rootSoul)
		}
		if strings.ContainsAny(soul, "~#") {
			return fmt.Errorf("%s: a soul with ~ or # belongs to SEA, whose signatures and hashes the gateway does not check", soul)
		}
	}
	if u.ownRole() == op.None {
		return errNoRole
	}
	writers := []func(soul, key string, f field) error{u.putFree, u.putRoot, u.putChat, u.putChannel, u.putMessage}
	for kind, write := range writers {
		for _, soul := range sortedKeys(g) {
			if kindOf(soul) != soulKind(kind) {
				continue
			}
			for _, key := range sortedKeys(g[soul]) {
				if err := write(soul, key, g[soul][key]); err != nil {
					return fmt.Errorf("%s.%s: %w", soul, key, err)
				}
			}
		}
	}
	return nil
}

var errReadOnly = errors.New("the field is read-only")

func (u *update) putRoot(_, key string, f field) error {
	if u.root()[key].value != f.value {
		return errReadOnly
	}
	return nil
}

// write signs an operation, and returns the id of the first element that it creates, if any.
func (u *update) write(request string, fields native.Fields) ([]byte, error) {
	w, err := u.node.Write(u.ctx, request, fields)
	if err != nil {
		return nil, err
	}
	u.forget()
	u.signed++
	u.writes = append(u.writes, w)
	return new(op.ElementOf(w.Op, 0))[:], nil
}

// elements returns the result of a request that lists elements.
func (s *space) elements(request string, fields native.Fields) ([][]byte, error) {
	var found struct{ Elements [][]byte }
	err := s.node.Read(s.ctx, request, fields, &found)
	return found.Elements, err
}
