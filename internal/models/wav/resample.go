package wav

import "math"

const (
	zeroCrossings = 16   // of the filter, on each side
	passband      = 0.92 // of the lower Nyquist frequency
	resolution    = 512  // entries of the filter's table between two zero crossings
)

// Resample returns the sound at another rate. It interpolates with a sinc under a Hann window, which also removes the
// frequencies that the new rate cannot hold.
func (s Sound) Resample(rate int) Sound {
	if rate == s.Rate {
		return s
	}
	filter := make([]float64, zeroCrossings*resolution+1)
	filter[0] = 1
	for i := 1; i < len(filter); i++ {
		x := math.Pi * float64(i) / resolution
		filter[i] = math.Sin(x) / x * (1 + math.Cos(x/zeroCrossings)) / 2
	}
	ratio := float64(s.Rate) / float64(rate)
	cutoff := passband * min(1, 1/ratio)
	reach := zeroCrossings / cutoff
	out := Sound{Rate: rate, Samples: make([]float32, int64(len(s.Samples))*int64(rate)/int64(s.Rate))}
	for i := range out.Samples {
		centre, sum := float64(i)*ratio, 0.0
		for j := max(int(math.Ceil(centre-reach)), 0); j <= min(int(centre+reach), len(s.Samples)-1); j++ {
			distance := math.Abs(float64(j)-centre) * cutoff
			sum += float64(float64(s.Samples[j]) * filter[min(int(math.Round(distance*resolution)), len(filter)-1)])
		}
		out.Samples[i] = float32(sum * cutoff)
	}
	return out
}
