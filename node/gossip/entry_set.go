package gossip

// entrySet is a set of a log's entries, with one bit for each.
type entrySet []uint64

func (s entrySet) has(i uint32) bool { return int(i/64) < len(s) && s[i/64]>>(i%64)&1 == 1 }

func (s *entrySet) add(i uint32) {
	for int(i/64) >= len(*s) {
		*s = append(*s, 0)
	}
	(*s)[i/64] |= 1 << (i % 64)
}

func (s entrySet) remove(i uint32) {
	if s.has(i) {
		s[i/64] &^= 1 << (i % 64)
	}
}
