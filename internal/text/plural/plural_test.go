package plural

import "testing"

func TestCount(t *testing.T) {
	for want, got := range map[string]string{
		"0 runs": Count(0, "run"), "1 run": Count(1, "run"), "2 fault windows": Count(2, "fault window"),
		"1 entry": Count(1, "entry"), "3 entries": Count(3, "entry"), "2 ways": Count(2, "way"),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
