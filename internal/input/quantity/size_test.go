package quantity

import (
	"testing"
)

func TestSize(t *testing.T) {
	for text, want := range map[string]int64{
		"0": 0, "300": 300, "1 byte": 1, "16 kB": 16_000, "16kb": 16_000, "16K": 16_000, "1.5MiB": 3 << 19, "1,5 MB": 1_500_000,
		"2 gibibytes": 2 << 30, "4.35 MB": 4_350_000, "0x1B": 27, "1e3": 1000,
	} {
		got, err := Size(text)
		if err != nil || got != want {
			t.Errorf("Size(%q) = %d, %v, want %d", text, got, err, want)
		}
	}
	for _, text := range []string{"", "kB", "-1 kB", "1 Mbit", "1 MB/s", "5%", "5% kB", "1,000 kB", "0.2", "1e300 TB", "1 2 kB"} {
		got, err := Size(text)
		if err == nil {
			t.Errorf("Size(%q) = %d, want an error", text, got)
		}
	}
}
