package gpu

import (
	"encoding/binary"
	"math"
	"slices"
)

// Names of the jobs that translate speech of any language into English text. Each runs another size of Whisper. They take
// the input of EncodeSpeech, and return UTF-8, which is empty if nobody speaks.
const (
	SpeechTranslate      = "speech.translate"
	SpeechTranslateBase  = "speech.translate.base"
	SpeechTranslateSmall = "speech.translate.small"
)

// SpeechJobs lists the jobs that translate speech, from the fastest to the best.
func SpeechJobs() []string {
	return []string{SpeechTranslate, SpeechTranslateBase, SpeechTranslateSmall}
}

// The sampling rate and the limits of the speech jobs.
const (
	SpeechRate       = 16_000 // samples per second
	MinSpeechSamples = SpeechRate / 10
	MaxSpeechSamples = 30 * SpeechRate
)

// The work of the smallest model. It always encodes a window of 30 s, and then decodes as much as was said.
const (
	speechWindowWork = 100_000_000
	speechSampleWork = 500
)

// EncodeSpeech encodes mono samples at SpeechRate, from -1 to 1, as little-endian i16.
func EncodeSpeech(samples []float32) []byte {
	input := make([]byte, 0, 2*len(samples))
	for _, s := range samples {
		level := min(max(math.Round(float64(s)*32768), math.MinInt16), math.MaxInt16)
		input = binary.LittleEndian.AppendUint16(input, uint16(int16(level)))
	}
	return input
}

// DecodeSpeech parses the input of a speech job.
func DecodeSpeech(job string, input []byte) ([]float32, error) {
	err := checkSpeech(job, input)
	if err != nil {
		return nil, err
	}
	samples := make([]float32, len(input)/2)
	for i := range samples {
		samples[i] = float32(int16(binary.LittleEndian.Uint16(input[2*i:]))) / 32768
	}
	return samples, nil
}

func checkSpeech(job string, input []byte) error {
	if len(input)%2 != 0 {
		return inputErrorf(job, "the input has %d bytes; a sample has 2", len(input))
	}
	samples := uint32(min(len(input)/2, math.MaxInt32))
	return checkRange(job, "the number of samples", samples, MinSpeechSamples, MaxSpeechSamples)
}

func speechWork(job string, input []byte) (uint64, error) {
	err := checkSpeech(job, input)
	if err != nil {
		return 0, err
	}
	factor := []uint64{1, 3, 10}[slices.Index(SpeechJobs(), job)]
	return factor * (speechWindowWork + speechSampleWork*uint64(len(input)/2)), nil
}
