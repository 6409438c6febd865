package sim

import "strings"

// patchBytes is the most consecutive bytes in which a storedKey differs from its base.
const patchBytes = 6

// storedKey is the key of a stored record. Most differ from a neighbour's only in a counter, so they share the rest.
type storedKey struct {
	base  *string
	at, n uint8 // patch[:n] replaces as many bytes of base, from this position
	patch [patchBytes]byte
}

// storeKey returns a key that shares the base of one of some records, if it can.
func storeKey(key string, neighbours []storedRecord) storedKey {
	for _, r := range neighbours {
		if k, fits := patchedKey(r.key.base, key); fits {
			return k
		}
	}
	base := key
	return storedKey{base: &base}
}

func patchedKey(base *string, key string) (k storedKey, fits bool) {
	if len(*base) != len(key) || len(key) > 255 {
		return k, false
	}
	from, to := 0, len(key)
	for from < to && key[from] == (*base)[from] {
		from++
	}
	for from < to && key[to-1] == (*base)[to-1] {
		to--
	}
	k = storedKey{base: base, at: uint8(from), n: uint8(to - from)}
	return k, copy(k.patch[:], key[from:to]) == to-from
}

func (k storedKey) String() string {
	if k.n == 0 {
		return *k.base
	}
	return (*k.base)[:k.at] + string(k.patch[:k.n]) + (*k.base)[k.at+k.n:]
}

// compare is strings.Compare(k.String(), other), without the allocation.
func (k storedKey) compare(other string) int {
	at := int(k.at)
	if order := strings.Compare((*k.base)[:at], other[:min(at, len(other))]); order != 0 {
		return order
	}
	for _, b := range k.patch[:k.n] {
		switch {
		case at == len(other) || b > other[at]:
			return +1
		case b < other[at]:
			return -1
		}
		at++
	}
	return strings.Compare((*k.base)[at:], other[at:])
}
