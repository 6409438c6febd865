package messenger

import (
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// With feature.Ringing, a call that nobody joins stops ringing, and calls that users start at once are one call.
const (
	ringTime    = 2 * time.Minute
	mergeWindow = 30 * time.Second
)

// startArgs are the arguments of a start_call.
type startArgs struct {
	StartedAt int64 `cbor:"0,keyasint"` // in Unix milliseconds, on the clock that neighbours share
}

// startOf returns when a call was started, in Unix milliseconds. An older release gives only its own clock.
func startOf(s *kit.Space, call op.Element) int64 {
	var args startArgs
	creation := s.Creation(call)
	if cbor.Unmarshal(creation.Args, &args) != nil || args.StartedAt <= 0 {
		args.StartedAt = creation.WallMS
	}
	const latest = 1 << 60 // so that sums and differences cannot overflow
	return min(max(args.StartedAt, 0), latest)
}

// rings reports whether a call that nobody has joined is still ringing.
func rings(s *kit.Space, call op.Element) bool {
	return !feature.Ringing.InSchema(s.Schema()) || !s.Passed(startOf(s, call)+ringTime.Milliseconds())
}

// mergedCalls returns the calls of a room in groups, each of which is one call under the id of its first. A call belongs to
// the first earlier group that began within mergeWindow of it, and that its starter did not know of.
func mergedCalls(s *kit.Space, room op.Element) [][]op.Element {
	return kit.Memo(s, "merged calls", room, func() (groups [][]op.Element) {
		for _, call := range rosterOf(s, room).contents(s, callType) {
			i := slices.IndexFunc(groups, func(group []op.Element) bool { return beganAtOnce(s, group[0], call) })
			if i < 0 {
				i = len(groups)
				groups = append(groups, nil)
			}
			groups[i] = append(groups[i], call)
		}
		return groups
	})
}

func beganAtOnce(s *kit.Space, first, second op.Element) bool {
	apart := startOf(s, first) - startOf(s, second)
	if !feature.Ringing.InSchema(s.Schema()) || max(apart, -apart) > mergeWindow.Milliseconds() {
		return false
	}
	_, log := s.Log()
	return !log.In(s.Creation(first), []op.ID{second.Op()})
}

// distinctCalls returns the first of each group of mergedCalls.
func distinctCalls(s *kit.Space, room op.Element) (calls []op.Element) {
	for _, group := range mergedCalls(s, room) {
		calls = append(calls, group[0])
	}
	return calls
}

// mergedWith returns the other calls in a call's group.
func mergedWith(s *kit.Space, room, call op.Element) []op.Element {
	for _, group := range mergedCalls(s, room) {
		if i := slices.Index(group, call); i >= 0 {
			return slices.Concat(group[:i], group[i+1:])
		}
	}
	return nil
}

// callEvents returns the streams and leaves of a call and of those that are merged with it, in order of creation.
func callEvents(s *kit.Space, room, call op.Element) []op.Element {
	events := children(s, call, inCall, streamType, leaveType)
	for _, other := range mergedWith(s, room, call) {
		events = append(events, children(s, other, inCall, streamType, leaveType)...)
		slices.SortFunc(events, func(a, b op.Element) int { return positionOf(s, a).compare(positionOf(s, b)) })
	}
	return events
}
