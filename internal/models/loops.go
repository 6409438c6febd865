package models

import (
	"bytes"
	"compress/zlib"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
)

// retryTemperatures are those at which Whisper decodes again after a loop. They are OpenAI's defaults.
func retryTemperatures() []float64 { return []float64{0.2, 0.4, 0.6, 0.8, 1} }

// isLoop reports whether a text repeats itself as speech does not. The ratio of compression is OpenAI's test. It misses a
// short text, so a phrase four times in a row counts too.
func isLoop(text string) bool {
	const maxCompression, shortestPhrase, repetitions = 2.4, 6, 4
	var packed bytes.Buffer
	z := zlib.NewWriter(&packed)
	_, _ = z.Write([]byte(text)) // a buffer cannot fail
	_ = z.Close()
	if float64(len(text)) > maxCompression*float64(packed.Len()) {
		return true
	}
	for period := shortestPhrase; period*repetitions <= len(text); period++ {
		matched := 0
		for i := period; i < len(text); i++ {
			matched++
			if text[i] != text[i-period] {
				matched = 0
			}
			if matched == period*(repetitions-1) && strings.ContainsRune(text[i-period:i], ' ') { // a long number is no loop
				return true
			}
		}
	}
	return false
}

// sampleToken picks a token with the probability that the logits give it at a temperature, or returns -1 if one is NaN.
func sampleToken(logits []float32, temperature float64, random *rand.Rand) int64 {
	peak, sum := slices.Max(logits), 0.0
	cumulative := make([]float64, len(logits))
	for i, v := range logits {
		sum += math.Exp((float64(v) - float64(peak)) / temperature)
		cumulative[i] = sum
	}
	drawn := random.Float64() * sum
	return int64(slices.IndexFunc(cumulative, func(c float64) bool { return c > drawn }))
}
