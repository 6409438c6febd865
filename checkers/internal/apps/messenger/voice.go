package messenger

import (
	"bytes"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	frameBytes = 60
	minGap     = 19 * time.Millisecond // 20 ms on a clock that runs fast

	maxCatchUp = 100 * time.Millisecond // from release 5 on, a stream that is this far behind its rate may make up for it
)

// frameID names one frame of audio.
type frameID struct {
	stream apps.ID
	seq    int64
}

// hearing is what one listen request has been shown of one stream.
type hearing struct {
	seqs    map[int64]bool
	lowest  int64
	highest int64
	transit int64
	jitter  float64 // in microseconds, by the formula of RFC 3550 in real numbers
}

func (h *hearing) add(frame apps.Values) {
	seq, transit := frame.Int("seq"), frame.Int("arrived")-frame.Int("sent")
	if len(h.seqs) == 0 {
		h.lowest, h.transit = seq, transit
	}
	h.jitter += (math.Abs(float64(int32(transit-h.transit))) - h.jitter) / 16
	h.seqs[seq], h.lowest, h.highest, h.transit = true, min(h.lowest, seq), max(h.highest, seq), transit
}

func (h *hearing) lost() int64 { return h.highest - h.lowest + 1 - int64(len(h.seqs)) }

func (o *mediaOracle) onSpeak(r *model.Request, got apps.Values) {
	audio := apps.As[[]byte](apps.As[apps.Values](r.Body)["audio"])
	o.guard(r.Host, audio, frameBytes)
	for i, frame := range slices.Collect(slices.Chunk(audio, frameBytes)) {
		o.spoken[frameID{got.Element("stream"), got.Int("first") + int64(i)}] = frame
	}
}

// takesPart reports whether a stream is that of a participant with a role.
func takesPart(s *apps.Scene, call, stream apps.ID) bool {
	device, _ := deviceOf(s, stream)
	return shows(s, call, "CallSession") && slices.Contains(audience(s, call), stream) && s.RoleOf(s.Graph.Creator(device).Author) != 0
}

// isHonest reports whether a stream is known to be an honest host's.
func (o *mediaOracle) isHonest(stream apps.ID) bool {
	join := o.History.Ops[apps.CreatorOf(stream[:])]
	return join != nil && join.Honest
}

// isAltered reports whether a frame of an honest stream differs from what was spoken.
func (o *mediaOracle) isAltered(id frameID, frame apps.Values) bool {
	return o.isHonest(id.stream) && !bytes.Equal(o.spoken[id], apps.As[[]byte](frame["audio"]))
}

// betweenParticipants returns the claim that the user's stream and another take part in the same call.
func betweenParticipants(from, to apps.ID) func(*apps.Scene) bool {
	return func(s *apps.Scene) bool {
		call, _ := s.Target(from, "in_call", "CallSession")
		return takesPart(s, call, from) && takesPart(s, call, to) && s.Creator(from) == s.User
	}
}

func (o *mediaOracle) onVoiceFrame(e *sim.Event, channel step.Channel, space decode.Key, from, to apps.ID) {
	behind := time.Duration(0)
	if truth.SchemaIn(o.History.Truth.Host(e.Host), e.Life) >= apps.PromiseSchema {
		behind = maxCatchUp
	}
	pair := [2]apps.ID{from, to}
	due := o.nextDue[pair]
	o.nextDue[pair] = max(due, e.Key.At-behind) + minGap
	o.pacing.Check()
	if channel != step.Unreliable || e.Key.At < due && !o.History.Truth.HasClockFaults() {
		o.pacing.Fail(report.On(e, e.Host), "host %d sent a voice frame on the %v channel, %v before it was due", e.Host, channel, max(due-e.Key.At, 0))
	}
	o.expect(o.audience, e, space, "sent voice between streams that do not both take part in a call", betweenParticipants(from, to))
}

// ownStream returns the stream with which the scene's user takes part in a call.
func ownStream(s *apps.Scene, call apps.ID) (stream apps.ID, found bool) {
	if s.Role == 0 || !shows(s, call, "CallSession") {
		return stream, false
	}
	for _, stream := range audience(s, call) {
		if s.Creator(stream) == s.User {
			return stream, true
		}
	}
	return stream, false
}

// noteListener records the state in which a request to listen or to play was first answered.
func (o *mediaOracle) noteListener(e *sim.Event, r *model.Request) {
	if o.firstScenes[r] == nil {
		o.firstScenes[r] = o.CaptureScene(e, r.Space)
	}
}

// expectListener samples the claim that the user takes part in the call that a request names, or still has the stream with
// which it did so when the request began. The two differ for merged calls: a request may name either, and the one that the user
// has not joined can be invalidated later, which must not silence the other.
func (o *mediaOracle) expectListener(p *report.Property, e *sim.Event, r *model.Request, complaint string) {
	o.expect(p, e, r.Space, complaint, func(s *apps.Scene) bool {
		named := sessionOf(r).call
		if _, found := ownStream(s, named); found {
			return true
		}
		first, skip := o.firstScenes[r]()
		if skip != "" {
			return true // its stream is unknown
		}
		stream, found := ownStream(first, named)
		joined, _ := first.Target(stream, "in_call", "CallSession")
		current, stays := ownStream(s, joined)
		return found && stays && current == stream
	})
}

// onHeard checks one reply to listen.
func (o *mediaOracle) onHeard(e *sim.Event, r *model.Request, got apps.Values) {
	o.noteListener(e, r)
	frames, where := got.Maps("frames"), apps.OnRequest(e.Key.At, r)
	if len(frames) == 0 {
		return
	}
	o.expectListener(o.audience, e, r, "let a user hear a call in which it takes no part")
	if o.listeners[r] == nil {
		o.listeners[r] = map[apps.ID]*hearing{}
	}
	heard := o.listeners[r]
	for _, frame := range frames {
		id := frameID{frame.Element("stream"), frame.Int("seq")}
		if heard[id.stream] == nil {
			heard[id.stream] = &hearing{seqs: map[int64]bool{}}
			o.hearings = append(o.hearings, heard[id.stream])
		}
		age := micros(int64(int32(e.Now.Mono.Microseconds() - frame.Int("arrived"))))
		o.arrivals = append(o.arrivals, arrival{r, id, e.Now.Mono.Truncate(time.Microsecond) - age})
		altered := o.isAltered(id, frame)
		if o.faithful.Check(); altered || heard[id.stream].seqs[id.seq] {
			o.faithful.Fail(where, "host %d played frame %d of stream %.6x twice, or not as it was spoken", r.Host, id.seq, id.stream)
		}
		heard[id.stream].add(frame)
	}
	streams := got.Maps("streams")
	right := len(streams) == len(heard) && !slices.ContainsFunc(streams, func(shown apps.Values) bool {
		const rounding = 2 // microseconds, of integer arithmetic
		h := heard[shown.Element("stream")]
		return h == nil || shown.Int("received") != int64(len(h.seqs)) || shown.Int("lost") != h.lost() ||
			math.Abs(float64(shown.Int("jitter_us"))-h.jitter) > rounding
	})
	if o.figures.Check(); !right {
		o.figures.Fail(where, "host %d showed request %d a loss or a jitter that does not follow from its frames", r.Host, r.ID)
	}
}

// addVoiceMetrics sums up all listeners' figures. Each stream's last jitter is weighted by its frames.
func (o *mediaOracle) addVoiceMetrics() {
	var heard, lost, jitter int64
	for _, h := range o.hearings {
		heard, lost, jitter = heard+int64(len(h.seqs)), lost+h.lost(), jitter+int64(len(h.seqs))*int64(h.jitter)
	}
	if heard > 0 {
		o.Metric("voice frames heard", float64(heard), "")
		o.Metric("voice frames lost", 100*float64(lost)/float64(heard+lost), "%")
		o.Metric("voice jitter", float64(jitter/heard)/1e6, "s")
	}
}
