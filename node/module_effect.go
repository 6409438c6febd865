package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/api/recoveryapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// Effect implements recoveryapi.Host.
func (h host) Effect(log *journal.Log) recoveryapi.Effect {
	n := h.n
	return recoveryapi.Effect{
		Rights: n.rights, Plain: n.decrypted(log), Forbidden: n.enforcers[log].Forbidden, Changes: n.effectChanges,
		IsMarker: document.IsMarker, RefusedByRoom: n.enforcers[log].RefusedByRoom,
	}
}

// Effect implements recoveryapi.Host.
func (h *readOnlyHost) Effect(log *journal.Log) recoveryapi.Effect { return host{h.n}.Effect(log) }
