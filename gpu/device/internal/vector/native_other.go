//go:build !amd64 || purego

package vector

func native() []*Ops { return nil }
