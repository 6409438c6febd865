package node

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// From release 6 on, neighbours tell each other their wall clocks, so that a user whose clock is wrong still sees who is in a
// call. Nothing that is replicated, and no right, depends on the result.
//
// A frame has one byte that says whether it asks for an answer, and the time in Unix milliseconds (8 bytes, big-endian).
// An answer then repeats the time of its question.
const (
	clockTopic       = "clock"
	clockTimeBytes   = 8
	clockFrameBytes  = 1 + clockTimeBytes
	clockAnswerBytes = clockFrameBytes + clockTimeBytes

	// clockTolerance is the error that is left alone. It is far above a frame's usual delay, and a sixth of a call's lease.
	clockTolerance = 30 * time.Second
)

// sharedWall returns the median of the node's wall clock and its neighbours' or, if that is close to it, the node's own. Of
// two middle values it takes the earlier, so that two nodes that are alone agree.
func (n *Node) sharedWall() time.Duration {
	if n.overlay == nil {
		return n.now.Wall
	}
	offsets := []time.Duration{0}
	for _, l := range n.overlay.Links() {
		if l.KnowsClock {
			offsets = append(offsets, l.ClockOffset)
		}
	}
	slices.Sort(offsets)
	median := offsets[(len(offsets)-1)/2]
	if median.Abs() <= clockTolerance {
		return n.now.Wall
	}
	return n.now.Wall + median
}

func (h host) SharedWall() time.Duration          { return h.n.sharedWall() }
func (h *readOnlyHost) SharedWall() time.Duration { return h.n.sharedWall() }

// sendClock tells a neighbour the time, unless the link is full. An answer has the time of a question, and other frames nil.
func (n *Node) sendClock(l *overlay.Link, wantsAnswer bool, question []byte) {
	if !feature.SharedClock.InProtocol(l.Version) || len(l.Shared) == 0 || !n.overlay.GrantsDirect(l, clockFrameBytes+len(question)+directOverhead) {
		return
	}
	body := make([]byte, 1, clockAnswerBytes)
	if wantsAnswer {
		body[0] = 1
	}
	body = binary.BigEndian.AppendUint64(body, uint64(n.now.Wall.Milliseconds()))
	body = append(body, question...)
	n.overlay.Send(l, step.Reliable, &wire.Direct{Space: l.Shared[0], Topic: []byte(clockTopic), Body: body}, n.out)
}

// onClockFrame notes a neighbour's time, and reports whether the frame is well-formed.
//
// A frame that has waited through a sleep, a freeze or a partition looks like one from a slow clock. So a time that is far
// behind counts only in a prompt answer, and otherwise the node asks again.
func (n *Node) onClockFrame(l *overlay.Link, body []byte) bool {
	if len(body) != clockFrameBytes && len(body) != clockAnswerBytes || body[0] > 1 {
		return false
	}
	told, question := body[1:clockFrameBytes], body[clockFrameBytes:]
	offset, ok := n.offsetOf(told)
	if !ok {
		return false
	}
	mayBeStale := n.mayBeStale(offset, question)
	if !mayBeStale {
		l.ClockOffset = offset
		l.KnowsClock = true
		if offset.Abs() > clockTolerance {
			n.changed()
		}
	}
	switch {
	case body[0] == 1:
		n.sendClock(l, mayBeStale, told)
	case mayBeStale:
		n.sendClock(l, true, nil)
	}
	return true
}

// offsetOf returns how far a time in a clock frame is ahead of the wall clock, and whether it is a valid one.
func (n *Node) offsetOf(field []byte) (time.Duration, bool) {
	const latestMS = 1 << 42 // in the year 2109; twice that still fits a Duration
	if len(field) != clockTimeBytes || binary.BigEndian.Uint64(field) > latestMS {
		return 0, false
	}
	return time.Duration(binary.BigEndian.Uint64(field))*time.Millisecond - n.now.Wall, true
}

// mayBeStale reports whether a frame's delay could explain why its time is far behind. It cannot in the answer to a recent question.
func (n *Node) mayBeStale(offset time.Duration, question []byte) bool {
	asked, isAnswer := n.offsetOf(question)
	isPrompt := isAnswer && asked.Abs() <= clockTolerance
	return offset < -clockTolerance && !isPrompt
}

// compareClocksAfterJump compares the clocks anew if the wall clock has jumped, or the machine has slept.
func (n *Node) compareClocksAfterJump() {
	origin := n.now.Wall - n.now.Mono
	if n.overlay == nil || (origin-n.direct.wallOrigin).Abs() <= clockTolerance {
		return
	}
	n.direct.wallOrigin = origin
	n.overlay.At(n.now.Mono)
	for _, l := range n.overlay.Links() {
		l.KnowsClock = false
		n.sendClock(l, true, nil)
	}
}
