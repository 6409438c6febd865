package gpu

// Ways in which a simulated GPU may round matmul.f32 differently from the Reference. WGSL allows both.
const (
	RoundingFMA   = "fma"   // a multiplication is fused with its addition
	RoundingSplit = "split" // a sum is split among four lanes, as a shader with vec4 would, which are added at the end
)

// Roundings returns all of them.
func Roundings() []string { return []string{RoundingFMA, RoundingSplit} }

// RoundedProduct returns the output of matmul.f32 on a device with one of the Roundings. It is the same on every machine. It
// really computes in that way, so its error grows with the length of the sums and with cancellation, as a GPU's does.
func RoundedProduct(rounding string, input []byte) ([]byte, error) {
	in, err := DeviceLimits.DecodeMatMul(input)
	if err != nil {
		return nil, err
	}
	multiply := fusedRow
	if rounding == RoundingSplit {
		multiply = splitRow
	}
	c := make([]float32, in.M*in.N)
	for i := range in.M {
		multiply(c[i*in.N:][:in.N], in.A[i*in.K:][:in.K], in.B)
	}
	return EncodeFloats(c), nil
}

// fusedRow sets c, which starts as zeros, to the product of the row a and the matrix b. A product of two f32 is exact in f64, so it
// does not matter whether Go fuses it too.
func fusedRow(c, a, b []float32) {
	for k, x := range a {
		for j, y := range b[k*len(c):][:len(c)] {
			c[j] = float32(float64(x)*float64(y) + float64(c[j]))
		}
	}
}

func splitRow(c, a, b []float32) {
	lanes := make([][4]float32, len(c))
	for k, x := range a {
		for j, y := range b[k*len(c):][:len(c)] {
			lanes[j][k%4] += float32(x * y) // the conversion prevents a fused multiply-add
		}
	}
	for j, sums := range lanes {
		c[j] = (sums[0] + sums[1]) + (sums[2] + sums[3])
	}
}
