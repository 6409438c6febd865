package gpu

// All lists the kernels. To add one, write a Go file and a WGSL file, and list it here.
func All() []Kernel {
	all := []Kernel{
		matMul(), prefixSum(), histogram(), pageRank(), classify(),
		cosineTopK(), matMulInt8(), bfs(), components(), pageRankStep(),
	}
	for i := range all {
		all[i].Lower = withBothSources(all[i].Lower)
	}
	return all
}

// Names returns the names of all kernels.
func Names() []string {
	var names []string
	for _, k := range All() {
		names = append(names, k.Name)
	}
	return names
}

// Kernel names.
const (
	MatMul    = "matmul.f32"
	PrefixSum = "prefixsum.u32"
	Histogram = "histogram.u32"
	PageRank  = "pagerank.u32"
	Classify  = "chat.classify"

	CosineTopK   = "cosine.topk"
	MatMulInt8   = "matmul.i8"
	BFS          = "bfs.u32"
	Components   = "components.u32"
	PageRankStep = "pagerank.step"
)
