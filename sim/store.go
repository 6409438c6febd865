package sim

import (
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const blockSize = 256 // maximum number of records per block

// store holds records sorted by key. They are split into blocks, so that an insertion moves few of them.
type store struct {
	blocks [][]storedRecord // all non-empty
	bytes  int              // total size of keys and values
	count  int
}

type storedRecord struct {
	key   storedKey
	value []byte
}

// find returns the position of a key, or the position at which to insert it.
func (s *store) find(key string) (block, at int, ok bool) {
	if n := len(s.blocks) - 1; n >= 0 && s.blocks[n][len(s.blocks[n])-1].key.compare(key) < 0 { // fast path for ascending keys, as in a journal
		return n, len(s.blocks[n]), false
	}
	block, ok = slices.BinarySearchFunc(s.blocks, key, func(b []storedRecord, k string) int { return b[0].key.compare(k) })
	if ok {
		return block, 0, true
	}
	if block == 0 {
		return 0, 0, false
	}
	block--
	at, ok = slices.BinarySearchFunc(s.blocks[block], key, func(r storedRecord, k string) int { return r.key.compare(k) })
	return block, at, ok
}

// put sets a record and returns the value that it replaced.
func (s *store) put(key string, value []byte) (old []byte, existed bool) {
	s.bytes += len(value)
	if len(s.blocks) == 0 {
		s.bytes += len(key)
		s.count++
		s.blocks = append(s.blocks, []storedRecord{{storeKey(key, nil), value}})
		return nil, false
	}
	i, at, ok := s.find(key)
	if ok {
		r := &s.blocks[i][at]
		old, r.value = r.value, value
		s.bytes -= len(old)
		return old, true
	}
	s.bytes += len(key)
	s.count++
	block := s.blocks[i]
	if len(block) == cap(block) { // doubling would leave much of each disk's memory unused
		block = append(slices.Grow([]storedRecord(nil), len(block)+len(block)/4+4), block...)
	}
	neighbours := block[max(at-1, 0):min(at+1, len(block))]
	s.blocks[i] = slices.Insert(block, at, storedRecord{storeKey(key, neighbours), value})
	if n := len(s.blocks[i]); n > blockSize {
		cut := n / 2
		if at == n-1 { // with ascending keys, leave the block full
			cut = n - 1
		}
		tail := slices.Clone(s.blocks[i][cut:])
		s.blocks[i] = slices.Clone(s.blocks[i][:cut]) // drops the spare capacity
		s.blocks = slices.Insert(s.blocks, i+1, tail)
	}
	return nil, false
}

// delete removes a record and returns its value.
func (s *store) delete(key string) (old []byte, existed bool) {
	if len(s.blocks) == 0 {
		return nil, false
	}
	i, at, ok := s.find(key)
	if !ok {
		return nil, false
	}
	old = s.blocks[i][at].value
	s.bytes -= len(key) + len(old)
	s.count--
	s.blocks[i] = slices.Delete(s.blocks[i], at, at+1)
	if b := s.blocks[i]; len(b) == 0 {
		s.blocks = slices.Delete(s.blocks, i, i+1)
	} else if len(b) < cap(b)/4 {
		s.blocks[i] = slices.Clone(b)
	}
	return old, true
}

// list returns the records whose keys start with prefix, sorted by key.
func (s *store) list(prefix string) []step.Record {
	if len(s.blocks) == 0 {
		return nil
	}
	if prefix == "" {
		return slices.AppendSeq(make([]step.Record, 0, s.count), s.from(""))
	}
	records, _ := takePage(s.from(prefix), &step.Read{Prefix: prefix})
	return records
}

// from yields the records from a key on, in order.
func (s *store) from(key string) iter.Seq[step.Record] {
	return func(yield func(step.Record) bool) {
		if len(s.blocks) == 0 {
			return
		}
		for i, at, _ := s.find(key); i < len(s.blocks); i, at = i+1, 0 {
			for _, r := range s.blocks[i][at:] {
				if !yield(step.Record{Key: r.key.String(), Value: r.value}) {
					return
				}
			}
		}
	}
}

// keyInterner is a direct-mapped cache of recently committed keys. It saves memory, because thousands of hosts use the
// same keys.
type keyInterner []string

// intern replaces each record's key with an equal cached string, or else caches it.
func (k *keyInterner) intern(records []step.Record) {
	if *k == nil {
		*k = make(keyInterner, 1<<13)
	}
	for i := range records {
		key := &records[i].Key
		if known := &(*k)[hashBytes([]byte(*key)).a%uint64(len(*k))]; *known == *key {
			*key = *known
		} else {
			*known = *key
		}
	}
}
