package codec

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
)

// Cut returns the encoded value of a body's first entry with a key, and the body without that entry. The value is nil if
// there is none.
func Cut(body []byte, key string) (value, rest []byte) {
	if !bytes.Contains(body, []byte(key)) {
		return nil, body
	}
	all := entries(body)
	for i, e := range all {
		if e.key != key {
			continue
		}
		rest = crdt.AppendHead(nil, crdt.MajorMap, uint64(len(all)-1))
		for k, other := range all {
			if k != i {
				rest = append(rest, other.encoded...)
			}
		}
		return e.value, rest
	}
	return nil, body
}
