package messenger

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Speech is mono PCM of 16 bits at 16 kHz, little-endian.
const (
	speechBytesPerSecond = 2 * 16000
	minSpeechBytes       = speechBytesPerSecond / 10
	maxSpeechBytes       = 30 * speechBytesPerSecond

	maxUtterances = 4 // that a node translates or keeps waiting
)

// speechJobs returns the jobs that translate speech into English, from the smallest model to the largest.
func speechJobs() []string {
	return []string{"speech.translate", "speech.translate.base", "speech.translate.small"}
}

func speechField() kit.Field {
	return kit.Custom("0.1 to 30 seconds of mono PCM, 16 bits at 16 kHz", func(b []byte) bool {
		return minSpeechBytes <= len(b) && len(b) <= maxSpeechBytes && len(b)%2 == 0
	})
}

// utterance is a translate_speech request.
type utterance struct {
	request module.Request
	session *session
	job     string
	speech  []byte
}

// translateSpeech has this node's own device translate the user's speech, and sends the text as a caption. Utterances take
// turns, so that their captions keep their order.
func (m *media) translateSpeech(_ *kit.Space, a kit.Args, r module.Request) error {
	c, err := m.sessionFor(a, r)
	if err != nil {
		return err
	}
	job := speechJobs()[0]
	if a.Has("job") {
		job = a.Text("job")
	}
	if !m.host.IsModel(job) {
		return r.Wrap(step.DenyUnsupported.Errorf("this node cannot run %s", job))
	}
	if len(m.utterances) == maxUtterances {
		return r.Wrap(step.DenyLimit.Errorf("%d utterances are not translated yet: wait, or choose a smaller model", maxUtterances))
	}
	m.host.Show(r.ID, sentCaption{State: "running"})
	m.utterances = append(m.utterances, utterance{r, c, job, a.Bytes("speech")})
	if len(m.utterances) == 1 {
		m.translateFirst()
	}
	return nil
}

func (m *media) translateFirst() {
	u := m.utterances[0]
	m.host.RunJob(u.job, u.speech, func(output []byte, err error) {
		m.finishTranslation(u, output, err)
		m.utterances[0] = utterance{} // the speech is not kept
		m.utterances = m.utterances[1:]
		if len(m.utterances) > 0 {
			m.translateFirst()
		}
	})
}

// failedTranslation is the last reply to translate_speech if no caption can be sent.
type failedTranslation struct {
	State string `cbor:"state"`
	Why   string `cbor:"why"`
}

func (m *media) finishTranslation(u utterance, output []byte, err error) {
	text := strings.ToValidUTF8(string(output[:min(len(output), maxCaptionBytes)]), "")
	switch {
	case !m.refresh(u.session):
		m.host.Show(u.request.ID, failedTranslation{"failed", "you no longer take part in the call"})
	case err != nil:
		m.host.Show(u.request.ID, failedTranslation{"failed", strings.ToValidUTF8(err.Error(), "?")})
	case text == "":
		m.host.Show(u.request.ID, sentCaption{State: "done"})
	default:
		m.publishCaption(u.request.ID, u.session, translatedCaption, text)
	}
}
