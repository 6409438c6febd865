package container

import "testing"

func TestRangesAcrossWords(t *testing.T) {
	for first := range 140 {
		for last := first; last < 200; last++ {
			var s Bitset
			s.AddRange(first, last)
			if s.Count() != last-first+1 || s.NextMissing(first) != last+1 {
				t.Fatalf("the range from %d to %d is %v, and the next missing number %d", first, last, s.Members(), s.NextMissing(first))
			}
			if added := s.With(last + 64).MembersNotIn(s); len(added) != 1 || added[0] != last+64 {
				t.Fatalf("the difference is %v, want only %d", added, last+64)
			}
		}
	}
}
