package runner

import (
	"crypto/sha256"
	"sync"
)

// sandboxResults lets the runs of a process share the steps of agents and the parsing of files, which depend only on their input.
// Shrinking repeats the same ones in every trial.
var sandboxResults resultCache

// maxCachedBytes is the size at which a resultCache is emptied.
const maxCachedBytes = 32 << 20

// resultCache keeps the results of deterministic jobs. It is safe for concurrent use.
type resultCache struct {
	mu      sync.Mutex
	results map[resultKey]sandboxResult
	bytes   int
}

type resultKey struct {
	job   string
	input [sha256.Size]byte
}

type sandboxResult struct {
	out  []byte
	fuel uint64
}

// get returns the result of a job, from compute unless it is kept.
func (c *resultCache) get(job string, input []byte, compute func() sandboxResult) sandboxResult {
	key := resultKey{job, sha256.Sum256(input)}
	c.mu.Lock()
	result, known := c.results[key]
	c.mu.Unlock()
	if known {
		return result
	}
	result = compute()
	const entryOverhead = 128
	size := len(result.out) + entryOverhead
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.results == nil || c.bytes+size > maxCachedBytes {
		c.results, c.bytes = map[resultKey]sandboxResult{}, 0
	}
	c.results[key] = result
	c.bytes += size
	return result
}
