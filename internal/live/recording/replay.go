package recording

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/diskimage"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Options control a replay. The zero value replays every whole step.
type Options struct {
	// Until is the number of the input to stop after, if not 0. It may name an unfinished step, which is otherwise left
	// out because it might not return.
	Until uint32
	// Each is called after every step, with effects that are valid during the call. An error ends the replay.
	Each func(e *Entry, effects []step.Effect) error
}

// Result is the outcome of a replay.
type Result struct {
	Header
	Steps      uint32         // that were replayed
	Digest     sim.HostDigest // after them
	Last       *Entry         // the last of them, or nil
	Differs    *Entry         // the last of them, if its result is not the recorded one; otherwise nil
	Unfinished *Entry         // the input that was left out at the end, or nil
	Panic      *Panic         // of the last step of the replay, or nil
	End        End            // 0 if the replay stopped before the end
	Effects    []step.Effect  // of the last step of the replay
	Node       *Node

	disk diskimage.Image
}

// Replay gives the recorded inputs to a new node, and stops after the first step whose digest differs. An error means
// that the file is not a valid recording. A torn tail is no error.
func Replay(in io.Reader, o Options) (*Result, error) {
	r, err := newReader(in)
	if err != nil {
		return nil, err
	}
	p, err := r.header.NewProcess()
	if err != nil {
		return nil, fmt.Errorf("header: setup: %w", err)
	}
	return replay(r, Wrap(p), o)
}

// LastInputBy returns the number of the last input that a replay takes up to some time, or 0 if there is none.
func LastInputBy(in io.Reader, at time.Duration) (last uint32, err error) {
	past := errors.New("past the time")
	_, err = Replay(in, Options{Each: func(e *Entry, _ []step.Effect) error {
		if e.Key.At > at {
			return past
		}
		last = e.Key.N
		return nil
	}})
	if errors.Is(err, past) {
		return last, nil
	}
	return last, err
}

// NewProcess returns the recorded node before its boot.
func (h *Header) NewProcess() (sim.Process, error) { return newProcess(&h.Setup, nil) }

func replay(r *reader, n *Node, o Options) (*Result, error) {
	res := &Result{Header: r.header, Node: n, Digest: n.Digest()}
	for {
		e, err := r.next()
		if err != nil {
			return nil, err
		}
		if e == nil || e.Unfinished && e.Key.N != o.Until {
			res.Unfinished, res.End = e, r.end
			return res, nil
		}
		e.Before, n.next = n.player.Running(), e.Next
		effects, err := n.Step(e.Now, e.In)
		if err != nil && !errors.As(err, &res.Panic) {
			return nil, err
		}
		res.Steps, res.Digest, res.Last = e.Key.N, n.Digest(), e
		res.Effects = effects
		res.disk.Step(e.In, effects)
		if o.Each != nil {
			if err := o.Each(e, effects); err != nil {
				return nil, err
			}
		}
		if !e.Unfinished && (res.Digest != e.Digest || e.Panicked != (res.Panic != nil)) {
			res.Differs = e
		}
		if res.Differs != nil || e.Key.N == o.Until {
			return res, nil
		}
	}
}

// View returns the node after the last step of the replay, as the only host of a run.
func (r *Result) View() sim.View { return r.disk.View(r.Node.player, 1, false) }
