package kernel

import "github.com/lifegraph-os/lgos-sim/node/internal/limits"

// Limits returns the tunable limits that the release declares, by name. Package node/internal/limits explains each. All
// releases of this build have the same.
func (Version) Limits() map[string]int { return limits.All() }
