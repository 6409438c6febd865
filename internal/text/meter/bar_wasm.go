package meter

import (
	"io"
	"time"
)

// New returns Plain, because the progress bar library does not build on this target.
func New(w io.Writer, first time.Duration) Meter { return Plain(w, first) }
