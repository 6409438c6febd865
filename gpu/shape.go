package gpu

import (
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
)

// Shape is the header of a kernel with an operand: m, k and n of a matrix product, or n, dim and k of cosine.topk.
type Shape [3]uint32

// ParseShape parses three numbers such as 32x768x3072.
func ParseShape(text string) (shape Shape, err error) {
	sides := strings.Split(strings.NewReplacer("×", "x", "X", "x").Replace(text), "x")
	for i := 0; err == nil && i < min(len(sides), len(shape)); i++ {
		var side uint64
		side, err = strconv.ParseUint(strings.TrimSpace(sides[i]), 10, 32)
		shape[i] = uint32(side)
	}
	if err != nil || len(sides) != len(shape) {
		return shape, fmt.Errorf("%q is no shape: give the three sides, as in 32x768x3072", text)
	}
	return shape, nil
}

func (s Shape) String() string { return fmt.Sprintf("%dx%dx%d", s[0], s[1], s[2]) }

// HasShapes reports whether a kernel's header is a Shape.
func HasShapes(kernel string) bool {
	return kernel == MatMul || kernel == MatMulInt8 || kernel == CosineTopK
}

// Sizes returns the bytes of the parts of a job. The shape must have passed CheckHeader.
func (s Shape) Sizes(kernel string) (head, operand, output int) {
	a, b, c := int(s[0]), int(s[1]), int(s[2])
	switch kernel {
	case CosineTopK:
		return 12 + 4*b, 4 * a * b, 8 * c
	case MatMulInt8:
		return 12 + a*b, b * c, 4 * a * c
	}
	return 12 + 4*a*b, 4 * b * c, 4 * a * c
}

// Random returns a whole input of this shape, which must have passed CheckHeader.
func (s Shape) Random(kernel string, r *rand.Rand) []byte {
	head, operand, _ := s.Sizes(kernel)
	input := append(make([]byte, 0, head+operand+3), encodeWords(s[:])...)
	return AppendRandomElements(input, kernel, head+operand-len(input), r)
}

// RandomHead is Random for an input that leaves its operand out.
func (s Shape) RandomHead(kernel string, r *rand.Rand) []byte {
	head, _, _ := s.Sizes(kernel)
	return AppendRandomElements(encodeWords(s[:]), kernel, head-4*len(s), r)
}

// AppendRandomElements appends size bytes of a kernel that HasShapes: any bytes for matmul.i8, and otherwise floats from -1 to 1.
func AppendRandomElements(b []byte, kernel string, size int, r *rand.Rand) []byte {
	end := len(b) + size
	for len(b) < end {
		word := r.Uint32()
		if kernel != MatMulInt8 {
			word = math.Float32bits(float32(int32(word)>>12) / (1 << 19))
		}
		b = binary.LittleEndian.AppendUint32(b, word)
	}
	return b[:end]
}
