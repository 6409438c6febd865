package recoveryapi

import (
	"bytes"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Host is what the module needs from the node.
type Host interface {
	module.Host
	Effect(*journal.Log) Effect
}

// Effect says which operations of a space take effect.
type Effect struct {
	Rights    *rights.Rights
	Plain     graph.Log         // the operations, decrypted where the node has read them
	Forbidden func(uint32) bool // whether an entry breaks a domain rule
	Changes   uint64            // grows whenever an entry loses or regains its effect, or older ones become readable
	IsMarker  func(rune) bool   // whether a character of a text stands for the beginning of a block

	RefusedByRoom func(uint32) bool // whether an entry is Forbidden because its room does not allow it
}

// Limits of the field "limit".
const (
	defaultLimit = limits.PageItems
	maxLimit     = 200
)

// Module returns the module.
func Module() module.Module {
	m := module.Stateless("recovery", module.Handlers[Host]{"view_invalidated": viewInvalidated})
	m.MinProtocol = wire.V5
	return m
}

func viewInvalidated(h Host, r module.Request) error {
	f := struct {
		codec.Header
		Subscribe bool   `cbor:"subscribe"`
		Offset    uint32 `cbor:"offset"`
		Limit     uint32 `cbor:"limit"`
	}{Limit: defaultLimit}
	err := r.Decode(&f)
	if err != nil {
		return err
	}
	if f.Limit < 1 || f.Limit > maxLimit {
		return r.Wrap(fmt.Errorf("limit %d is not in 1..%d", f.Limit, maxLimit))
	}
	lost := &losses{host: h, log: r.Log}
	window := window{offset: f.Offset, limit: f.Limit}
	if !f.Subscribe {
		lost.update()
		h.Show(r.ID, cbor.RawMessage(codec.EncodeNilAsEmpty(lost.render(window))))
		return nil
	}
	var shown cbor.RawMessage
	return r.Wrap(h.Subscribe(r.ID, func() (any, bool) {
		stale := lost.update()
		if !stale && shown != nil {
			return nil, false
		}
		previous := shown
		shown = codec.EncodeNilAsEmpty(lost.render(window))
		return shown, !bytes.Equal(shown, previous)
	}))
}
