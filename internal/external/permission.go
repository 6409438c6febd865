// Package external runs nodes that are other programs. It drives one process in lockstep over standard input and output,
// in the JSON lines that docs/reference/external.md defines, and presents each of its nodes as a sim.Process.
package external

import (
	"errors"
	"sync"
	"sync/atomic"
)

// ErrNotAllowed is the error of starting a command without permission.
var ErrNotAllowed = errors.New("it runs a command, which needs --allow-exec")

// permits counts the calls of Allow that are in force. The permission belongs to the process rather than to a run, so that
// no scenario, plan, record or job can carry it, and no caller can forget to check it.
var permits atomic.Int32

// Allow lets this process start commands until revoke is called.
func Allow() (revoke func()) {
	permits.Add(1)
	return sync.OnceFunc(func() { permits.Add(-1) })
}

// Allowed reports whether this process may start commands.
func Allowed() bool { return permits.Load() > 0 }
