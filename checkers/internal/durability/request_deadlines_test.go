package durability

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// oneWrite is a run in which host 1, with the neighbours 2 and 3, accepts a write at 1 s. A connection's number is its peer's.
type oneWrite struct {
	*Checker
	op      *trackedOp
	request *model.Request
}

func newOneWrite(groundTruth *truth.Truth) oneWrite {
	s := oneWrite{Checker: New(all.NewHistory(groundTruth))}
	for _, x := range [...][2]sim.HostID{{1, 2}, {2, 1}, {1, 3}, {3, 1}} {
		s.Observe(&sim.Event{Kind: sim.OnConnUp, Host: x[0], Input: &step.ConnUp{Conn: step.Conn(x[1]), Peer: sim.AddrOf(x[1])}})
		s.peers[x[0]].onHandshake(x[1], time.Second/4)
	}
	space := groundTruth.Spaces[0].ID
	s.op = &trackedOp{op: &model.Operation{Host: 1}, saved: time.Second}
	s.op.op.Header.Space = space[:]
	s.op.receiptSources = s.receiptSources(s.op)
	s.request = &model.Request{RequestID: model.RequestID{Host: 1}, Space: space, FirstStatus: step.Accepted, Op: decode.Key{1}, RepliedAt: time.Second}
	s.tracked[s.request.Op] = s.op
	s.History.Requests = append(s.History.Requests, s.request)
	return s
}

// TestRequestDeadline checks that a single request passes at its deadline and fails just after it.
func TestRequestDeadline(t *testing.T) {
	const saved, resumed, none = time.Second, 5 * time.Second, time.Minute
	base := fixtureTruth(t)
	base.Node.Retry = time.Second
	round := base.Promise(3)
	afterPause := resumed + round + queuedRetries*time.Second
	fault := func(kind string, h sim.HostID) func(oneWrite) {
		return func(s oneWrite) {
			s.History.Truth.Faults = []sim.Window{{Kind: kind, Begin: saved, End: resumed}}
			s.History.Truth.Reach = []truth.Cut{{Parts: func(a, b sim.HostID) bool { return a == h || b == h }}}
		}
	}
	message := func(arrival time.Duration) func(oneWrite) {
		return func(s oneWrite) {
			b := []byte("message")
			s.Observe(&sim.Event{Key: sim.Key{At: saved}, Kind: sim.OnSend, Host: 3, Effect: &step.Send{Conn: 1, Channel: step.Reliable, Bytes: b}})
			s.Observe(&sim.Event{Key: sim.Key{At: arrival}, Kind: sim.OnPacket, Host: 1, Input: &step.Packet{Conn: 3, Channel: step.Reliable, Bytes: b}})
		}
	}
	cut := func(at time.Duration) func(oneWrite) {
		return func(s oneWrite) {
			s.History.Truth.Cuts = []truth.Cut{{Begin: at, End: resumed, Parts: func(_, b sim.HostID) bool { return b == 3 }}}
		}
	}
	crash := func(at time.Duration) func(oneWrite) {
		return func(s oneWrite) { s.request.HostDown, s.request.HostDownAt = true, at }
	}
	first := saved + base.Promise(1)
	for name, c := range map[string]struct {
		due  time.Duration
		play func(oneWrite)
	}{
		"a prompt link":           {first, message(saved + base.Net.Latency)},
		"a stalled link":          {afterPause, message(resumed)},
		"a Byzantine host":        {saved + round, func(s oneWrite) { s.byzantine = true }},
		"another host is frozen":  {saved + round, fault("frozen-tab", 4)},
		"the author is hidden":    {afterPause, fault("hidden-tab", 1)},
		"a neighbour's full disk": {afterPause, fault("full-disk", 3)},
		"corrupted frames":        {none, fault("corrupt", 3)},
		"corruption elsewhere":    {saved + round, fault("corrupt", 4)},
		"a cut":                   {none, cut(first)},
		"a later cut":             {first, cut(first + 1)},
		"a crash":                 {none, crash(first)},
		"a later crash":           {first, crash(first + 1)},
		"a neighbour is lost":     {none, func(s oneWrite) { s.peers[1].lose(3, first) }},
		"it is lost later":        {first, func(s oneWrite) { s.peers[1].lose(3, first+1) }},
		"it loses the author":     {none, func(s oneWrite) { s.peers[3].lose(1, saved/2) }},
		"one of two connections is lost": {first, func(s oneWrite) {
			s.Observe(&sim.Event{Kind: sim.OnConnUp, Host: 1, Input: &step.ConnUp{Conn: 9, Peer: sim.AddrOf(3)}})
			s.Observe(&sim.Event{Key: sim.Key{At: first}, Kind: sim.OnConnDown, Host: 1, Input: &step.ConnDown{Conn: 9}})
		}},
		"no neighbours in a calm run": {saved + base.Promise(2), func(s oneWrite) {
			s.History.Truth.MinDurable = 1
			s.op.receiptSources = nil
		}},
		"missing ancestors": {afterPause, func(s oneWrite) {
			s.op.noteAsked(3, saved)
			s.op.source(3).appliedAt = resumed
		}},
		"a declined request": {afterPause, func(s oneWrite) {
			s.op.noteAsked(3, saved)
			s.op.source(3).appliedAt = saved
			s.op.noteDeclined(3, resumed-time.Second)
		}},
		"a busy disk": {afterPause, func(s oneWrite) {
			s.trackDiskQueue(&sim.Event{Key: sim.Key{At: saved}, Kind: sim.OnCommit, Host: 3})
			s.trackDiskQueue(&sim.Event{Key: sim.Key{At: resumed}, Kind: sim.OnCommitted, Host: 3})
		}},
	} {
		for late := range time.Duration(2) {
			groundTruth := *base
			s := newOneWrite(&groundTruth)
			c.play(s)
			s.request.DurableAt = c.due + late
			s.checkLatency(sim.End{At: time.Hour})
			v, failed := violation(s.Checker, "durability/durable-latency")
			if failed != (late > 0 && c.due != none) || failed && v.Within != c.due-saved {
				t.Errorf("%s, %v late: failed is %v: %+v", name, late, failed, v)
			}
		}
	}
}

// TestMissingDurableReply checks that only a crash of its host excuses one missing reply.
func TestMissingDurableReply(t *testing.T) {
	for _, down := range []bool{false, true} {
		s := newOneWrite(fixtureTruth(t))
		s.op.at = 2 * time.Second
		s.request.HostDown = down
		s.checkDurableReplies(sim.End{At: time.Hour}, nil)
		if _, failed := violation(s.Checker, "durability/durable-share"); failed == down {
			t.Errorf("host down is %v, and failed is %v", down, failed)
		}
	}
}

type allUp struct{ sim.View }

func (allUp) Up(sim.HostID) bool { return true }

// TestDurableReplyWaitsForATitle checks that a lost disk excuses the reply to create_room only if the room's title is not durable.
func TestDurableReplyWaitsForATitle(t *testing.T) {
	for _, titleDurableAt := range []time.Duration{-1, 2 * time.Second} {
		s := newOneWrite(fixtureTruth(t))
		s.op.at = 2 * time.Second
		s.request.Sequel = &model.Operation{ID: decode.Key{2}, Host: 1}
		s.tracked[s.request.Sequel.ID] = &trackedOp{op: s.request.Sequel, saved: time.Second, at: titleDurableAt}
		s.request.Sequel.Header.Space = s.request.Space[:]
		s.History.DiskLostAt[1] = 3 * time.Second
		s.checkDurableReplies(sim.End{At: time.Hour, View: allUp{}}, nil)
		if _, failed := violation(s.Checker, "durability/durable-share"); failed != (titleDurableAt > 0) {
			t.Errorf("the title is durable at %v, and failed is %v", titleDurableAt, failed)
		}
	}
}
