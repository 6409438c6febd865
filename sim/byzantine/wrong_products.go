package byzantine

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"slices"
)

// Values of Cheater.Numbers that aim at a check of a matrix product which does not compute it again. Like wrongIndex, they are not
// among allNumbers.
const (
	wrongElement = "element"
	wrongOperand = "operand"
)

// alterElement flips one bit of one 32-bit number of an output: the lowest, the highest or any. A check that rounds misses the first,
// and one whose sums wrap around may miss the second.
func alterElement(output []byte, r *rand.Rand) []byte {
	wrong := bytes.Clone(output)
	bit := []int{0, 31, r.IntN(32)}[r.IntN(3)]
	wrong[4*r.IntN(len(wrong)/4)+bit/8] ^= 1 << (bit % 8)
	return wrong
}

// useWrongOperand returns the product of a job's left factor with another right one, whose columns are those of the true one, rotated.
// So each row has the right sum. If the job is no product, or that changes nothing, it alters one element instead.
func useWrongOperand(job cheatedRun, output []byte, r *rand.Rand) []byte {
	const headerBytes = 12 // m, k and n
	if job.name != "matmul.i8" && job.name != "matmul.f32" || len(job.input) < headerBytes {
		return alterElement(output, r)
	}
	columns := int(binary.LittleEndian.Uint32(job.input[8:]))
	shift := 4 * (1 + r.IntN(max(columns-1, 1)))
	var wrong []byte
	for row := range slices.Chunk(output, 4*columns) {
		wrong = append(append(wrong, row[shift:]...), row[:shift]...)
	}
	if bytes.Equal(wrong, output) {
		return alterElement(output, r)
	}
	return wrong
}
