package graphtask

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The state of a sealed space depends on who reads it. The requester therefore pins the key epochs that its user holds
// beside the version, and a worker decrypts exactly the operations under those.

// Epochs returns the key epochs that an input pins.
func (w *Worker) Epochs(prepared []byte) tasks.Epochs {
	var in input
	if codec.Strict.Decode(prepared, &in) != nil {
		return nil
	}
	return in.Epochs
}

// Forget drops what the worker has decrypted of a space.
func (w *Worker) Forget(log *journal.Log) {
	if w.last != nil && w.last.source == log {
		w.last = nil
	}
}

// readableLog is the log of a past state, in which the operations that it has decrypted have their plaintext bodies.
type readableLog struct {
	*journal.Log
	plain map[uint32]*op.Operation
}

// Op implements graph.Log.
func (l readableLog) Op(number uint32) *op.Operation {
	if o := l.plain[number]; o != nil {
		return o
	}
	return l.Log.Op(number)
}

// decrypt returns the plaintext of an entry of the node's replica, or nil unless it is sealed under a pinned epoch
// of the whole space.
func (w *Worker) decrypt(log *journal.Log, e *journal.Entry, epochs []op.Epoch) *op.Operation {
	box, sealed := op.BoxOf(e.Op)
	if !sealed || !box.Scope.IsZero() || !slices.Contains(epochs, box.Epoch) {
		return nil
	}
	return w.cfg.Read(log, e)
}
