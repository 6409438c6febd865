package byzantine

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// dripper is a Boaster that supplies what it is asked for, but only one frame of operations or of a file at a time, each just
// before the least timeout. It hopes that its victim takes it for a slow link, and asks nobody else.
type dripper struct {
	held      []step.Send // oldest first
	isDripped bool        // the timer is set
}

const (
	dripInterval = 1900 * time.Millisecond
	drippedFrame = "drip"
)

// input makes the wrapped node answer each pull in its smallest frames.
func (*dripper) input(_ *wrapper, in step.Input) step.Input {
	p, isPacket := in.(*step.Packet)
	if !isPacket || wire.Class(p.Bytes) != wire.ClassPull {
		return in
	}
	f, err := wire.Decode(wire.Newest, p.Bytes, &wire.Holder{})
	if err != nil {
		return in
	}
	f.(*wire.Pull).Gently = true
	gentle := *p
	gentle.Bytes = wire.Append(nil, wire.V3, f)
	return &gentle
}

func (s *dripper) effect(_ *wrapper, e step.Effect, _ *step.Effects) (isTaken bool) {
	send, isSend := e.(*step.Send)
	if !isSend || !isSupply(send) && wire.Class(send.Bytes) != wire.ClassProgress {
		return false
	}
	s.held = append(s.held, step.Send{Conn: send.Conn, Channel: send.Channel, Bytes: bytes.Clone(send.Bytes)})
	return true
}

func (s *dripper) after(_ *wrapper, in step.Input, out *step.Effects) {
	timer, isTimer := in.(*step.Timer)
	isDue := isTimer && timer.ID == strategyTimer
	s.isDripped = s.isDripped && !isDue
	s.release(isDue, out)
	if len(s.held) > 0 && !s.isDripped {
		s.isDripped = true
		out.SetTimer(strategyTimer, dripInterval)
	}
}

// release sends the held frames of each connection up to its next supply, and that too if it is due.
func (s *dripper) release(isDue bool, out *step.Effects) {
	supplies := map[step.Conn]int{}
	if !isDue {
		for _, f := range s.held {
			supplies[f.Conn] = 1
		}
	}
	s.held = slices.DeleteFunc(s.held, func(f step.Send) bool {
		if isSupply(&f) {
			supplies[f.Conn]++
		}
		if supplies[f.Conn] > 1 {
			return false
		}
		noteByzantine(out, drippedFrame, out.Send(f.Conn, f.Channel, f.Bytes))
		return true
	})
}

// isSupply reports whether a frame answers a pull or carries a chunk of a file.
func isSupply(send *step.Send) bool {
	const leastChunk = 4 << 10
	f, _ := wire.Decode(wire.Newest, send.Bytes, &wire.Holder{})
	switch f := f.(type) {
	case *wire.Push:
		return !f.Receipt && send.Channel == step.Reliable
	case *wire.Direct:
		return string(f.Topic) == "content" && len(f.Body) > leastChunk
	}
	return false
}
