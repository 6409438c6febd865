package models

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/models/wav"
)

// MaxSpoken limits the bytes of a text for Speak. It is over an hour of speech.
const MaxSpoken = 64 << 10

const (
	maxPhonemes  = 400 // in one run of the model, whose memory grows with their square
	pauseSeconds = 0.2 // after a sentence
)

// phonemizer turns text into phonemes. It is under the GPL, so it runs as a separate program, and is not distributed.
const phonemizer = "espeak-ng"

// Speak returns English speech from Piper. The same text always gives the same sound on one machine.
func Speak(ctx context.Context, opts Options, text string) (wav.Sound, error) {
	if len(text) > MaxSpoken {
		return wav.Sound{}, fmt.Errorf("the text to speak has %d bytes; at most %d are allowed", len(text), MaxSpoken)
	}
	err := CanSpeak()
	if err != nil {
		return wav.Sound{}, err
	}
	m, err := load(ctx, opts, modelstore.Voice().Job)
	if err != nil {
		return wav.Sound{}, err
	}
	return m.(*voice).speak(ctx, text)
}

// CanSpeak returns an error, with the remedy, if the program that Speak needs is missing.
func CanSpeak() error {
	_, err := exec.LookPath(phonemizer)
	if err != nil {
		return errors.New("speech needs the program " + phonemizer + "; on Debian: apt-get install " + phonemizer)
	}
	return nil
}

// voice is one of Piper's VITS models.
type voice struct {
	run    Session
	config struct {
		Audio struct {
			Rate int `json:"sample_rate"`
		}
		Espeak struct{ Voice string }
		IDs    map[string][]int64 `json:"phoneme_id_map"`
	}
}

func newVoice(files map[string][]byte, runtime Runtime) (*voice, error) {
	config, weights := modelstore.Voice().Files[0].Path, modelstore.Voice().Files[1].Path
	v := &voice{}
	err := decodeJSON(config, files[config], &v.config)
	if err != nil {
		return nil, err
	}
	v.run, err = runtime(files[weights], []string{"input", "input_lengths", "scales"}, []string{"output"})
	return v, err
}

// do returns a WAV file for a text.
func (v *voice) do(text []byte) ([]byte, error) {
	sound, err := v.speak(context.Background(), string(text))
	return wav.Encode(sound), err
}

func (v *voice) speak(ctx context.Context, text string) (wav.Sound, error) {
	sound := wav.Sound{Rate: v.config.Audio.Rate}
	sentences, err := v.phonemize(ctx, text)
	if err != nil {
		return sound, err
	}
	for _, sentence := range sentences {
		for phonemes := range slices.Chunk([]rune(sentence), maxPhonemes) {
			samples, err := v.synthesize(phonemes)
			if err != nil || ctx.Err() != nil {
				return sound, errors.Join(err, context.Cause(ctx))
			}
			sound.Samples = append(sound.Samples, samples...)
		}
		sound.Samples = append(sound.Samples, make([]float32, int(pauseSeconds*float64(sound.Rate)))...)
	}
	return sound, nil
}

// phonemize returns the phonemes of each sentence. The program drops punctuation, which the model needs for its intonation, so
// it gets one clause at a time.
func (v *voice) phonemize(ctx context.Context, text string) (sentences []string, _ error) {
	clauses := regexp.MustCompile(`(?s)(.*?)(?:([.,;:!?])+["')]*(?:\s+|$)|$)`)
	plain := strings.NewReplacer("[", " ", "]", " ", "\x01", " ") // brackets would hold phonemes, and the other a command
	sentence := ""
	for _, clause := range clauses.FindAllStringSubmatch(text, -1) {
		words, mark := plain.Replace(clause[1]), clause[2]
		cmd := exec.CommandContext(ctx, phonemizer, "-q", "--ipa", "-b", "1", "-v", v.config.Espeak.Voice, "--stdin")
		var problem bytes.Buffer
		cmd.Stdin, cmd.Stderr = strings.NewReader(words+"\n"), &problem
		out, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("%s: %w: %s", phonemizer, err, strings.TrimSpace(problem.String()))
		}
		phonemes := phonemesOf(string(out))
		if phonemes != "" {
			sentence += phonemes + mark + " "
		}
		if sentence != "" && strings.Contains(".!?", mark) { // also at the end of the text, where there is no mark
			sentences = append(sentences, strings.TrimSpace(sentence))
			sentence = ""
		}
	}
	if sentence != "" {
		sentences = append(sentences, strings.TrimSpace(sentence))
	}
	return sentences, nil
}

// phonemesOf returns the phonemes in the program's output, which also marks each change of language, as in (ko).
func phonemesOf(output string) string {
	output = regexp.MustCompile(`\([\w-]+\)`).ReplaceAllString(output, "")
	return strings.Join(strings.Fields(norm.NFD.String(output)), " ")
}

// synthesize runs the model without its random noise.
func (v *voice) synthesize(phonemes []rune) ([]float32, error) {
	ids := v.config.IDs
	input := slices.Concat(ids["^"], ids["_"])
	for _, phoneme := range phonemes {
		if ids[string(phoneme)] != nil {
			input = slices.Concat(input, ids[string(phoneme)], ids["_"])
		}
	}
	input = append(input, ids["$"]...)
	n := int64(len(input))
	out, err := v.run(
		Tensor{Shape: []int64{1, n}, Ints: input},
		Tensor{Shape: []int64{1}, Ints: []int64{n}},
		Tensor{Shape: []int64{3}, Floats: []float32{0, 1, 0}}) // the noise, the length, and the noise of the lengths
	if err != nil {
		return nil, fmt.Errorf("ONNX Runtime: %w", err)
	}
	return out[0].Floats, nil
}
