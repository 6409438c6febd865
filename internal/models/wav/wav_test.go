package wav

import (
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"testing"
)

func chunk(name string, size uint32, content string) string {
	return name + string(binary.LittleEndian.AppendUint32(nil, size)) + content
}

func fileOf(code, channels, rate, bits int, rest string) []byte {
	le := binary.LittleEndian
	f := le.AppendUint32(le.AppendUint16(le.AppendUint16(nil, extensible), uint16(channels)), uint32(rate))
	f = le.AppendUint16(append(f, make([]byte, 6)...), uint16(bits))
	f = append(le.AppendUint16(append(f, make([]byte, 8)...), uint16(code)), make([]byte, 14)...)
	return []byte(chunk("RIFF", 0, "WAVE") + chunk("LIST", 3, "odd\x00") + chunk("fmt ", 40, string(f)) + rest)
}

func TestDecode(t *testing.T) {
	want := []float32{0.5, -0.25}
	for name, file := range map[string][]byte{
		"its own":     Encode(Sound{8000, want}),
		"8 bits":      fileOf(integers, 1, 8000, 8, chunk("data", 2, "\xC0\x60")+chunk("id3 ", 2, "xx")),
		"24 bits":     fileOf(integers, 1, 8000, 24, chunk("data", 6, "\x00\x00\x40\x00\x00\xE0")),
		"stereo":      fileOf(integers, 2, 8000, 16, chunk("data", 8, "\x00\x60\x00\x20\x00\xC0\x00\x00")),
		"cancelling":  fileOf(integers, 2, 8000, 16, chunk("data", 8, "\x00\x40\x10\xC0\x00\xE0\x00\x20")),
		"floats":      fileOf(floats, 1, 8000, 32, chunk("data", 8, "\x00\x00\x00\x3F\x00\x00\x80\xBE")),
		"from a pipe": fileOf(integers, 1, 8000, 16, chunk("data", math.MaxUint32, "\x00\x40\x00\xE0\x01")),
	} {
		got, err := Decode(file)
		if err != nil || got.Rate != 8000 || !slices.Equal(got.Samples, want) {
			t.Errorf("%s: got %v, %v", name, got, err)
		}
	}
	for says, file := range map[string][]byte{
		"not a WAV file":  []byte("ID3 an MP3 file"),
		"neither PCM":     fileOf(2, 1, 8000, 8, ""),
		"sampling rate":   fileOf(integers, 1, 0, 16, ""),
		"no channel":      fileOf(integers, 0, 8000, 16, ""),
		"cut short":       fileOf(integers, 1, 8000, 16, ""),
		"over 60 minutes": fileOf(integers, 1, 4000, 8, chunk("data", 0, strings.Repeat("x", 4000*3601))),
	} {
		_, err := Decode(file)
		if err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

// TestG711 decodes the quietest, a middle and the loudest levels of both signs.
func TestG711(t *testing.T) {
	for code, c := range map[int]struct {
		data   string
		levels []float32
	}{
		muLaw: {"\xFF\xFE\x4A\x80\x00", []float32{0, 8, -1244, 32124, -32124}},
		aLaw:  {"\xD5\x55\xFA\xAA\x2A", []float32{8, -8, 1008, 32256, -32256}},
	} {
		got, err := Decode(fileOf(code, 1, 8000, 8, chunk("data", 5, c.data)))
		if err != nil || !slices.EqualFunc(got.Samples, c.levels, func(s, level float32) bool { return s*32768 == level }) {
			t.Errorf("code %d: got %v, %v", code, got, err)
		}
	}
}

func TestResampleKeepsSpeechAndRemovesAliases(t *testing.T) {
	tone := func(hertz float64, rate int) Sound {
		s := Sound{Rate: rate}
		for i := range rate / 4 {
			s.Samples = append(s.Samples, float32(math.Sin(2*math.Pi*hertz*float64(i)/float64(rate))))
		}
		return s
	}
	for _, c := range []struct {
		from       int
		in, wanted float64
	}{{44100, 3000, 3000}, {8000, 1000, 1000}, {48000, 12000, 0}} {
		got, want := tone(c.in, c.from).Resample(16000).Samples, tone(c.wanted, 16000).Samples
		for i := 100; i < len(want)-100; i++ {
			if math.Abs(float64(got[i]-want[i])) > 0.005 {
				t.Fatalf("%+v: sample %d is %v, want %v", c, i, got[i], want[i])
			}
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(fileOf(floats, 2, 8000, 64, chunk("data", 32, strings.Repeat("\xFF", 32))))
	f.Add(Encode(Sound{44100, []float32{0, 1, -1}}))
	f.Fuzz(func(t *testing.T, file []byte) {
		s, err := Decode(file)
		if err != nil {
			return
		}
		if slices.ContainsFunc(s.Samples, func(v float32) bool { return !(v >= -1 && v <= 1) }) {
			t.Errorf("a sample is out of range: %v", s.Samples)
		}
		s.Resample(16000)
	})
}
