package step

// Estimate is the result of navigator.storage.estimate(), in bytes of keys and values. It comes with every Boot and
// every Committed, so a process that needs a fresh one issues a Commit without records. The zero value means that the
// quota is not known. A commit can exceed a quota that the estimate does not show.
type Estimate struct {
	Quota int64
	Usage int64 // it includes deleted and overwritten records whose space has not been reclaimed yet
}
