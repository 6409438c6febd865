package messenger

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// With feature.Ringing, a call that nobody joins stops ringing, calls that users start at once are one call, and both
// those and leases follow the clock that a node shares with its neighbours.
const (
	ringTime    = 2 * time.Minute
	mergeWindow = 30 * time.Second
)

// passed reports whether a deadline of a call has passed for the scene's host.
func passed(s *apps.Scene, unixMS int64) bool {
	if feature.Ringing.InSchema(s.Schema()) {
		return s.PassedOnSharedClock(unixMS)
	}
	return s.Passed(unixMS)
}

// startOf returns when a call says that it was started, in Unix milliseconds.
func startOf(s *apps.Scene, call apps.ID) int64 {
	type args struct {
		At int64 `cbor:"0,keyasint"`
	}
	start := s.Graph.Creator(call)
	at := apps.As[args](start.Args).At
	if at <= 0 {
		at = max(start.Header.Wall, 0)
	}
	return min(at, 1<<60)
}

func rings(s *apps.Scene, call apps.ID) bool {
	return !feature.Ringing.InSchema(s.Schema()) || !passed(s, startOf(s, call)+ringTime.Milliseconds())
}

// mergedCallsKey is the key of a room's mergedCalls in a graph's cache.
type mergedCallsKey apps.ID

// mergedCalls maps each call of a room to the one as which it counts: the oldest that counts as itself, began at about the
// same time, and is not in its causal past.
func mergedCalls(s *apps.Scene, room apps.ID) map[apps.ID]apps.ID {
	countsAs, cached := s.Graph.Rendered[mergedCallsKey(room)].(map[apps.ID]apps.ID)
	if cached {
		return countsAs
	}
	countsAs = map[apps.ID]apps.ID{}
	calls := contents(s, "CallSession", room)
	for i, call := range calls {
		countsAs[call] = call
		for _, older := range calls[:i] {
			if countsAs[older] == older && beganAtOnce(s, older, call) {
				countsAs[call] = older
				break
			}
		}
	}
	s.Graph.Rendered[mergedCallsKey(room)] = countsAs
	return countsAs
}

func beganAtOnce(s *apps.Scene, older, call apps.ID) bool {
	apart := startOf(s, older) - startOf(s, call)
	if !feature.Ringing.InSchema(s.Schema()) || max(apart, -apart) > mergeWindow.Milliseconds() {
		return false
	}
	first, second := s.Graph.Creator(older), s.Graph.Creator(call)
	return first != second && !s.Graph.Set.Space.PastOf(second).Has(first.Index)
}

// distinctCalls returns the calls of a room that count as themselves.
func distinctCalls(s *apps.Scene, room apps.ID) []apps.ID {
	countsAs := mergedCalls(s, room)
	return apps.Where(contents(s, "CallSession", room), func(call apps.ID) bool { return countsAs[call] == call })
}

// mergedWith returns the other calls that count as the same as one, oldest first.
func mergedWith(s *apps.Scene, call apps.ID) []apps.ID {
	room := placeOf(s, call)
	countsAs := mergedCalls(s, room)
	first, valid := countsAs[call]
	isSame := func(other apps.ID) bool { return valid && other != call && countsAs[other] == first }
	return inOrder(s, apps.Where(s.All("CallSession"), isSame))
}

// callEvents returns the streams and leaves of a call and of those, oldest first.
func callEvents(s *apps.Scene, call apps.ID) (events []apps.ID) {
	for _, part := range append(mergedWith(s, call), call) {
		events = append(events, under(s, part, "in_call", "MediaStream", "CallLeave")...)
	}
	return inOrder(s, events)
}
