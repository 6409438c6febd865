package rotation

import (
	"slices"
	"testing"
)

// TestSharesCoverEveryCase checks that consecutive numbers run each case exactly once, and that no share is empty.
func TestSharesCoverEveryCase(t *testing.T) {
	cases := []int{0, 1, 2, 3, 4, 5, 6}
	for n := 1; n < 10; n++ {
		var seen []int
		for number := range uint64(min(n, len(cases))) {
			share := pick(1000+number, n, cases)
			if len(share) == 0 {
				t.Errorf("one in %d at number %d is empty", n, 1000+number)
			}
			seen = append(seen, share...)
		}
		if slices.Sort(seen); !slices.Equal(seen, cases) {
			t.Errorf("one in %d runs %v, want %v", n, seen, cases)
		}
	}
}
