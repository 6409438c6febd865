package sim

import (
	"fmt"
	"strings"
	"testing"
)

func TestStoredKeysEqualTheirStrings(t *testing.T) {
	r := Seed(1).Stream("keys")
	for range 5000 {
		prefix := strings.Repeat("k", []int{0, 3, 248}[r.IntN(3)])
		random := func() string { return fmt.Sprintf("%s%b", prefix, r.IntN(512)) }
		key, other := random(), random()
		other = other[:max(0, len(other)-r.IntN(6))]
		k := storeKey(key, []storedRecord{{key: storeKey(random(), nil)}})
		if k.String() != key || k.compare(key) != 0 || k.compare(other) != strings.Compare(key, other) {
			t.Fatalf("%q is stored as %q, and compares to %q as %d", key, k, other, k.compare(other))
		}
	}
}

func TestCountedKeysShareOneString(t *testing.T) {
	var s store
	for i := range 4 * blockSize {
		s.put(fmt.Sprintf("space-%d/%010d-writer", i%2, i), nil)
	}
	bases := map[*string]bool{}
	for _, block := range s.blocks {
		for _, r := range block {
			bases[r.key.base] = true
		}
	}
	if len(bases) != 2 {
		t.Errorf("want one string for each of 2 counters, got %d", len(bases))
	}
}
