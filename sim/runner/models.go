package runner

import (
	"crypto/sha256"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// fetchWork is the work charged per fetched byte. Models come from static hosting, which is not a simulated host and is
// unaffected by faults.
const fetchWork = 1000

// Models returns the SHA-256 of each kernel's model, by kernel name, as a release would announce them to its nodes.
func Models() map[string][32]byte {
	sums := map[string][32]byte{}
	for _, k := range gpu.All() {
		if k.Model != nil {
			sums[k.Name] = sha256.Sum256(k.Model)
		}
	}
	return sums
}

// fetch returns the model with the given hash.
func fetch(hash []byte) ([]byte, error) {
	for _, k := range gpu.All() {
		if sum := sha256.Sum256(k.Model); k.Model != nil && string(sum[:]) == string(hash) {
			return k.Model, nil
		}
	}
	return nil, fmt.Errorf("no file with the hash %.32x is hosted", hash)
}
