package generate

// faultKindsOf lists the faults that a version of the generator chooses from.
func faultKindsOf(version int) []string {
	if version < 3 {
		return faultKinds()
	}
	return append(faultKinds(), "restored-disk", "stalled-disk", "sleep")
}
