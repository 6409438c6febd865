package gpu

import "cmp"

// Limits of inputs. A task's input travels between nodes, so its limits are lower than those of a device.
const (
	// MaxInput is the maximum size of a task's input, in bytes.
	MaxInput = 8<<20 + 64
	// MaxSide is the longest side of a matrix on a device. In a task it is 1,024.
	MaxSide = 16384
	// MaxBuffer is the size of the largest matrix or list of vectors on a device, in bytes. It is WebGPU's default limit for
	// a binding, so the padding that shaders need counts too.
	MaxBuffer = 128 << 20
)

// Limits bounds the inputs of the kernels that have an operand.
type Limits struct {
	side  uint32
	input int // bytes
}

var (
	taskLimits = Limits{side: maxTaskSide, input: MaxInput}
	// DeviceLimits are MaxSide and MaxBuffer.
	DeviceLimits = Limits{side: MaxSide, input: 2*MaxBuffer + 64}
)

// Input is an input whose header and length are valid. It shares the memory that it was parsed from.
type Input struct {
	Fields []uint32 // the header
	Arrays []byte   // what follows the header, up to the operand
	// Operand is the last array of some kernels: the right factor of a product, or the vectors of cosine.topk. Many jobs may
	// have the same one, so a device can keep it.
	Operand []byte
	Work    uint64

	sizes Sizes // of a Custom kernel
}

// readHeader reads count leading integers of a task's input, and also returns the rest.
func readHeader(kernel string, input []byte, count int) (h []uint32, rest []byte, err error) {
	return taskLimits.readHeader(kernel, input, nil, count)
}

// readHeader reads count leading integers, and also returns the rest of head. The operand is nil unless it comes apart.
func (l Limits) readHeader(kernel string, head, operand []byte, count int) (h []uint32, rest []byte, err error) {
	if size := len(head) + len(operand); size > l.input {
		return nil, nil, inputErrorf(kernel, "the input has %d bytes; at most %d are allowed", size, l.input)
	}
	if len(head) < 4*count {
		return nil, nil, inputErrorf(kernel, "the input has %d bytes; its header alone takes %d", len(head), 4*count)
	}
	return decodeWords(head[:4*count]), head[4*count:], nil
}

// checkRange checks that a header field is between low and high, inclusive.
func checkRange(kernel, name string, v, low, high uint32) error {
	if v < low || v > high {
		return inputErrorf(kernel, "%s is %d; it must be %d to %d", name, v, low, high)
	}
	return nil
}

// checkLength checks that the data after the header has the length that the header implies.
func checkLength(kernel string, rest int, want uint64) error {
	if uint64(rest) != want {
		return inputErrorf(kernel, "%d bytes follow the header; it announces %d", rest, want)
	}
	return nil
}

// checkBuffer checks that an array fits in a device's buffer.
func checkBuffer(kernel, name string, padded uint64) error {
	if padded > MaxBuffer {
		return inputErrorf(kernel, "%s would take %d bytes; at most %d (128 MiB) are allowed", name, padded, MaxBuffer)
	}
	return nil
}

// CheckHeader checks the three fields of a kernel with an operand against the limits of a device. With it, a caller can refuse
// a shape before it makes an input of that size.
func CheckHeader(kernel string, h [3]uint32) error {
	switch kernel {
	case MatMul:
		return DeviceLimits.checkProduct(kernel, 4, h[0], h[1], h[2])
	case MatMulInt8:
		return DeviceLimits.checkProduct(kernel, 1, h[0], h[1], h[2])
	case CosineTopK:
		return cmp.Or(checkSearch(h[0], h[1], h[2]), checkSearchBuffer(h[0], h[1]))
	}
	return inputErrorf(kernel, "it has no operand")
}

// divide sets the arrays and the operand of an input, which must have the given sizes. An operand that is nil ends rest.
func (in Input) divide(kernel string, rest, operand []byte, arraysSize, operandSize uint64) (Input, error) {
	if err := checkLength(kernel, len(rest)+len(operand), arraysSize+operandSize); err != nil {
		return Input{}, err
	}
	if operand == nil {
		rest, operand = rest[:arraysSize], rest[arraysSize:]
	}
	if uint64(len(operand)) != operandSize {
		return Input{}, inputErrorf(kernel, "the operand has %d bytes; the header announces %d", len(operand), operandSize)
	}
	in.Arrays, in.Operand = rest, operand
	return in, nil
}
