package suggest

import "testing"

func TestNearest(t *testing.T) {
	choices := []string{"compute", "convergence", "duration", "share", "sample", "operations", "tab-crash", "to"}
	for name, want := range map[string]string{
		"comptue": "compute", "duraton": "duration", "shar": "share", "SAMPLE": "sample", "operation": "operations",
		"crash": "tab-crash", "conv": "convergence", "banana": "", "x": "", "": "",
	} {
		if got := Nearest(name, choices); got != want {
			t.Errorf("Nearest(%q) = %q, want %q", name, got, want)
		}
	}
}
