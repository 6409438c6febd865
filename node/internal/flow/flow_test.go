package flow

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	base  = 2 * time.Second
	chunk = 16 << 10
)

// line is a link with a rate and a round trip, which answers the requests of all paths in order.
type line struct {
	Access
	rate      int64
	roundTrip time.Duration
	now, free time.Duration
	due       []dueAnswer
}

type dueAnswer struct {
	path *Path
	at   time.Duration
}

func (l *line) send(p *Path, bytes int) Request {
	l.free = max(l.free, l.now) + transferTime(bytes, l.rate)
	l.due = append(l.due, dueAnswer{p, l.free + l.roundTrip})
	return p.Send(Key{}, bytes, l.now)
}

func (l *line) answerNext() {
	l.now = l.due[0].at
	l.due[0].path.Answer(Key{}, l.now)
	l.due = l.due[1:]
}

// transfer keeps the paths' windows full for a time. It returns the share of the rate that was used, and the longest queue in the
// second half.
func (l *line) transfer(paths []*Path, frame int, length time.Duration) (used float64, queue time.Duration) {
	answers := 0
	for l.now < length {
		for _, p := range paths {
			for p.Allows(ChunkRequests, l.now) {
				l.send(p, frame)
			}
		}
		if l.now > length/2 {
			queue = max(queue, l.free-l.now)
		}
		l.answerNext()
		answers++
	}
	return float64(transferTime(answers*frame, l.rate)) / float64(l.now), queue
}

func (l *line) paths(n int) (all []*Path) {
	for peer := range n {
		all = append(all, NewPath(&l.Access, step.Addr(peer+1)))
	}
	return all
}

func TestWindowsFillALinkWithAShortQueue(t *testing.T) {
	for _, rate := range []int64{8_000, 32_000, 125_000, 1_000_000} {
		for _, roundTrip := range []time.Duration{20 * time.Millisecond, 300 * time.Millisecond, 2 * time.Second} {
			for _, peers := range []int{1, 4} {
				l := &line{rate: rate, roundTrip: roundTrip}
				used, queue := l.transfer(l.paths(peers), 4<<10, 2*time.Minute)
				if used < 0.6 || used < 0.9 && roundTrip < time.Second || queue > 4*time.Second {
					t.Errorf("%d B/s, %v, %d peers: used %.2f of the rate, with a queue of %v", rate, roundTrip, peers, used, queue)
				}
			}
		}
	}
}

func TestDeadPeerIsOverdueAfterTheBaseTimeout(t *testing.T) {
	for _, warmUp := range []time.Duration{0, 10 * time.Second} {
		l := &line{rate: 5_000_000, roundTrip: 50 * time.Millisecond}
		paths := l.paths(2)
		l.transfer(paths[:1], chunk, warmUp)
		for len(l.due) > 0 {
			l.answerNext()
		}
		r := paths[1].Send(Key{}, chunk, l.now)
		if r.IsOverdue(base, l.now+base-1) || !r.IsOverdue(base, l.now+base) {
			t.Errorf("after %v of measuring: want it overdue after exactly %v", warmUp, base)
		}
	}
}

func TestQueuedRequestIsNotOverdueOnAMeasuredLink(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 50 * time.Millisecond}
	paths := l.paths(4)
	l.send(paths[0], chunk)
	l.answerNext()
	var last Request
	for _, p := range paths {
		last = l.send(p, chunk)
	}
	for len(l.due) > 0 {
		if at := l.due[0].at; last.IsOverdue(base, at) {
			t.Fatalf("overdue at %v, with %d answers to come", at, len(l.due))
		}
		l.answerNext()
	}
}

func TestTimeoutsHaveCeilings(t *testing.T) {
	l := &line{rate: 100, roundTrip: time.Minute}
	p := l.paths(1)[0]
	l.send(p, chunk)
	l.answerNext()
	small, large := p.Send(Key{}, 10, l.now), p.Send(Key{}, 1<<20, l.now)
	if !small.IsOverdue(base, l.now+timing.LongestSilence) || !large.IsOverdue(base, l.now+timing.LongestWait) {
		t.Error("a request is awaited beyond the declared ceiling")
	}
}

func TestTrickleEarnsNoTime(t *testing.T) {
	var a Access
	p := NewPath(&a, 1)
	var last Request
	for range 20 {
		last = p.Send(Key{}, 100, 0)
	}
	s := a.Expect(base, 0)
	now := time.Duration(0)
	for range 2 {
		now += base - time.Millisecond
		p.Answer(Key{}, now)
		s.Advance(100, now)
	}
	if !last.IsOverdue(base, now) || s.Deadline() > now+base/10 {
		t.Errorf("after %v with two answers: overdue %v, and the stream's deadline is %v", now, last.IsOverdue(base, now), s.Deadline())
	}
}

func TestRequestIsCarriedUntilALaterOneIsAnswered(t *testing.T) {
	p := NewPath(&Access{}, 1)
	first, second, third := p.Send(Key{ID: 1}, 0, 0), p.Send(Key{ID: 2}, 0, time.Second), p.Send(Key{ID: 3}, 0, time.Second)
	if !first.IsCarried() || !p.Answer(Key{ID: 2}, time.Hour) || p.Answer(Key{ID: 1}, time.Hour) {
		t.Fatal("want the late answer taken, and not the one that it has overtaken")
	}
	if first.IsCarried() || second.IsCarried() || !third.IsCarried() || first.ReachedAt() != time.Second {
		t.Errorf("carried: %v %v %v; reached at %v", first.IsCarried(), second.IsCarried(), third.IsCarried(), first.ReachedAt())
	}
	if p.Close(); third.IsCarried() || !third.IsOverdue(base, 0) {
		t.Error("a closed connection carries a request")
	}
}

func TestOnePeerCannotMakeALinkSlow(t *testing.T) {
	for peers, want := range map[int]bool{1: false, 2: true} {
		l := &line{rate: 16_000, roundTrip: 50 * time.Millisecond}
		l.transfer(l.paths(peers), 4<<10, 20*time.Second)
		if l.IsSlow(l.now) != want {
			t.Errorf("%d peers: slow %v", peers, !want)
		}
		quick := NewPath(&l.Access, 9)
		quick.Send(Key{}, 0, l.now)
		if quick.Answer(Key{}, l.now+l.roundTrip); l.IsSlow(l.now) {
			t.Errorf("%d peers: still slow after a prompt answer", peers)
		}
	}
}

func TestPushedBytesAreProbedRarelyOnAFastLink(t *testing.T) {
	l := &line{rate: 10_000_000, roundTrip: 20 * time.Millisecond}
	p, probes := l.paths(1)[0], 0
	for l.now = time.Second; l.now < 11*time.Second; l.now += 30 * time.Millisecond {
		if p.Push(2<<10, l.now) {
			probes++
			l.send(p, 0)
			l.answerNext()
		}
	}
	if probes < 5 || probes > 20 || !p.Allows(Chunks, l.now) {
		t.Errorf("%d probes in 10 s, want one or two a second; backed up: %v", probes, !p.Allows(Chunks, l.now))
	}
}

func TestQueueOfALinkThatWasSlowIsPredicted(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 20 * time.Millisecond}
	paths := l.paths(4)
	l.transfer(paths, 4<<10, time.Minute)
	for len(l.due) > 0 {
		l.answerNext()
	}
	l.now += time.Minute
	if l.isCongested(l.now) {
		t.Fatal("an idle link is congested")
	}
	l.send(paths[0], 2*chunk)
	if !l.isCongested(l.now) || paths[1].Allows(Chunks, l.now) {
		t.Error("4 s of data do not hold up the other paths before any answer has come")
	}
	l.answerNext()
	if !paths[1].Allows(Chunks, l.now) {
		t.Error("the link is still backed up after the answer")
	}
}

func TestLateAnswersThatProveNoQueue(t *testing.T) {
	const usual = 100 * time.Millisecond
	for _, c := range []struct {
		name        string
		kind        Kind
		first, late time.Duration
		wantSlow    bool
	}{
		{"probes behind a queue", Probe, usual, time.Second, true},
		{"receipts that wait for parents", Receipt, usual, time.Second, false},
		{"jitter of a long path", Probe, 700 * time.Millisecond, 1300 * time.Millisecond, false},
		{"outages", Probe, usual, 5 * time.Second, false},
	} {
		var a Access
		paths := []*Path{NewPath(&a, 1), NewPath(&a, 2)}
		now := time.Second
		round := func(bytes int, delay time.Duration) {
			for _, p := range paths {
				p.Send(Key{Kind: c.kind}, bytes, now)
			}
			now += delay
			for _, p := range paths {
				p.Answer(Key{Kind: c.kind}, now)
			}
		}
		round(0, c.first)
		for range 4 {
			round(bulkBytes, c.late)
		}
		if a.IsSlow(now) != c.wantSlow {
			t.Errorf("%s: slow %v", c.name, !c.wantSlow)
		}
	}
}

func TestSmallRequestsShareARoundTripAfterAFalseAnswer(t *testing.T) {
	const small = 500
	l := &line{rate: 1_000_000, roundTrip: 2700 * time.Millisecond}
	p := l.paths(1)[0]
	p.Send(Key{}, 0, l.now)
	p.Answer(Key{}, l.now) // by the peer's own probe
	for round := range 10 {
		for p.Allows(Rounds, l.now) {
			l.send(p, small)
		}
		if got, want := len(l.due), 6; got < want {
			t.Fatalf("%d requests in round trip %d, want at least %d", got, round, want)
		}
		for len(l.due) > 0 {
			l.answerNext()
		}
	}
}
