package quantity

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAccepted(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"30s": 30 * time.Second, "30 s": 30 * time.Second, "30\u00a0S": 30 * time.Second, "0": 0, "0.0": 0, "1,5 s": 1500 * time.Millisecond,
		"1 min 30 sec": 90 * time.Second, "2 days": 48 * time.Hour, "40 µs": 40 * time.Microsecond, "-1s": -time.Second,
	} {
		if got, err := Duration(text); got != want || err != nil {
			t.Errorf("Duration(%q) = %v, %v, want %v", text, got, err, want)
		}
	}
	for text, want := range map[string]float64{
		"5%": 0.05, "5 %": 0.05, "0.7%": 0.007, "0,05": 0.05, "0,125": 0.125, "020": 20, "1e-3": 0.001, "1,000,000": 1e6, "1 000": 1000, "0x10": 16,
	} {
		if got, err := Number(text); got != want || err != nil {
			t.Errorf("Number(%q) = %v, %v, want %v", text, got, err, want)
		}
	}
	for text, want := range map[string]string{"020": "20", "1_000": "1000", "1e3": "1000", "20.0": "20", "18446744073709551615": "18446744073709551615"} {
		if got, exact, err := Integer(text); err != nil || !exact || got.String() != want {
			t.Errorf("Integer(%q) = %v, %v, %v, want %s", text, got, exact, err, want)
		}
	}
	if got, exact, err := Integer("20.9"); err != nil || exact || got.Int64() != 20 {
		t.Errorf("Integer(20.9) = %v, %v, %v", got, exact, err)
	}
}

func TestRefused(t *testing.T) {
	for text, want := range map[string]string{
		"30": "needs a unit", "30 parsecs": "not a time", "": "not a time", "1,500 s": "ambiguous", "999999 days": "not a time", "5%": "not a time",
	} {
		if d, err := Duration(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Duration(%q) = %v, %v, want %q", text, d, err, want)
		}
	}
	for text, want := range map[string]string{"1,000": "ambiguous", "NaN": "not a number", "many": "not a number", "1 2": "more than one"} {
		if f, err := Number(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Number(%q) = %v, %v, want %q", text, f, err, want)
		}
	}
}

// FuzzQuantity checks that nothing panics, and that Go's own syntax for durations keeps its meaning.
func FuzzQuantity(f *testing.F) {
	for _, seed := range []string{"30 s", "1h2m", "5%", "0x1f", "1,000.5", "1e400"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, _ = Number(text)
		_, _ = Ranges(text)
		if size, _ := Size(text); size < 0 {
			t.Errorf("Size(%q) = %d", text, size)
		}
		_, _, _ = Integer(text)
		got, err := Duration(text)
		if want, goErr := time.ParseDuration(text); goErr == nil && (err != nil || got != want) {
			t.Errorf("Duration(%q) = %v, %v, want %v", text, got, err, want)
		}
	})
}

func TestRanges(t *testing.T) {
	for text, want := range map[string][]Range{
		"7": {{7, 7}}, "1..50": {{1, 50}}, "1-50": {{1, 50}}, "010 - 012": {{10, 12}}, "1, 2,5..6": {{1, 1}, {2, 2}, {5, 6}},
		"": nil, "5..1": nil, "1,,2": nil, "-1": nil, "1..99999999999999999999": nil,
	} {
		if got, err := Ranges(text); !slices.Equal(got, want) || (err == nil) != (want != nil) {
			t.Errorf("Ranges(%q) = %v, %v, want %v", text, got, err, want)
		}
	}
}
