package messenger

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	maxCaptionBytes = 2000
	captionWait     = 5 * time.Second  // for which a caption must outlast a fault, or a receiver that does not hear its sender yet
	captionDeadline = 10 * time.Second // from then until it is shown; its sender tries for 20 s in all
	guardedCaptions = 8                // the latest of each host are looked for in what it stores
)

func speechJobs() []string {
	return []string{"speech.translate", "speech.translate.base", "speech.translate.small"}
}

func pcmSpeech(raw cbor.RawMessage) string {
	const bytesPerSecond = 2 * 16000
	n := len(apps.As[[]byte](raw))
	return unless(n >= bytesPerSecond/10 && n <= 30*bytesPerSecond && n%2 == 0, "is not 0.1 to 30 seconds of 16-bit samples at 16 kHz")
}

// captionHistory is what the oracle knows of captions.
type captionHistory struct {
	sent     []*sentCaption
	byID     map[frameID]*sentCaption
	lastSeen map[[2]apps.ID]int64 // the sequence number, by the streams of the sender and the receiver

	running    map[model.RequestID]translation // by the id of the job
	translated map[translation]string          // the outputs of jobs

	recent map[sim.HostID][][]byte // pieces of the speech and the captions that a host has handled
	stored []storedCaption
}

// translation names a job that a host has run on its own device.
type translation struct {
	host   sim.HostID
	job    string
	speech [sha256.Size]byte
}

type sentCaption struct {
	frameID
	request *model.Request
	text    string
	at      time.Duration
	to      []apps.ID
	shown   map[apps.ID]time.Duration // by the receiver's stream
}

// storedCaption is a piece of a caption or of speech in a commit.
type storedCaption struct {
	where report.Violation
	host  sim.HostID
	piece []byte
}

func newCaptionHistory() captionHistory {
	return captionHistory{
		byID: map[frameID]*sentCaption{}, lastSeen: map[[2]apps.ID]int64{}, recent: map[sim.HostID][][]byte{},
		running: map[model.RequestID]translation{}, translated: map[translation]string{},
	}
}

// guardCaption starts searching a host's frames and commits for a piece of a caption or of speech.
func (o *mediaOracle) guardCaption(h sim.HostID, plaintext []byte) {
	const leastDistinct = 8 // bytes; silence could be anything's padding
	for piece := range slices.Chunk(plaintext, len(secret{})) {
		if len(piece) == len(secret{}) && len(slices.Compact(slices.Sorted(slices.Values(piece)))) >= leastDistinct {
			o.guard(h, piece, len(piece))
			recent := append(o.captions.recent[h], bytes.Clone(piece))
			o.captions.recent[h] = recent[max(len(recent)-guardedCaptions, 0):]
			return
		}
	}
}

// onJob records the translations that hosts run for their own users.
func (o *mediaOracle) onJob(e *sim.Event) {
	run, starts := e.Effect.(*step.Run)
	if starts {
		if slices.Contains(speechJobs(), run.Kernel) {
			o.captions.running[model.RequestID{Host: e.Host, ID: run.ID}] = translation{e.Host, run.Kernel, sha256.Sum256(run.Input)}
			o.guardCaption(e.Host, run.Input)
		}
		return
	}
	done := e.Input.(*step.JobDone)
	id := model.RequestID{Host: e.Host, ID: done.ID}
	job, known := o.captions.running[id]
	delete(o.captions.running, id)
	if known && done.Err == "" {
		o.captions.translated[job] = string(done.Out)
	}
}

// onCaptionSent checks the last reply to send_caption or translate_speech.
func (o *mediaOracle) onCaptionSent(e *sim.Event, r *model.Request, got apps.Values) {
	fields := apps.As[apps.Values](r.Body)
	want, known := fields.Text("text"), true
	if r.Kind == "translate_speech" {
		job := speechJobs()[0]
		if fields.Has("job") {
			job = fields.Text("job")
		}
		want, known = o.captions.translated[translation{r.Host, job, sha256.Sum256(apps.As[[]byte](fields["speech"]))}]
		want = strings.ToValidUTF8(want[:min(len(want), maxCaptionBytes)], "")
	}
	where := apps.OnRequest(e.Key.At, r)
	o.captionIntact.Check()
	if !known {
		o.captionIntact.Fail(where, "host %d has a translation of speech that its own device has not translated", r.Host)
	} else if got.Text("text") != want {
		o.captionIntact.Fail(where.Want("%.60q", want).Got("%.60q", got.Text("text")), "host %d sent another caption than its user's", r.Host)
	}
	if !got.Has("seq") {
		return
	}
	c := &sentCaption{
		frameID: frameID{got.Element("stream"), got.Int("seq")}, request: r, text: want, at: e.Key.At,
		to: apps.As[[]apps.ID](got["to"]), shown: map[apps.ID]time.Duration{},
	}
	o.captions.sent = append(o.captions.sent, c)
	o.captions.byID[c.frameID] = c
	o.guardCaption(e.Host, []byte(c.text))
	call := fields.Element("call")
	o.expect(o.captionAudience, e, r.Space, "addressed a caption to others than exactly the other participants", func(s *apps.Scene) bool {
		return isWholeAudience(s, call, c)
	})
}

// isWholeAudience reports whether a caption goes to exactly the other participants. If more have joined concurrently than the
// call has places, it must reach one stream for each place, except those that users without a role may hold.
func isWholeAudience(s *apps.Scene, call apps.ID, c *sentCaption) bool {
	streams := audience(s, call)
	others := apps.Where(streams, func(stream apps.ID) bool { return stream != c.stream && takesPart(s, call, stream) })
	reached := apps.Where(others, func(stream apps.ID) bool { return slices.Contains(c.to, stream) })
	withoutPlace := max(len(streams)-maxParticipants, 0)
	return len(reached) == len(c.to) && len(reached) >= len(others)-withoutPlace && len(reached) < maxParticipants
}

// onCaptionShown checks a caption in a reply to play_call.
func (o *mediaOracle) onCaptionShown(e *sim.Event, p *player, shown apps.Values) {
	id := frameID{shown.Element("stream"), shown.Int("seq")}
	where := apps.OnRequest(e.Key.At, p.request)
	text := shown.Text("text")
	o.guardCaption(e.Host, []byte(text))
	o.expectListener(o.captionAudience, e, p.request, "showed a caption of a call in which its user takes no part")

	pair := [2]apps.ID{id.stream, p.stream}
	o.captionIntact.Check()
	if id.seq <= o.captions.lastSeen[pair] {
		o.captionIntact.Fail(where, "host %d showed caption %d of stream %.6x after caption %d", e.Host, id.seq, id.stream, o.captions.lastSeen[pair])
	}
	o.captions.lastSeen[pair] = id.seq
	c := o.captions.byID[id]
	isSpeaker := c != nil && o.History.SpaceByID[p.request.Space].ActsFor(c.request.Identity, shown.Identity("user"), e.Key.At) != model.No
	switch {
	case !o.isHonest(id.stream):
		o.captionIntact.Skip(apps.SkipByzantine)
	case c == nil:
		o.captionIntact.Fail(where, "host %d showed caption %d of stream %.6x, which nobody sent", e.Host, id.seq, id.stream)
	case c.text != text || shown.Bool("translated") != (c.request.Kind == "translate_speech") || !isSpeaker:
		o.captionIntact.Fail(where.Want("%.60q", c.text).Got("%.60q", text), "host %d showed caption %d of stream %.6x otherwise than it was sent",
			e.Host, id.seq, id.stream)
	case !slices.Contains(c.to, p.stream):
		o.captionAudience.Fail(where, "host %d showed caption %d of stream %.6x, which is from before it took part", e.Host, id.seq, id.stream)
	default:
		c.shown[p.stream] = e.Key.At
	}
}

// onCommit looks for recent captions and speech in what a host stores.
func (o *mediaOracle) onCommit(e *sim.Event) {
	recent := o.captions.recent[e.Host]
	if len(recent) == 0 || !o.History.Truth.Host(e.Host).Honest {
		return
	}
	o.captionUnstored.Check()
	for _, record := range e.Effect.(*step.Commit).Put {
		i := slices.IndexFunc(recent, func(piece []byte) bool { return bytes.Contains(record.Value, piece) })
		if i >= 0 {
			o.captions.stored = append(o.captions.stored, storedCaption{report.On(e, e.Host), e.Host, recent[i]})
		}
	}
}

// checkCaptionsUnstored reports the stored pieces that no user has also written by another request.
func (o *mediaOracle) checkCaptionsUnstored() {
	for _, c := range o.captions.stored {
		written := slices.ContainsFunc(o.History.Requests, func(r *model.Request) bool { return !r.Traits.ReadOnly && bytes.Contains(r.Body, c.piece) })
		if written {
			o.captionUnstored.Skip("a user has written the same text")
		} else {
			o.captionUnstored.Fail(c.where, "host %d stored %q, a piece of a caption or of speech", c.host, c.piece)
		}
	}
}

// checkCaptionsDelivered checks each caption for each receiver that stayed in the call and could hear its sender.
func (o *mediaOracle) checkCaptionsDelivered(end sim.End) {
	players := map[apps.ID][]*player{}
	for _, p := range o.players {
		players[p.stream] = append(players[p.stream], p)
	}
	var delay time.Duration
	count := 0
	for _, c := range o.captions.sent {
		for _, to := range c.to {
			shownAt, shown := c.shown[to]
			if shown {
				delay += shownAt - c.request.At
				count++
				o.captionDelivered.Check()
			} else {
				o.checkUnshownCaption(c, players[c.stream], players[to], end)
			}
		}
	}
	if count > 0 {
		o.Metric("captions shown", float64(count), "")
		o.Metric("caption delay", (delay / time.Duration(count)).Seconds(), "s")
	}
}

// checkUnshownCaption checks a caption that one of its receivers was never shown, given the players of both streams.
func (o *mediaOracle) checkUnshownCaption(c *sentCaption, ofSender, ofReceiver []*player, end sim.End) {
	p, t, latest := o.captionDelivered, o.History.Truth, c.at+captionWait
	i := slices.IndexFunc(ofReceiver, func(x *player) bool { return x.begun <= latest && (x.ended == 0 || x.ended > c.at) })
	if i < 0 {
		p.Skip("the receiver did not play the call")
		return
	}
	receiver := ofReceiver[i]
	heard := receiver.playbacks[c.stream]
	if heard == nil || heard.firstShown > latest {
		p.Skip("the receiver had not heard the sender")
		return
	}
	from, to := c.request.Host, receiver.request.Host
	ready := max(heard.firstShown, t.UndisturbedSince(from, to, c.at, latest))
	due := ready + captionDeadline
	stalls := o.History.Conns.Stalls
	stays := func(x *player) bool {
		return x.begun <= ready && (x.ended == 0 || x.ended > due) && !o.crashedDuring(x.request.Host, x.begun, due)
	}
	switch {
	case due > end.At:
		p.Skip(apps.SkipRunCut)
	case !stays(receiver) || !slices.ContainsFunc(ofSender, stays):
		p.Skip("one end did not play the call until the caption was due")
	case t.WasRetired(from, c.at, due), t.WasRetired(to, c.at, due):
		p.Skip(truth.SkipRetired)
	case t.UndisturbedSince(from, to, c.at, due) > ready:
		p.Skip("a fault was in the way")
	case stalls.WasSaturatedDuring(from, c.at, due), stalls.WasSaturatedDuring(to, c.at, due): // a dial then times out
		p.Skip("a slow link was saturated")
	default:
		p.Check()
		p.Fail(apps.OnRequest(due, c.request).Missing(due), "host %d never showed caption %d that host %d sent at %v", to, c.seq, from, c.at)
	}
}

func (o *mediaOracle) crashedDuring(h sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(o.crashes[h], func(at time.Duration) bool { return from <= at && at <= to })
}

// onCaptionFrame checks a caption or an acknowledgement that an honest host sends.
func (o *mediaOracle) onCaptionFrame(e *sim.Event, space decode.Key, from, to apps.ID) {
	o.expect(o.captionAudience, e, space, "sent a caption between streams that do not both take part in a call", betweenParticipants(from, to))
}
