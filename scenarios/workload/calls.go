package workload

import (
	"cmp"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/models/wav"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Calls has users talk in one call of a private room (APP-MESSENGER). Each utterance has a caption, which is typed or else
// translated from speech. It needs node release 5.
type Calls struct {
	Groups     []string `yaml:"groups"`              // groups whose hosts may have a client
	Operations int      `yaml:"operations"`          // total number of utterances
	Users      int      `yaml:"users,omitempty"`     // number of participants, up to 8, taken from the groups in turn; 0 means 4
	Translate  string   `yaml:"translate,omitempty"` // the job that translates each utterance on its speaker's device: speech.translate, speech.translate.base or speech.translate.small; empty means that users type their captions
	File       string   `yaml:"file,omitempty"`      // with Translate: a WAV file of 0.1 to 10 s that is each utterance; empty means a built-in sentence in English
	Claim      bool     `yaml:"claim,omitempty"`     // the run is invalid unless users play audio and see captions

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// defaultClip says "The release is ready for review.", in the voice of lgos-sim models speak, at the jobs' rate. Stored plans
// depend on its samples.
//
//go:embed calls_clip.wav
var defaultClip string

const (
	maxCallers     = 8
	maxUtterances  = 10_000 // each is a hundred frames to every participant
	minClipSeconds = 0.1
	maxClipSeconds = 10 // what one speak request takes
)

func (*Calls) Kind() string { return "calls" }

func (*Calls) abilities(a args) Abilities { return CreateRooms | moveAbilities(a) }

func (c *Calls) size() *int { return &c.Operations }

func (*Calls) needs() (string, uint8) { return "the jitter buffer and captions", wire.V5 }

func (c *Calls) Deeds() (int, error) {
	switch {
	case c.Translate != "" && !slices.Contains(gpu.SpeechJobs(), c.Translate):
		return 0, errors.New("translate: " + suggest.Unknown("job", c.Translate, gpu.SpeechJobs()))
	case c.Translate == "" && c.File != "":
		return 0, fmt.Errorf("file: only a translation reads it; add translate: %s", gpu.SpeechTranslate)
	}
	return c.Operations, cmp.Or(checkRange("operations", c.Operations, maxUtterances), checkRange("users", c.Users, maxCallers))
}

// Claims implements Claimer.
func (c *Calls) Claims() []string {
	switch {
	case !c.Claim:
		return nil
	case c.Translate != "":
		return []string{appuser.AudioPlayed, appuser.TranslationsSeen}
	}
	return []string{appuser.AudioPlayed, appuser.CaptionsSeen}
}

// Scripts returns those of the workload apps, with a move at the start in which each user enters the call.
func (c *Calls) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	translation, err := c.translationArgs(env)
	if err != nil {
		return nil, err
	}
	scripts, err := (&Apps{Groups: c.Groups, Operations: c.Operations, Users: cmp.Or(c.Users, 4)}).Scripts(env, r)
	for i := range scripts {
		s := &scripts[i]
		s.Kind = c.Kind()
		times := fmt.Sprint(firstOpTime-time.Second, " ", args{list: s.Args}.text("times"))
		s.Args = slices.DeleteFunc(s.Args, func(a sim.Arg) bool { return slices.Contains([]string{"apps", "agents", "times"}, a.Name) })
		s.Args = slices.Concat(s.Args, translation, []sim.Arg{{Name: "times", Value: times}})
	}
	return scripts, err
}

// translationArgs returns the arguments that name the job and hold the speech. The samples of a file go into the plan, since
// resampling may round differently on another machine.
func (c *Calls) translationArgs(env *Env) ([]sim.Arg, error) {
	if c.Translate == "" {
		return nil, nil
	}
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(seats, func(s Seat) bool { return s.Device == "" })
	if i >= 0 {
		return nil, fmt.Errorf("groups: host %d has no device on which to translate; give its group one, such as device: laptop", seats[i].Host)
	}
	job := sim.Arg{Name: "translate", Value: c.Translate}
	if c.File == "" {
		return []sim.Arg{job}, nil
	}
	file, err := env.Open(c.File)
	if err != nil {
		return nil, fmt.Errorf("file: %w", err)
	}
	speech, err := speechOf(file)
	if err != nil {
		return nil, fmt.Errorf("file: %s: %w", c.File, err)
	}
	return []sim.Arg{job, {Name: "speech", Value: base64.StdEncoding.EncodeToString(speech)}}, nil
}

// SpokenSentence returns the input of a speech job for the sentence that Calls uses by default.
func SpokenSentence() ([]byte, error) { return speechOf([]byte(defaultClip)) }

// speechOf converts a WAV file to the input of the speech jobs.
func speechOf(file []byte) ([]byte, error) {
	sound, err := wav.Decode(file)
	if err != nil {
		return nil, err
	}
	if sound.Seconds() < minClipSeconds || sound.Seconds() > maxClipSeconds {
		return nil, fmt.Errorf("it lasts %.2f s, and an utterance %v to %v s", sound.Seconds(), minClipSeconds, maxClipSeconds)
	}
	return gpu.EncodeSpeech(sound.Resample(gpu.SpeechRate).Samples), nil
}

func newCallsClient(a args) (sim.Person, error) {
	c, err := newAppsClient(a)
	if err != nil {
		return nil, err
	}
	job := a.text("translate")
	speech, err := base64.StdEncoding.DecodeString(a.text("speech"))
	if err == nil && job != "" && len(speech) == 0 {
		speech, err = SpokenSentence()
	}
	if err != nil {
		return nil, fmt.Errorf("speech: %w", err)
	}
	c.(*appsClient).routines = []appuser.Routine{{New: func() func(*appuser.Session) { return (&appuser.Caller{Speech: speech, Job: job}).Move }}}
	return c, nil
}
