package script

import "encoding/hex"

// RequestOf returns the id of the request that was accepted with an operation, whose id is in hex, or 0 if there is none.
func (t *Transcript) RequestOf(operation string) uint64 {
	for _, c := range t.requests {
		if hex.EncodeToString(c.operation()) == operation {
			return c.request
		}
	}
	return 0
}
