package messenger

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// What the manual promises of the jitter buffer. A frame's delay is measured from when it would have arrived had it been as
// fast as the fastest frame of its stream so far.
const (
	frameLength  = 20 * time.Millisecond
	absorbed     = 40 * time.Millisecond  // a frame with no more delay is never late
	neverSkipped = 100 * time.Millisecond // and is not skipped if it could be played with no more delay
	longestWait  = 600 * time.Millisecond // from a frame's arrival to its turn
	forgottenLag = 64                     // a frame that is this many behind the newest counts as lost
)

// player is what one play_call request has been shown. Times that are not marked as virtual are on its host's monotonic clock.
type player struct {
	request      *model.Request
	stream       apps.ID       // its user's own
	first, last  time.Duration // of its replies
	begun, ended time.Duration // virtual; ended is 0 while it goes on
	playbacks    map[apps.ID]*playback
}

// playback is what a player has been shown of one stream.
type playback struct {
	firstShown      time.Duration           // virtual
	arrivals        map[int64]time.Duration // by sequence number
	lowest, highest int64
	origin          int64         // the first frame's arrival less its timestamp, in microseconds
	fastest         time.Duration // the least such transit, relative to origin

	lastPlayed            int64
	busyUntil             time.Duration
	played, late, skipped int64
	waited                time.Duration // by all frames that were played
	earlyDrops            []earlyDrop
}

// earlyDrop is a dropped frame whose delay does not justify that. A faster frame that was still in the buffer may yet do so.
type earlyDrop struct {
	frameID
	where          report.Violation
	player         *player
	reason         string
	at             time.Duration
	fastest        time.Duration // of the frames that had arrived by then
	delay, allowed time.Duration
}

// arrival is a frame that listen has shown.
type arrival struct {
	listener *model.Request
	frameID
	at time.Duration // on the host's monotonic clock
}

func micros(n int64) time.Duration { return time.Duration(n) * time.Microsecond }

func (p *playback) lost() int64 { return p.highest - p.lowest + 1 - int64(len(p.arrivals)) }

// add records a frame's arrival, and returns when it would have arrived as the fastest.
func (p *playback) add(frame apps.Values) (earliest time.Duration) {
	seq := frame.Int("seq")
	if len(p.arrivals) == 0 {
		p.lowest = seq
		p.origin = frame.Int("arrived") - frame.Int("sent")
	}
	transit := micros(int64(int32(frame.Int("arrived") - frame.Int("sent") - p.origin)))
	p.fastest = min(p.fastest, transit)
	p.lowest = min(p.lowest, seq)
	p.highest = max(p.highest, seq)
	p.arrivals[seq] = micros(frame.Int("arrived"))
	for i := range p.earlyDrops {
		d := &p.earlyDrops[i]
		if p.arrivals[seq] <= d.at && transit < d.fastest {
			d.delay += d.fastest - transit
			d.fastest = transit
		}
	}
	return p.arrivals[seq] - transit + p.fastest
}

// onPlayout checks one reply to play_call.
func (o *mediaOracle) onPlayout(e *sim.Event, r *model.Request, got apps.Values) {
	o.noteListener(e, r)
	now := micros(got.Int("now"))
	p := o.playerOf[r]
	if p == nil {
		p = &player{request: r, stream: got.Element("stream"), first: now, begun: e.Key.At, playbacks: map[apps.ID]*playback{}}
		o.playerOf[r] = p
		o.players = append(o.players, p)
	}
	p.last = now
	if got.Text("state") == "ended" {
		p.ended = e.Key.At
	}
	frames := got.Maps("frames")
	if len(frames) > 0 {
		o.expectListener(o.audience, e, r, "let a user play a call in which it takes no part")
	}
	for _, frame := range frames {
		o.onPlayedFrame(e, p, frame)
	}
	for _, shown := range got.Maps("streams") {
		s := p.playbacks[shown.Element("stream")]
		o.figures.Check()
		if s == nil || [4]int64{shown.Int("played"), shown.Int("late"), shown.Int("skipped"), shown.Int("lost")} != [4]int64{s.played, s.late, s.skipped, s.lost()} {
			o.figures.Fail(apps.OnRequest(e.Key.At, r), "host %d showed request %d counts that do not follow from its frames", r.Host, r.ID)
		}
	}
	for _, caption := range got.Maps("captions") {
		o.onCaptionShown(e, p, caption)
	}
}

func (o *mediaOracle) onPlayedFrame(e *sim.Event, p *player, frame apps.Values) {
	id := frameID{frame.Element("stream"), frame.Int("seq")}
	where := apps.OnRequest(e.Key.At, p.request)
	s := p.playbacks[id.stream]
	if s == nil {
		s = &playback{firstShown: e.Key.At, arrivals: map[int64]time.Duration{}}
		p.playbacks[id.stream] = s
		o.playbacks = append(o.playbacks, s)
	}
	_, repeated := s.arrivals[id.seq]
	dropped := frame.Text("dropped")
	altered := dropped == "" && o.isAltered(id, frame)
	o.faithful.Check()
	if repeated || altered {
		o.faithful.Fail(where, "host %d played frame %d of stream %.6x twice, or not as it was spoken", e.Host, id.seq, id.stream)
	}
	earliest := s.add(frame)
	if dropped != "" {
		delay, allowed := p.last-earliest, absorbed
		if dropped == "skipped" {
			delay, allowed = s.busyUntil-earliest, neverSkipped
			s.skipped++
		} else {
			s.late++
		}
		if !o.isHonest(id.stream) {
			o.buffered.Skip("the speaker's timestamps may be false")
			return
		}
		if delay <= allowed {
			s.earlyDrops = append(s.earlyDrops, earlyDrop{id, where, p, dropped, p.last, s.fastest, delay, allowed})
		} else {
			o.buffered.Check()
		}
		return
	}
	turn := micros(frame.Int("at"))
	wait := turn - s.arrivals[id.seq]
	o.playout.Check()
	switch {
	case s.played > 0 && id.seq <= s.lastPlayed:
		o.playout.Fail(where, "host %d played frame %d of stream %.6x after frame %d", e.Host, id.seq, id.stream, s.lastPlayed)
	case turn < max(p.last, s.busyUntil):
		o.playout.Fail(where.Want("%v or later", max(p.last, s.busyUntil)).Got("%v", turn),
			"host %d gave frame %d of stream %.6x a turn that has passed or is taken", e.Host, id.seq, id.stream)
	case wait > longestWait:
		o.playout.Fail(where.Want("at most %v", longestWait).Got("%v", wait), "host %d kept frame %d of stream %.6x waiting", e.Host, id.seq, id.stream)
	}
	s.played++
	s.waited += wait
	s.lastPlayed = id.seq
	s.busyUntil = turn + frameLength
}

// checkEarlyDrops reports the frames that were dropped although no frame before them was that much faster.
func (o *mediaOracle) checkEarlyDrops() {
	for _, s := range o.playbacks {
		for _, d := range s.earlyDrops {
			if d.delay <= d.allowed && d.player.last <= o.leavesBy(d.player, d.at) {
				o.buffered.Skip("faster frames may not have left the buffer")
				continue
			}
			o.buffered.Check()
			if d.delay <= d.allowed {
				o.buffered.Fail(d.where.Want("over %v", d.allowed).Got("%v", d.delay),
					"host %d dropped frame %d of stream %.6x as %s after too short a delay", d.player.request.Host, d.seq, d.stream, d.reason)
			}
		}
	}
}

// leavesBy returns when a frame that is in a player's buffer at a time must have left it.
func (o *mediaOracle) leavesBy(p *player, at time.Duration) time.Duration {
	return o.History.Truth.Clock(p.request.Host, truth.Timers).Deadline(at, longestWait)
}

// checkArrivalsLeftBuffer checks that a player was told of each frame that listen showed on its host meanwhile.
func (o *mediaOracle) checkArrivalsLeftBuffer() {
	bySession := map[sessionID][]*player{}
	for _, p := range o.players {
		bySession[sessionOf(p.request)] = append(bySession[sessionOf(p.request)], p)
	}
	sessions := map[*model.Request]sessionID{}
	for _, a := range o.arrivals {
		if _, known := sessions[a.listener]; !known {
			sessions[a.listener] = sessionOf(a.listener)
		}
		players := bySession[sessions[a.listener]]
		i := slices.IndexFunc(players, func(p *player) bool { return p.first < a.at && a.at+longestWait < p.last })
		if i < 0 {
			o.buffered.Skip("no play_call for the whole wait")
			continue
		}
		p := players[i]
		if !p.playbacks[a.stream].accountsFor(a) && p.last <= o.leavesBy(p, a.at) {
			o.buffered.Skip(truth.SkipPaused)
			continue
		}
		o.buffered.Check()
		if !p.playbacks[a.stream].accountsFor(a) {
			o.buffered.Fail(apps.OnRequest(p.begun, p.request), "host %d heard frame %d of stream %.6x, and neither played nor dropped it",
				p.request.Host, a.seq, a.stream)
		}
	}
}

// accountsFor reports whether a frame was played or dropped, or came too far behind another to be told from a repetition.
func (p *playback) accountsFor(a arrival) bool {
	if p == nil {
		return false
	}
	_, shown := p.arrivals[a.seq]
	return shown || a.seq+forgottenLag <= p.highest && p.arrivedBy(a.seq+forgottenLag, a.at)
}

// arrivedBy reports whether a frame from a sequence number on had arrived at some time. It looks at a minute of frames.
func (p *playback) arrivedBy(from int64, at time.Duration) bool {
	for seq := from; seq <= min(p.highest, from+3000); seq++ {
		arrived, shown := p.arrivals[seq]
		if shown && arrived <= at {
			return true
		}
	}
	return false
}

// sessionID names a call during one boot of a host.
type sessionID struct {
	host sim.HostID
	life uint32
	call apps.ID
}

func sessionOf(r *model.Request) sessionID {
	return sessionID{r.Host, r.Life, apps.As[apps.Values](r.Body).Element("call")}
}

// addPlayoutMetrics sums up what all players were shown.
func (o *mediaOracle) addPlayoutMetrics() {
	var played, late, skipped, lost int64
	var waited time.Duration
	for _, s := range o.playbacks {
		played += s.played
		late += s.late
		skipped += s.skipped
		lost += s.lost()
		waited += s.waited
	}
	if played == 0 {
		return
	}
	all := float64(played + late + skipped + lost)
	o.Metric("audio frames played", float64(played), "")
	o.Metric("audio late", 100*float64(late)/all, "%")
	o.Metric("audio skipped", 100*float64(skipped)/all, "%")
	o.Metric("audio lost", 100*float64(lost)/all, "%")
	o.Metric("audio buffered", (waited / time.Duration(played)).Seconds(), "s")
}
