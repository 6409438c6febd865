package quantity

import "testing"

func TestRate(t *testing.T) {
	for text, want := range map[string]float64{
		"20 Mbit/s": 20e6, "20Mbps": 20e6, "20M": 20e6, "2e6": 2e6, "1 Gbit": 1e9, "81920 Kibit": 81920 * 1024, "2,5 MB/s": 20e6,
		"128 kbit/s": 128e3, "10 megabits": 10e6, "1 Mb/s": 1e6, "9600 bps": 9600, "1 kilobyte/s": 8000, "0": 0,
	} {
		got, err := Rate(text)
		if got != want || err != nil {
			t.Errorf("%q: want %v, got %v, %v", text, want, got, err)
		}
	}
	for _, text := range []string{"", "fast", "Mbit", "-1 Mbit", "5%", "20 Mbit/h", "1e308 Tbit", "1,000 kbit", "20 ms"} {
		got, err := Rate(text)
		if err == nil {
			t.Errorf("%q: want an error, got %v", text, got)
		}
	}
}

func FuzzRate(f *testing.F) {
	for _, text := range []string{"20.7 Mbit/s", "81920 Kibit", "0.001", "3 MB/s", "1e300"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		rate, err := Rate(text)
		if err != nil {
			return
		}
		back, err := Rate(FormatRate(rate))
		if back != rate || err != nil {
			t.Errorf("%q is %v, prints as %q and parses back as %v, %v", text, rate, FormatRate(rate), back, err)
		}
	})
}
