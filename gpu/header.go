package gpu

// Header checks the header and the length of an input that consists of 32-bit fields followed by arrays, and returns the
// fields and the arrays' bytes. It neither copies nor checks the arrays, so that a device can read them in place. Its
// errors are those of the kernel's Work.
func Header(kernel string, input []byte) (fields []uint32, arrays []byte, err error) {
	switch kernel {
	case MatMul:
		return matMulHeader(input)
	case MatMulInt8:
		return productHeader(MatMulInt8, input, 1)
	case CosineTopK:
		return cosineHeader(input)
	case BFS:
		return bfsHeader(input)
	case Components:
		return componentsHeader(input)
	case PageRank:
		return pageRankHeader(input)
	case PageRankStep:
		return rankStateHeader(input)
	case PrefixSum:
		return prefixSumHeader(input)
	case Histogram:
		return histogramHeader(input)
	}
	return nil, nil, inputErrorf(kernel, "the input is not a header followed by arrays")
}
