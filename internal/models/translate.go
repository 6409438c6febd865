package models

import (
	"cmp"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Whisper invents words for silence and noise, and may repeat a phrase without end. The thresholds are OpenAI's defaults.
const (
	silentPeak      = 0.002 // of full scale
	noSpeechLikely  = 0.6   // the probability of the token that says so
	unlikelyText    = -1.0  // the mean log-probability of the tokens
	tokensPerSecond = 10    // over twice what fast speech needs
	spareTokens     = 8
	maxSpeechTokens = 224
)

// translator is Whisper with greedy decoding, which samples only to escape a loop. It detects the language, and translates into English.
type translator struct {
	encoder   Session
	decoder   *decoder
	tokenizer *byteBPE
	features  struct {
		Filters [][]float64 `json:"mel_filters"`
	}
	tokens struct {
		Start         int64            `json:"decoder_start_token_id"`
		End           int64            `json:"eos_token_id"` // the tokens after it are no text
		NoTimestamps  int64            `json:"no_timestamps_token_id"`
		Languages     map[string]int64 `json:"lang_to_id"`
		Tasks         map[string]int64 `json:"task_to_id"`
		Never         []int64          `json:"suppress_tokens"`
		NotAtTheStart []int64          `json:"begin_suppress_tokens"`
	}
}

func newTranslator(files map[string][]byte, runtime Runtime) (*translator, error) {
	tokenizer, err := newByteBPE(files["vocab.json"], nil) // it only decodes
	t := &translator{tokenizer: tokenizer}
	err = cmp.Or(err,
		decodeJSON("preprocessor_config.json", files["preprocessor_config.json"], &t.features),
		decodeJSON("generation_config.json", files["generation_config.json"], &t.tokens))
	if err != nil {
		return nil, err
	}
	t.encoder, t.decoder, err = newWhisper(files["model.safetensors"], runtime)
	return t, err
}

func (t *translator) do(input []byte) ([]byte, error) {
	samples, err := gpu.DecodeSpeech(gpu.SpeechTranslate, input)
	if err != nil {
		return nil, err
	}
	_, tokens, err := t.translate(samples)
	return []byte(strings.TrimSpace(t.tokenizer.decode(tokens))), err
}

// translate returns the token of the language that is spoken, and the tokens of the English text.
func (t *translator) translate(samples []float32) (language int64, text []int64, _ error) {
	if max(slices.Max(samples), -slices.Min(samples)) < silentPeak {
		return 0, nil, nil
	}
	context, err := t.encoder(logMel(samples, t.features.Filters))
	if err != nil {
		return 0, nil, err
	}
	language, text, err = t.decode(context, len(samples), likeliest)
	random := rand.New(rand.NewPCG(1, 1)) // the same input gives the same text
	for _, temperature := range retryTemperatures() {
		if err != nil || !isLoop(t.tokenizer.decode(text)) {
			break
		}
		language, text, err = t.decode(context, len(samples), func(logits []float32) int64 { return sampleToken(logits, temperature, random) })
	}
	if isLoop(t.tokenizer.decode(text)) {
		text = nil
	}
	return language, text, err
}

// decode generates the text for the encoding of some samples, with a function that picks each token.
func (t *translator) decode(context []Tensor, samples int, pick func(logits []float32) int64) (language int64, text []int64, _ error) {
	s := t.decoder.start(context...)
	logits, err := s.step([]int64{t.tokens.Start})
	if err != nil {
		return 0, nil, err
	}
	languages := slices.Sorted(maps.Values(t.tokens.Languages))
	language = slices.MaxFunc(languages, func(a, b int64) int { return cmp.Compare(logits[a], logits[b]) })
	noSpeech := math.Exp(logProbability(logits, t.tokens.NoTimestamps-1))

	steps, likelihood := 0, 0.0
	choose := func(logits []float32) int64 {
		banned := t.tokens.Never
		if steps == 0 {
			banned = slices.Concat(banned, t.tokens.NotAtTheStart)
		}
		for _, token := range banned {
			logits[token] = -math.MaxFloat32
		}
		best := pick(logits[:t.tokens.End+1])
		steps++
		likelihood += logProbability(logits, max(best, 0))
		return best
	}
	limit := min(spareTokens+tokensPerSecond*samples/gpu.SpeechRate, maxSpeechTokens)
	text, err = s.generate([]int64{language, t.tokens.Tasks["translate"], t.tokens.NoTimestamps}, limit, t.tokens.End, choose)
	if noSpeech > noSpeechLikely && likelihood/float64(steps) < unlikelyText {
		text = nil
	}
	return language, text, err
}

func logProbability(logits []float32, token int64) float64 {
	peak, sum := slices.Max(logits), 0.0
	for _, v := range logits {
		sum += math.Exp(float64(v - peak))
	}
	return float64(logits[token]-peak) - math.Log(sum)
}

// Utterances cuts a recording at gpu.SpeechRate into the inputs of a speech job. It cuts at the quietest tenth of a second
// in the last third of each 30 s, and pads a short piece with silence.
func Utterances(samples []float32) (inputs [][]byte) {
	const pause = gpu.SpeechRate / 10
	for len(samples) > 0 {
		end := len(samples)
		if end > gpu.MaxSpeechSamples {
			least := math.Inf(1)
			for at := gpu.MaxSpeechSamples * 2 / 3; at+pause <= gpu.MaxSpeechSamples; at += pause / 2 {
				energy := 0.0
				for _, s := range samples[at : at+pause] {
					energy += float64(s * s)
				}
				if energy <= least {
					least, end = energy, at+pause/2
				}
			}
		}
		piece := make([]float32, max(end, gpu.MinSpeechSamples))
		copy(piece, samples[:end])
		inputs = append(inputs, gpu.EncodeSpeech(piece))
		samples = samples[end:]
	}
	return inputs
}
