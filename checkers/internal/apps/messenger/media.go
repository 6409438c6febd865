package messenger

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Media describes the requests that move files and voice between hosts. They sign nothing, and have several replies.
func Media() apps.App {
	request := func(fields apps.Fields) apps.Request {
		return apps.Request{
			RequestTraits: model.RequestTraits{ReadOnly: true}, MinSchema: apps.AppSchema,
			Schema: apps.Schema{Required: fields, Strict: true, ExactCase: true},
			// Whether they are served depends on keys and files in the host's memory.
			Precondition: func(*apps.Facts, *model.Request, *model.RequestArgs) (string, bool) { return "", false },
		}
	}
	later := func(required, optional apps.Fields) apps.Request {
		r := request(required)
		r.MinSchema = apps.PromiseSchema
		r.Schema.Optional = optional
		return r
	}
	return apps.App{Name: "media", NewOracle: newMediaOracle, Requests: map[string]apps.Request{
		"fetch_file": request(apps.Fields{"file": apps.ElementID}).Described(
			"Fetches a file in chunks from the hosts that hold it, or resumes that.", apps.Meanings{"file": "the file"}),
		"speak": request(apps.Fields{"call": apps.ElementID, "audio": nonEmptyBytes(500 * frameBytes)}).Described(
			"Sends audio to a call's other participants, 60 bytes every 20 ms.",
			apps.Meanings{"audio": "the coded audio, up to ten seconds", "call": "the call"}),
		"listen": request(apps.Fields{"call": apps.ElementID}).Described(
			"Shows the audio that arrives in a call, with its loss and jitter, until the user leaves.",
			apps.Meanings{"call": "the call"}),
		"play_call": later(apps.Fields{"call": apps.ElementID}, nil).Described(
			"Shows a call's audio as it leaves the jitter buffer, with the time to play each frame, and the captions. Needs release 5.",
			apps.Meanings{"call": "the call"}),
		"send_caption": later(apps.Fields{"call": apps.ElementID, "text": apps.TextOf(1, maxCaptionBytes)}, nil).Described(
			"Sends a line of text to a call's other participants. No node stores it. Needs release 5.",
			apps.Meanings{"call": "the call", "text": "the caption"}),
		"translate_speech": later(apps.Fields{"call": apps.ElementID, "speech": pcmSpeech}, apps.Fields{"job": apps.OneOf(speechJobs()...)}).Described(
			"Translates the user's speech into English on this device, and sends the text as a caption. Needs release 5.",
			apps.Meanings{
				"call":   "the call",
				"job":    "speech.translate, speech.translate.base or speech.translate.small; the first by default",
				"speech": "0.1 to 30 seconds of mono PCM, little-endian samples of 16 bits at 16 kHz",
			}),
	}}
}

// mediaOracle checks the replies to those requests, and the direct frames that honest hosts send. The body of such a frame
// begins with the elements of its sender and its receiver.
type mediaOracle struct {
	apps.Env
	confined, encrypted, audience, pacing, faithful, figures *report.Property
	playout, buffered                                        *report.Property

	captionAudience, captionIntact, captionUnstored, captionDelivered *report.Property

	secrets map[sim.HostID]map[secret]bool // pieces of the audio and the files that each host's clients gave it or got
	cases   []sceneCase
	sampler map[string]*container.Sampler

	spoken    map[frameID][]byte
	nextDue   map[[2]apps.ID]time.Duration // the earliest time for a frame, by the streams of the sender and the receiver
	listeners map[*model.Request]map[apps.ID]*hearing
	hearings  []*hearing
	arrivals  []arrival

	firstScenes map[*model.Request]func() (*apps.Scene, string) // see noteListener

	playerOf  map[*model.Request]*player
	players   []*player
	playbacks []*playback
	captions  captionHistory
	crashes   map[sim.HostID][]time.Duration
}

// secret is a piece of plaintext that is long enough not to occur by chance.
type secret [16]byte

// sceneCase is a claim about a host's state at some moment, which is checked at the end.
type sceneCase struct {
	property  *report.Property
	where     report.Violation
	host      sim.HostID
	scene     func() (*apps.Scene, string)
	holds     func(*apps.Scene) bool
	complaint string
}

func newMediaOracle(env apps.Env, t *report.Table) apps.Oracle {
	o := &mediaOracle{
		Env:       env,
		confined:  t.Safety("file-access", "A file's plaintext reaches only the devices and clients of users who may read a room with a file."),
		encrypted: t.Safety("media-encrypted", "No direct frame contains voice, a caption or a file's content in plaintext."),
		audience:  t.Safety("voice-audience", "Voice is sent only between a call's participants, and only a participant hears it."),
		pacing:    t.Safety("voice-pacing", "The frames of a stream are sent on the unreliable channel, one for every 20 ms at most."),
		faithful:  t.Safety("voice-integrity", "A listener hears each frame at most once, and as it was spoken."),
		figures:   t.Safety("voice-figures", "The loss and the jitter that a listener is shown follow from the frames that it heard."),
		playout:   t.Safety("voice-playout", "Frames are played in order, without overlap, not in the past, and within 600 ms of their arrival."),
		buffered:  t.Safety("voice-buffer", "Each frame that arrives is played or reported as dropped, and none that is at most 40 ms slower than the fastest is late."),

		captionAudience: t.Safety("caption-audience", "A caption is sent to the other participants of its call, and nobody else is shown it."),
		captionIntact: t.Safety("caption-integrity",
			"A caption is shown at most once, in order, and as its sender typed it or the sender's own device translated it."),
		captionUnstored:  t.Safety("caption-unstored", "No host writes a caption, or speech that it translates, to its disk."),
		captionDelivered: t.Liveness("caption-delivery", "A participant who stays in the call and hears a sender is shown its captions."),

		secrets: map[sim.HostID]map[secret]bool{}, sampler: map[string]*container.Sampler{}, spoken: map[frameID][]byte{},
		nextDue: map[[2]apps.ID]time.Duration{}, listeners: map[*model.Request]map[apps.ID]*hearing{},
		playerOf: map[*model.Request]*player{}, captions: newCaptionHistory(), crashes: map[sim.HostID][]time.Duration{},
		firstScenes: map[*model.Request]func() (*apps.Scene, string){},
	}
	return apps.Oracle{
		OnReply: o.onReply, OnApplied: o.onApplied, OnDirectFrame: o.onFrame, OnJob: o.onJob, OnCommit: o.onCommit, Finish: o.finish,
		OnCrash: func(h sim.HostID, at time.Duration) { o.crashes[h] = append(o.crashes[h], at) },
	}
}

// onApplied learns the content of a file or an attachment when its host applies the operation.
func (o *mediaOracle) onApplied(h sim.HostID, op *model.Operation, _ time.Duration) {
	if op == nil || !op.Honest || op.Host != h {
		return
	}
	if r := o.History.RequestOf(op); r != nil && (r.Kind == "offer_file" || r.Kind == "add_attachment") {
		o.guard(h, dataOf(r), chunkBytes)
	}
}

func dataOf(offer *model.Request) []byte {
	return apps.As[[]byte](apps.As[apps.Values](offer.Body)["data"])
}

// guard starts searching a host's frames for a secret from each part of some plaintext.
func (o *mediaOracle) guard(h sim.HostID, plaintext []byte, partBytes int) {
	if o.secrets[h] == nil {
		o.secrets[h] = map[secret]bool{}
	}
	for part := range slices.Chunk(plaintext, partBytes) {
		if piece, found := secretOf(part); found {
			o.secrets[h][piece] = true
		}
	}
}

// secretOf returns the first piece near the start of some plaintext that is not mostly zeros, which frames have in unset fields.
func secretOf(plaintext []byte) (_ secret, found bool) {
	const size, lastStart = len(secret{}), 64
	for at := 0; at <= min(len(plaintext)-size, lastStart); at++ {
		if piece := plaintext[at : at+size]; bytes.Count(piece, []byte{0}) <= size/2 {
			return secret(piece), true
		}
	}
	return secret{}, false
}

func (o *mediaOracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	if reply.Status != step.Shown {
		return
	}
	switch got := apps.As[apps.Values](reply.Body); {
	case r.Kind == "speak":
		o.onSpeak(r, got)
	case r.Kind == "listen":
		o.onHeard(e, r, got)
	case r.Kind == "play_call":
		o.onPlayout(e, r, got)
	case r.Kind != "fetch_file" && got.Text("state") == "done":
		o.onCaptionSent(e, r, got)
	case got.Text("state") == "done":
		data, file := apps.As[[]byte](got["data"]), apps.As[apps.Values](r.Body).Element("file")
		o.guard(r.Host, data, chunkBytes)
		o.expect(o.confined, e, r.Space, "gave its client a file of a room that the user may not read",
			func(s *apps.Scene) bool { return s.Role != 0 && shows(s, file, "SharedFile") })
	}
}

func (o *mediaOracle) onFrame(e *sim.Event, channel step.Channel, f decode.DirectFrame) {
	const idBytes, searched = len(apps.ID{}), 256 // a frame's payload begins within its first bytes
	if len(f.Body) < 2*idBytes || !slices.Contains([]string{"voice", "caption", "file", "content"}, f.Topic) {
		return
	}
	o.encrypted.Check()
	for at := range min(len(f.Body)-len(secret{})+1, searched) {
		if o.secrets[e.Host][secret(f.Body[at:])] {
			o.encrypted.Fail(report.On(e, e.Host), "host %d sent a %s frame with plaintext at byte %d", e.Host, f.Topic, at)
			break
		}
	}
	from, to := apps.ID(f.Body), apps.ID(f.Body[idBytes:])
	if f.Topic == "voice" {
		o.onVoiceFrame(e, channel, f.Space, from, to)
	} else if f.Topic == "caption" {
		o.onCaptionFrame(e, f.Space, from, to)
	} else if f.Topic == "file" && len(f.Body) > searched { // longer than any request
		o.expect(o.confined, e, f.Space, "sent a chunk to a device whose user may not read any file that it holds",
			func(s *apps.Scene) bool { return mayReceiveChunk(s, from, to) })
	}
}

// mayReceiveChunk reports whether one device holds a file that another's user may read. A frame does not reveal which.
func mayReceiveChunk(s *apps.Scene, from, to apps.ID) bool {
	return usable(s, to) && s.RoleOf(s.Graph.Creator(to).Author) != 0 && slices.ContainsFunc(s.Sources(from, "on_device", "FileCopy"), func(held apps.ID) bool {
		file, _ := s.Target(held, "copy_of", "SharedFile")
		room, counts := roomOf(s, file)
		return counts && mayRead(s, room, s.Creator(to))
	})
}

// caseDensity sets how many cases of each kind get a state of their own: about 30 of the first 1,000.
const caseDensity = 5

// expect samples a claim about the state that an event's host has now.
func (o *mediaOracle) expect(p *report.Property, e *sim.Event, space decode.Key, complaint string, holds func(*apps.Scene) bool) {
	if o.sampler[complaint] == nil {
		o.sampler[complaint] = new(container.Sampler)
	}
	if !o.sampler[complaint].Take(caseDensity) {
		p.Skip(apps.SkipSampled)
		return
	}
	o.cases = append(o.cases, sceneCase{p, report.On(e, e.Host).Space(space), e.Host, o.CaptureScene(e, space), holds, complaint})
}

func (o *mediaOracle) finish(_ *apps.Facts, end sim.End) {
	for _, x := range o.cases {
		if s, skip := x.scene(); skip != "" {
			x.property.Skip(skip)
		} else if x.property.Check(); !x.holds(s) {
			x.property.Fail(x.where, "host %d %s", x.host, x.complaint)
		}
	}
	o.checkEarlyDrops()
	o.checkArrivalsLeftBuffer()
	o.checkCaptionsUnstored()
	o.addVoiceMetrics()
	o.addPlayoutMetrics()
	o.checkCaptionsDelivered(end)
}
