//go:build !linux

package search

import "time"

// threadTime returns the wall clock, because this system does not report a thread's CPU time.
func threadTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
