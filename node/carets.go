package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/carets"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The methods of host in this file are those that package carets declares.

func (h host) CaretNeighbours(log *journal.Log) []step.Addr {
	return contentHost{h}.ContentNeighbours(log)
}

func (h host) SignCaret(message []byte) []byte {
	return contentHost{h}.SignAsUser(slices.Concat([]byte(carets.SigningContext), message))
}

func (h host) SealLike(log *journal.Log, id op.ID, plaintext []byte) []byte {
	if !module.Sealed(log) {
		return plaintext
	}
	entry, known := log.Get(id)
	if !known {
		return nil
	}
	return h.n.keyring(log).SealAside(entry.Op, plaintext, h.n.out)
}

func (h host) OpenLike(log *journal.Log, sealed []byte) []byte {
	if !module.Sealed(log) {
		return sealed
	}
	return h.n.keyring(log).OpenAside(sealed, h.n.out)
}
