package generate

// faultKindsOf lists the faults that a version of the generator chooses from.
func faultKindsOf(version int) []string { return faultKinds() }
