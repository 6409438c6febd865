package gpu

// All lists the kernels. To add one, write a Go file and a WGSL file, and list it here.
func All() []Kernel {
	all := []Kernel{
		matMul(), prefixSum(), histogram(), pageRank(), classify(),
		cosineTopK(), matMulInt8(), bfs(), components(), pageRankStep(),
	}
	for i := range all {
		k := &all[i]
		if k.Variants == nil {
			k.Variants = []Variant{{Direct, k.Lower}}
		}
		for j := range k.Variants {
			k.Variants[j].Lower = withBothSources(k.Variants[j].Lower)
		}
		k.Lower = k.Variants[0].Lower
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
