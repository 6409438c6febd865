//go:build !unix

package keyfile

// InheritOwner does nothing on a system without Unix's owners.
func InheritOwner(string) error { return nil }
