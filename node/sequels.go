package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// One operation cannot be both public and private. A request that needs both commits a sequel together with its first
// operation. Its replies name the first, and each waits until it is true of both.

// pairedWrite is a request with a sequel, until its last reply.
type pairedWrite struct {
	first, sequel op.ID
	unsaved       int
	undurable     int
	denied        bool
}

// AuthorWithSequel implements module.Sequels.
func (h host) AuthorWithSequel(r module.Request, d op.Draft, sequel func(first op.ID) op.Draft) error {
	n := h.n
	if n.awaitsChangeOfReaders(r.Log) {
		return errBehind("who may read this")
	}
	w := &pairedWrite{unsaved: 2, undurable: 2}
	err := n.journal.Together(r.Log, n.out, func() (err error) {
		w.first, err = n.sign(nil, r.Log.ID, &d, r.ID)
		if err != nil {
			return err
		}
		second := sequel(w.first)
		w.sequel, err = n.sign(nil, r.Log.ID, &second, r.ID) // the first may have used up the quota
		return err
	})
	if err != nil {
		return err
	}
	if n.work.pairs == nil {
		n.work.pairs = map[uint64]*pairedWrite{}
	}
	n.work.pairs[r.ID] = w
	return nil
}

// onPairSaved accepts a request once both its operations are saved.
func (n *Node) onPairSaved(request uint64, p *pairedWrite) {
	p.unsaved--
	if p.unsaved == 0 {
		n.reply(request, step.Accepted, map[string]any{"op": p.first[:]})
	}
}

// onPairDurable takes a durable operation of any request. It returns the one that the reply names, the request's last one, and
// whether the reply is due.
func (w *moduleWork) onPairDurable(request uint64, durable op.ID) (named, last op.ID, isDue bool) {
	p := w.pairs[request]
	if p == nil {
		return durable, durable, true
	}
	p.undurable--
	if p.undurable == 0 {
		delete(w.pairs, request)
	}
	return p.first, p.sequel, p.undurable == 0
}

// onPairFailed reports whether a request whose operation could not be saved has yet to be denied.
func (w *moduleWork) onPairFailed(request uint64) (isDue bool) {
	p := w.pairs[request]
	if p == nil {
		return true
	}
	isDue, p.denied = !p.denied, true
	return isDue
}
