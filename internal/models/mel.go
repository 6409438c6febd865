package models

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/dsp/fourier"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// The spectrogram of Whisper has a frame of 25 ms every 10 ms, and always covers 30 s.
const (
	frameSamples = 400
	hopSamples   = 160
	melFrames    = gpu.MaxSpeechSamples / hopSamples
	silentPower  = 1e-10
	melRange     = 8 // powers of ten below the loudest value that are kept
)

// logMel returns the log-mel spectrogram [1, bands, frames] of samples, which it pads with silence. filters has the weight
// of each frequency in each band.
func logMel(samples []float32, filters [][]float64) Tensor {
	sample := func(at int) float64 {
		at = max(at, -at) // the signal is mirrored at both ends
		at = min(at, 2*(gpu.MaxSpeechSamples-1)-at)
		if at >= len(samples) {
			return 0
		}
		return float64(samples[at])
	}
	window := make([]float64, frameSamples) // Hann's
	for i := range window {
		window[i] = 0.5 - 0.5*math.Cos(2*math.Pi*float64(i)/frameSamples)
	}
	levels := slices.Repeat([]float32{float32(math.Log10(silentPower))}, len(filters)*melFrames)
	fft := fourier.NewFFT(frameSamples)
	frame, spectrum := make([]float64, frameSamples), make([]complex128, frameSamples/2+1)
	for t := 0; t < melFrames && t*hopSamples-frameSamples/2 < len(samples); t++ {
		for i := range frame {
			frame[i] = window[i] * sample(t*hopSamples-frameSamples/2+i)
		}
		fft.Coefficients(spectrum, frame)
		for band, weights := range filters {
			power := 0.0
			for i, c := range spectrum {
				power += weights[i] * (real(c)*real(c) + imag(c)*imag(c))
			}
			levels[band*melFrames+t] = float32(math.Log10(max(power, silentPower)))
		}
	}
	floor := slices.Max(levels) - melRange
	for i, level := range levels {
		levels[i] = (max(level, floor) + 4) / 4
	}
	return Tensor{Shape: []int64{1, int64(len(filters)), melFrames}, Floats: levels}
}
