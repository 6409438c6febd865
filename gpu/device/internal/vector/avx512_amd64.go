//go:build !purego

package vector

// avx512 returns the AVX2 implementation with a wider TileF32.
func avx512() *Ops {
	ops := avx2()
	ops.Name = "AVX-512"
	ops.TileF32 = func(c []float32, stride int, a, panel []float32) {
		tileF32AVX512(&c[0], stride, &a[0], &panel[0], checkTile(c, stride, a, panel))
	}
	return ops
}

//go:noescape
func tileF32AVX512(c *float32, stride int, a, panel *float32, k int)
