package byzantine

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// LyingWorker corrupts the results of the tasks that it runs, each worker in a different way (SEC-3).
type LyingWorker struct{}

func (*LyingWorker) Kind() string { return "lying-worker" }

func (*LyingWorker) Lies() []string { return []string{"wrong result"} }

func (*LyingWorker) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &worker{inputs: map[uint64][]byte{}, independent: true} })
}

// Colluder returns, for each task, the same wrong result as all other Colluders in the run.
type Colluder struct{}

func (*Colluder) Kind() string { return "colluder" }

func (*Colluder) Lies() []string { return []string{"colluded result"} }

func (*Colluder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &worker{inputs: map[uint64][]byte{}} })
}

type worker struct {
	independent bool // its wrong result is unique, not the one shared by all Colluders
	inputs      map[uint64][]byte
	altered     bool
}

func (w *worker) input(l *wrapper, in step.Input) step.Input {
	done, ok := in.(*step.JobDone)
	if !ok {
		return in
	}
	if _, task := w.inputs[done.ID]; !task || done.Err != "" {
		delete(w.inputs, done.ID)
		return in
	}
	action := *done
	if w.independent {
		action.Out = corruptByHost(done.Out, l.env.Host)
	} else {
		action.Out = flipBit(done.Out, w.inputs[done.ID], binary.BigEndian.AppendUint64([]byte("colluders"), uint64(l.env.Seed)))
	}
	delete(w.inputs, done.ID)
	w.altered = true
	return &action
}

// corruptByHost XORs a result with the Gray code of twice the host's number. For results of four bytes or more, no two
// hosts produce the same output, even by chance. Nor does any match the Colluders', since these codes flip at least two
// bits and flipBit flips one.
func corruptByHost(out []byte, h sim.HostID) []byte {
	out = bytes.Clone(out)
	if len(out) == 0 {
		return []byte{byte(h)}
	}
	for i, b := range binary.BigEndian.AppendUint32(nil, uint32(h)^uint32(h)<<1) {
		out[i%len(out)] ^= b
	}
	return out
}

// flipBit flips one bit of a result, chosen by the task's input and the salt, so that the result stays well-formed.
func flipBit(out, input, salt []byte) []byte {
	out = bytes.Clone(out)
	if len(out) == 0 {
		return []byte{1}
	}
	h := sha256.Sum256(append(bytes.Clone(salt), input...))
	out[binary.BigEndian.Uint64(h[:])%uint64(len(out))] ^= 1 << (h[8] % 8)
	return out
}

func (w *worker) effect(_ *wrapper, e step.Effect, _ *step.Effects) bool {
	if r, ok := e.(*step.Run); ok && r.Kernel != step.Fetch {
		w.inputs[r.ID] = r.Input
	}
	return false
}

func (w *worker) after(_ *wrapper, _ step.Input, out *step.Effects) {
	if w.altered {
		kind := "wrong result"
		if !w.independent {
			kind = "colluded result"
		}
		noteByzantine(out, kind, -1)
		w.altered = false
	}
}
