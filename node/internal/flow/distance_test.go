package flow

import (
	"slices"
	"testing"
	"time"
)

const (
	farRoundTrip = 3400 * time.Millisecond
	pack         = 8 << 10
)

// sendPacks sends packs on a path for a time, as its windows allow. It returns the bytes of the last round trip.
func (l *line) sendPacks(p *Path, length time.Duration) (bytes int) {
	for end := l.now + length; l.now < end; l.answerNext() {
		for p.IsIdle() || p.Allows(Packs, l.now) {
			l.send(p, pack)
		}
		bytes = len(l.due) * pack
	}
	return bytes
}

func TestPacksFillALongPath(t *testing.T) {
	l := &line{rate: 1_000_000, roundTrip: farRoundTrip}
	if got, want := l.sendPacks(l.paths(1)[0], 30*time.Second), 1<<20; got < want {
		t.Errorf("%d bytes in a round trip, want at least %d", got, want)
	}
}

func TestDistantPeerDoesNotKeepALinkSlow(t *testing.T) {
	l := &line{rate: 1_000_000, roundTrip: farRoundTrip}
	paths := l.paths(2)
	near, far := paths[0], paths[1]
	near.Send(Key{}, 0, l.now)
	l.now += 900 * time.Millisecond
	near.Answer(Key{}, l.now)
	for range 3 { // the near peer has a slow downlink
		near.Send(Key{}, pack, l.now)
		l.send(far, pack)
		near.Answer(Key{}, l.now+2*time.Second)
		l.answerNext()
	}
	if !l.IsSlow(l.now) {
		t.Fatal("two late peers have not made the link seem slow")
	}
	near.Send(Key{}, 0, l.now) // its round trip counts while it is in use
	got := l.sendPacks(far, 40*time.Second)
	if want := 1 << 20; got < want || l.IsSlow(l.now) {
		t.Errorf("%d bytes in a round trip, want at least %d; slow: %v", got, want, l.IsSlow(l.now))
	}
}

func TestQueueIsNotTakenForDistance(t *testing.T) {
	for _, rate := range []int64{8_000, 32_000, 125_000} {
		l := &line{rate: rate, roundTrip: 50 * time.Millisecond}
		paths := l.paths(5)
		l.transfer(paths[:2], bulkBytes, 20*time.Second)
		l.transfer(paths, bulkBytes, time.Minute)
		isMistaken := func(p *Path) bool { return p.distance.isProven() && p.leastDelay > l.roundTrip+PromptDelay }
		if i := slices.IndexFunc(paths, isMistaken); i >= 0 {
			t.Errorf("%d B/s: path %d takes %v for its distance", rate, i, paths[i].leastDelay)
		}
	}
}
