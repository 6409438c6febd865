package models

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/models/wav"
)

// largeGolden is the output of testdata/large.py.
type largeGolden struct {
	NewTokens uint32 `json:"new_tokens"`
	Texts     []struct {
		Text, Unigram, BPE string
		Embedding          []byte
	}
	Chats []struct {
		Message, Begun, Prompt, Answer string
		Logit                          float64
	}
	Speech struct {
		Language     int64
		Tokens, Text string
		Mel          []float64 // every 997th value
	}
}

func readLarge(t testing.TB) (g largeGolden) {
	b, err := os.ReadFile("testdata/large.json")
	if err == nil {
		err = json.Unmarshal(b, &g)
	}
	if err != nil || len(g.Texts) != 20 || len(g.Chats) != 5 {
		t.Fatalf("%d texts, %d chats, %v", len(g.Texts), len(g.Chats), err)
	}
	return g
}

// greatestDifference compares two lists of f32.
func greatestDifference(t *testing.T, got, want []byte) (worst float64) {
	if len(got) != len(want) || len(got) != 4*gpu.EmbeddingSize {
		t.Fatalf("%d bytes, want %d", len(got), len(want))
	}
	wanted := gpu.DecodeEmbeddings(want)[0]
	for i, v := range gpu.DecodeEmbeddings(got)[0] {
		worst = max(worst, math.Abs(float64(v-wanted[i])))
	}
	return worst
}

func TestMultilingualEmbeddingsMatchPython(t *testing.T) {
	e := needModel(t, gpu.TextEmbedMultilingual).(*embedder)
	worst := 0.0
	for _, c := range readLarge(t).Texts {
		got := numbers(e.tokenizer.encode(c.Text, e.tokens))
		if got != c.Unigram {
			t.Errorf("%q has the tokens\n%s, want\n%s", c.Text, got, c.Unigram)
		}
		worst = max(worst, greatestDifference(t, do(t, gpu.TextEmbedMultilingual, gpu.EncodeMessages(c.Text)), c.Embedding))
	}
	t.Logf("the greatest difference from PyTorch is %.2g", worst)
	if !(worst <= gpu.EmbeddingTolerance/10) {
		t.Errorf("the tolerance %g must be ten times that", gpu.EmbeddingTolerance)
	}
}

func TestAnswersMatchPython(t *testing.T) {
	a := needModel(t, gpu.TextInstruct).(*assistant)
	golden, worst := readLarge(t), 0.0
	for _, c := range golden.Texts {
		got := numbers(a.tokenizer.encode(c.Text))
		if got != c.BPE {
			t.Errorf("%q has the tokens\n%s, want\n%s", c.Text, got, c.BPE)
		}
	}
	for _, c := range golden.Chats {
		prompt := c.Message + "\x00" + c.Begun
		tokens := a.chat(prompt, int(golden.NewTokens))
		if numbers(tokens) != c.Prompt {
			t.Errorf("%q has the tokens\n%s, want\n%s", prompt, numbers(tokens), c.Prompt)
		}
		answer := do(t, gpu.TextInstruct, gpu.EncodePrompt(golden.NewTokens, prompt))
		if string(answer) != c.Answer {
			t.Errorf("%q is answered with %q, want %q", prompt, answer, c.Answer)
		}
		logits, err := a.start().step(tokens)
		if err != nil {
			t.Fatal(err)
		}
		worst = max(worst, math.Abs(float64(slices.Max(logits))-c.Logit))
	}
	t.Logf("the best logit differs from PyTorch's by at most %.2g", worst)
	if !(worst < 1e-3) {
		t.Fail()
	}
	long := strings.Repeat("1", gpu.MaxPrompt/2)
	for _, prompt := range []string{long, "a\x00" + long, long + "\x00" + long} {
		size := len(a.chat(prompt, gpu.MaxNewTokens))
		if size+gpu.MaxNewTokens > llamaContext {
			t.Errorf("a long prompt has %d tokens, which leaves no room for the answer", size)
		}
	}
}

// russianSpeech returns the clip that large.py translated. It is another project's file, so it is not in the repository.
func russianSpeech(t testing.TB) wav.Sound {
	data, provided := datasets.Folder()
	if !provided {
		t.Skip("no data sets: TestSpeechIsUnderstood checks Whisper with the project's own speech")
	}
	file, err := os.ReadFile(filepath.Join(data, "speech", "ru.wav"))
	if err != nil {
		t.Fatal(err)
	}
	sound, err := wav.Decode(file)
	if err != nil {
		t.Fatal(err)
	}
	return sound
}

func TestTranslationMatchesPython(t *testing.T) {
	whisper := needModel(t, gpu.SpeechTranslate).(*translator)
	samples, want := russianSpeech(t).Samples, readLarge(t).Speech
	mel, worst := logMel(samples, whisper.features.Filters).Floats, 0.0
	for i, level := range want.Mel {
		worst = max(worst, math.Abs(float64(mel[997*i])-level))
	}
	t.Logf("the spectrogram differs from the reference's by at most %.2g", worst)
	language, tokens, err := whisper.translate(samples)
	if err != nil || !(worst < 1e-4) || language != want.Language || numbers(tokens) != want.Tokens {
		t.Errorf("got the language %d and the tokens %v (%v), want %d and %s", language, tokens, err, want.Language, want.Tokens)
	}
	text := do(t, gpu.SpeechTranslate, gpu.EncodeSpeech(samples))
	if string(text) != want.Text {
		t.Errorf("got %q, want %q", text, want.Text)
	}
}

// TestSpeechIsUnderstood gives Piper's speech to Whisper.
func TestSpeechIsUnderstood(t *testing.T) {
	needModel(t, modelstore.Voice().Job)
	const text = "Good morning, everyone. Is the report ready?"
	sound, err := Speak(t.Context(), Options{}, text)
	if err != nil {
		t.Fatal(err)
	}
	heard := do(t, gpu.SpeechTranslate, gpu.EncodeSpeech(sound.Resample(gpu.SpeechRate).Samples))
	words := strings.NewReplacer(",", "", ".", "", "?", "", "!", "")
	if !strings.EqualFold(words.Replace(string(heard)), words.Replace(text)) {
		t.Errorf("%q is heard as %q", text, heard)
	}
	silence := do(t, gpu.SpeechTranslate, gpu.EncodeSpeech(make([]float32, gpu.SpeechRate)))
	if len(silence) > 0 {
		t.Errorf("silence is heard as %q", silence)
	}
}

func TestUtterancesEndInPauses(t *testing.T) {
	samples := slices.Repeat([]float32{0.5}, 55*gpu.SpeechRate+10)
	clear(samples[25*gpu.SpeechRate : 26*gpu.SpeechRate])
	inputs := Utterances(samples)
	if len(inputs) != 2 || len(inputs[0])+len(inputs[1]) != 2*len(samples) || len(inputs[0])/2/gpu.SpeechRate != 25 {
		t.Errorf("%d utterances, the first of %d samples; want 2, cut in second 25", len(inputs), len(inputs[0])/2)
	}
	_, err := gpu.TextWork(gpu.SpeechTranslate, Utterances(samples[:1])[0])
	if err != nil {
		t.Errorf("one sample: %v", err)
	}
}

// BenchmarkTranslate reports the seconds of speech that one core translates in a second.
func BenchmarkTranslate(b *testing.B) {
	sound := russianSpeech(b)
	for _, job := range gpu.SpeechJobs() {
		b.Run(job, func(b *testing.B) {
			needModel(b, job)
			var text []byte
			for b.Loop() {
				text = do(b, job, gpu.EncodeSpeech(sound.Samples))
			}
			b.ReportMetric(sound.Seconds()*float64(b.N)/b.Elapsed().Seconds(), "×real-time")
			b.Log(string(text))
		})
	}
}
