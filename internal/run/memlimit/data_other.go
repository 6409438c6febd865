//go:build !linux

package memlimit

func dataSegment() (limit, used int64, limited bool) { return 0, 0, false }
