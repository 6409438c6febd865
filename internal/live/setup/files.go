package setup

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node"
)

// FileLimits is node.FileLimits, as a server gives it to its nodes and to tabs.
type FileLimits struct {
	File    int64 `json:"file"`
	PerUser int64 `json:"per_user"`
	Kept    int64 `json:"kept"`
}

// WithDefaults fills in the limits that an operator has not set.
func (l FileLimits) WithDefaults() FileLimits {
	return FileLimits{File: cmp.Or(l.File, 25e6), PerUser: cmp.Or(l.PerUser, 256<<20), Kept: cmp.Or(l.Kept, 1<<30)}
}

// Check returns an error that names the flag of a limit which cannot hold.
func (l FileLimits) Check() error {
	switch {
	case l.File < 0 || l.File > node.MaxFileLimit:
		return fmt.Errorf("--max-file: %d bytes is not between 1 byte and %d MiB", l.File, node.MaxFileLimit>>20)
	case l.PerUser < l.File:
		return fmt.Errorf("--files-per-user: %d bytes would not hold one file of %d: raise it, or lower --max-file", l.PerUser, l.File)
	case l.Kept < l.File:
		return fmt.Errorf("--files-total: %d bytes would not hold one file of %d: raise it, or lower --max-file", l.Kept, l.File)
	}
	return nil
}
