package gpu

// Program is one job for a WebGPU device: buffers, and a sequence of dispatches over them. It may share the input's memory.
type Program struct {
	Source  string // WGSL
	Buffers []Buffer
	Passes  []Pass
	Output  int // index of the buffer that starts with the result
	Size    int // size of the result in bytes
	// Finish builds the job's output from the result, which it must not keep. If it is nil, the result is the output.
	Finish func(result []byte) []byte
}

// Buffer is a buffer of a program. A device may bind a longer one, so a shader must not ask for its length.
type Buffer struct {
	Size int    // bytes; a multiple of 4, like the length of Data
	Data []byte // its start; zeros follow
	// Pack, in place of Data, writes all Size bytes. A device calls it on the memory from which it uploads, which saves a copy.
	Pack func(to []byte)
	// Overwritten is set if the passes write every byte before they read it, so that it need not start as zeros.
	Overwritten bool
	// Layout is set if the buffer holds nothing but the input's operand, and no pass writes to it.
	Layout Layout
}

// Layout tells apart the arrangements of one operand. A device that keeps an operand keeps a buffer for each.
type Layout struct {
	Form          string
	Rows, Columns int
}

// Pass is one dispatch of an entry point. A device should put all of a program's dispatches in one WebGPU compute pass,
// because Metal limits the number of those.
type Pass struct {
	Entry  string
	Params []uint32  // the uniform at @group(0) @binding(0), of at most MaxParams words
	Bind   []Binding // @binding(1) and the following ones
	Groups [3]uint32
}

// MaxParams is the number of words in 256 bytes, which is WebGPU's alignment for the offset of a binding.
const MaxParams = 64

// Binding is a range of a program's buffer. If Size is 0, it is the whole.
type Binding struct{ Buffer, Offset, Size int }

// None is the Buffer of a binding that an entry point does not use.
const None = -1

// Whole returns bindings of whole buffers.
func Whole(buffers ...int) []Binding {
	list := make([]Binding, len(buffers))
	for i, b := range buffers {
		list[i].Buffer = b
	}
	return list
}

// holding returns a buffer with just these bytes.
func holding(data []byte) Buffer { return Buffer{Size: len(data), Data: data} }

// paddedRows returns a buffer with a row-major matrix, whose rows are widened from width to stride bytes with zeros.
func paddedRows(matrix []byte, width, stride int) Buffer {
	if width == stride {
		return holding(matrix)
	}
	rows := len(matrix) / width
	return Buffer{Size: stride * rows, Pack: func(to []byte) {
		for i := range rows {
			row := to[i*stride:][:stride]
			copy(row, matrix[i*width:][:width])
			clear(row[width:])
		}
	}}
}

// paddedOperand is paddedRows for an input's operand.
func paddedOperand(matrix []byte, width, stride int) Buffer {
	b := paddedRows(matrix, width, stride)
	b.Layout = Layout{"rows", len(matrix) / width, stride}
	return b
}

// workgroups returns the number of workgroups of the given size needed to cover n items.
func workgroups(n, size uint32) uint32 { return (n + size - 1) / size }

// oneEach returns a dispatch with an invocation for each of n items, for an entry point with 256 to a workgroup.
func oneEach(n uint32) [3]uint32 { return [3]uint32{max(workgroups(n, 256), 1), 1, 1} }

// roundUp returns the least multiple of unit that is not below n.
func roundUp[T int | uint32 | uint64](n, unit T) T { return (n + unit - 1) / unit * unit }
