//go:build !purego

package vector

import "golang.org/x/sys/cpu"

// native returns the implementations in assembly that the processor supports, the fastest first.
func native() []*Ops {
	switch {
	case !cpu.X86.HasAVX2:
		return nil
	case cpu.X86.HasAVX512F:
		return []*Ops{avx512(), avx2()}
	}
	return []*Ops{avx2()}
}
