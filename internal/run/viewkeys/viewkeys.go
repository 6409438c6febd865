// Package viewkeys finds, in tests, the keys that code reads from views and that no view has. A view is an untyped map whose
// getters return zero for an absent key, so a misspelt key would pass.
package viewkeys

import (
	"fmt"
	"maps"
	"slices"
	"sync"
)

// Log records the keys that were read. Its zero value is empty, and it is safe for concurrent use.
type Log struct {
	mu    sync.Mutex
	found map[string]bool // by key that was read: whether one of the maps that it was read from had it
}

// ReadByUsers records the keys that simulated users read. It is nil except in the test that looks for misspelt keys.
var ReadByUsers *Log

// Read records one read of a key. A nil log records nothing.
func (l *Log) Read(key string, found bool) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.found == nil {
		l.found = map[string]bool{}
	}
	l.found[key] = l.found[key] || found
}

// Problems returns a line for each key that was read and never found, and one if nothing was read.
func (l *Log) Problems() (lines []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.found) == 0 {
		return []string{"no key was read"}
	}
	for _, key := range slices.Sorted(maps.Keys(l.found)) {
		if !l.found[key] {
			lines = append(lines, fmt.Sprintf("the key %q is read, but no reply had it there; correct it, or make the test's run produce it", key))
		}
	}
	return lines
}
