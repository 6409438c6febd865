package launcher

// Limits returns the launcher's tunable limits, by the names under which the checkers know them. It wraps a node of any
// release, so it declares them apart from the node's.
func Limits() map[string]int {
	return map[string]int{
		"launcher.serve-rate":      ServeRate,
		"launcher.peer-timeout-ms": int(PeerTimeout.Milliseconds()),
	}
}
