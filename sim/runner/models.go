package runner

import (
	"crypto/sha256"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// fetchWork is the work that one fetched byte counts as. Static hosting is no host of the network, and no fault reaches it.
const fetchWork = 1000

// Models gives SHA-256 of the model of each kernel that has one, as a release names them to its nodes.
func Models() map[string][32]byte {
	sums := map[string][32]byte{}
	for _, k := range gpu.All() {
		if k.Model != nil {
			sums[k.Name] = sha256.Sum256(k.Model)
		}
	}
	return sums
}

// fetch gives the model of a hash.
func fetch(hash []byte) ([]byte, error) {
	for _, k := range gpu.All() {
		if sum := sha256.Sum256(k.Model); k.Model != nil && string(sum[:]) == string(hash) {
			return k.Model, nil
		}
	}
	return nil, fmt.Errorf("no file with the hash %.32x is hosted", hash)
}
