//go:build js || wasip1

package main

import (
	"io"
	"time"
)

// newMeter prints plain lines, because the progress bar library does not build on this target.
func newMeter(w io.Writer, every time.Duration) meter { return &plainMeter{w: w, every: every} }
