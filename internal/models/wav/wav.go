// Package wav reads and writes WAV files as mono sound, and changes their sampling rate.
package wav

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
)

// Limits of a file.
const (
	MaxBytes   = 1 << 30
	MaxSeconds = 3600
	minRate    = 4_000
	maxRate    = 384_000
)

// Sound is mono audio.
type Sound struct {
	Rate    int       // samples per second
	Samples []float32 // from -1 to 1
}

// Seconds returns the duration.
func (s Sound) Seconds() float64 { return float64(len(s.Samples)) / float64(s.Rate) }

// The codes of a fmt chunk.
const (
	integers   = 1
	floats     = 3
	aLaw       = 6
	muLaw      = 7
	extensible = 0xFFFE // the real code begins its subformat
)

const convert = "convert it, as with: ffmpeg -i FILE -ac 1 -ar 16000 OUT.wav"

// format is the content of a fmt chunk.
type format struct {
	code, channels, rate, bits int
}

// Decode reads a file of integers of 8 to 32 bits, of floats or in G.711, and mixes its channels. Recorders that write to a pipe leave the
// size of the data open, so data that ends early is accepted.
func Decode(file []byte) (Sound, error) {
	if len(file) > MaxBytes {
		return Sound{}, fmt.Errorf("it has over %d MiB: split it", MaxBytes>>20)
	}
	if len(file) < 12 || string(file[:4]) != "RIFF" && string(file[:4]) != "RF64" || string(file[8:12]) != "WAVE" {
		return Sound{}, errors.New("it is not a WAV file; " + convert)
	}
	var f *format
	for rest := file[12:]; len(rest) >= 8; {
		name, size := string(rest[:4]), uint64(binary.LittleEndian.Uint32(rest[4:]))
		rest = rest[8:]
		if name == "data" && size == 0 {
			size = uint64(len(rest))
		}
		content := rest[:min(size, uint64(len(rest)))]
		rest = rest[min(size+size%2, uint64(len(rest))):]
		switch {
		case name == "fmt ":
			parsed, err := parseFormat(content)
			if err != nil {
				return Sound{}, err
			}
			f = &parsed
		case name == "data" && f != nil:
			return f.decode(content)
		}
	}
	return Sound{}, errors.New("it is damaged or cut short: there is no fmt chunk that a data chunk follows")
}

func parseFormat(chunk []byte) (format, error) {
	if len(chunk) < 16 {
		return format{}, errors.New("it is damaged or cut short: its fmt chunk is incomplete")
	}
	u16 := func(at int) int { return int(binary.LittleEndian.Uint16(chunk[at:])) }
	f := format{code: u16(0), channels: u16(2), rate: int(min(binary.LittleEndian.Uint32(chunk[4:]), math.MaxInt32)), bits: u16(14)}
	if f.code == extensible && len(chunk) >= 26 {
		f.code = u16(24)
	}
	switch {
	case !f.isReadable():
		return f, fmt.Errorf("its encoding (code %d, %d bits) is neither PCM nor G.711; %s", f.code, f.bits, convert)
	case f.channels == 0:
		return f, errors.New("it is damaged: it has no channel")
	case f.rate < minRate || f.rate > maxRate:
		return f, fmt.Errorf("its sampling rate, %d Hz, is not in %d..%d; %s", f.rate, minRate, maxRate, convert)
	}
	return f, nil
}

func (f *format) isReadable() bool {
	switch f.code {
	case integers:
		return f.bits%8 == 0 && f.bits >= 8 && f.bits <= 32
	case floats:
		return f.bits == 32 || f.bits == 64
	}
	return (f.code == aLaw || f.code == muLaw) && f.bits == 8
}

// audibleChannels returns the range of the channels to mix: all, or the loudest alone if they cancel each other, as those of a
// miswired microphone do.
func (f *format) audibleChannels(data []byte, count int) (first, end int) {
	if f.channels == 1 {
		return 0, 1
	}
	size := f.bits / 8
	energies, mixed := make([]float64, f.channels), 0.0
	for i := range count {
		sum := 0.0
		for channel := range energies {
			if v := f.sample(data[(i*f.channels+channel)*size:][:size]); !math.IsNaN(v) {
				sum += v
				energies[channel] += v * v
			}
		}
		mixed += sum * sum
	}
	loudest := slices.Max(energies)
	if mixed < loudest/2 {
		first = slices.Index(energies, loudest)
		return first, first + 1
	}
	return 0, f.channels
}

func (f *format) decode(data []byte) (Sound, error) {
	size := f.bits / 8
	count := len(data) / (size * f.channels)
	if count > MaxSeconds*f.rate {
		return Sound{}, fmt.Errorf("it lasts over %d minutes: split it", MaxSeconds/60)
	}
	s := Sound{Rate: f.rate, Samples: make([]float32, count)}
	first, end := f.audibleChannels(data, count)
	for i := range s.Samples {
		sum := 0.0
		for channel := first; channel < end; channel++ {
			sum += f.sample(data[(i*f.channels+channel)*size:][:size])
		}
		if !math.IsNaN(sum) {
			s.Samples[i] = float32(min(max(sum/float64(end-first), -1), 1))
		}
	}
	return s, nil
}

func (f *format) sample(b []byte) float64 {
	switch {
	case f.code == aLaw:
		return fromALaw(b[0])
	case f.code == muLaw:
		return fromMuLaw(b[0])
	case f.code == floats && len(b) == 4:
		return float64(math.Float32frombits(binary.LittleEndian.Uint32(b)))
	case f.code == floats:
		return math.Float64frombits(binary.LittleEndian.Uint64(b))
	case len(b) == 1: // the only size without a sign
		return float64(b[0])/128 - 1
	}
	var word [4]byte
	copy(word[4-len(b):], b)
	return float64(int32(binary.LittleEndian.Uint32(word[:]))) / (1 << 31)
}

// Encode returns a file with samples of 16 bits.
func Encode(s Sound) []byte {
	le, size := binary.LittleEndian, uint32(2*len(s.Samples))
	file := le.AppendUint32([]byte("RIFF"), 36+size)
	file = le.AppendUint32(append(file, "WAVEfmt "...), 16)
	file = le.AppendUint16(le.AppendUint16(file, integers), 1)
	file = le.AppendUint32(le.AppendUint32(file, uint32(s.Rate)), uint32(2*s.Rate))
	file = le.AppendUint16(le.AppendUint16(file, 2), 16)
	file = le.AppendUint32(append(file, "data"...), size)
	for _, v := range s.Samples {
		level := min(max(math.Round(float64(v)*32768), math.MinInt16), math.MaxInt16)
		file = le.AppendUint16(file, uint16(int16(level)))
	}
	return file
}
