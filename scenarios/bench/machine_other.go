//go:build !linux

package bench

// describeMachine returns zero values, because there is no /proc. Timings can then be compared only between interleaved
// rounds.
func describeMachine() (cpu string, memory uint64, kernel string) { return "", 0, "" }

func loadAverage() float64 { return 0 }
