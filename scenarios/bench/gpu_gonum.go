package bench

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"sort"
	"strings"

	"gonum.org/v1/gonum"
	"gonum.org/v1/gonum/blas"
	blasimpl "gonum.org/v1/gonum/blas/gonum"
	gonumgraph "gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/multi"
	"gonum.org/v1/gonum/graph/network"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
	"gonum.org/v1/gonum/graph/traverse"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

func gonumLibrary() library {
	version, _ := gonum.Version()
	return library{gonumName, strings.TrimSpace("Gonum " + version), map[string]func([]byte) (peerJob, error){
		gpu.MatMul: gonumMatMul, gpu.CosineTopK: gonumCosine, gpu.BFS: gonumBFS, gpu.Components: gonumComponents, gpu.PageRank: gonumPageRank,
	}}
}

func gonumMatMul(input []byte) (peerJob, error) {
	in, err := gpu.DeviceLimits.DecodeMatMul(input)
	c := make([]float32, in.M*in.N)
	return peerJob{
		operation: "Sgemm",
		run: func() error {
			blasimpl.Implementation{}.Sgemm(blas.NoTrans, blas.NoTrans, in.M, in.N, in.K, 1, in.A, in.K, in.B, in.N, 0, c, in.N)
			return nil
		},
		output: func() []byte { return encode(c) },
		close:  closeProducts,
	}, err
}

// gonumCosine selects the best k itself, since gonum has no top-k.
func gonumCosine(input []byte) (peerJob, error) {
	in, err := gpu.DeviceLimits.DecodeCosineTopK(input)
	score, best := make([]float32, in.N), make([]int, 0, in.K+1)
	return peerJob{
		operation: "Sgemv and Sdot",
		run: func() error {
			var impl blasimpl.Implementation
			impl.Sgemv(blas.NoTrans, in.N, in.Dim, 1, in.Vectors, in.Dim, in.Query, 1, 0, score, 1)
			qq := impl.Sdot(in.Dim, in.Query, 1, in.Query, 1)
			best = best[:0]
			for i := range score {
				if v := in.Vectors[i*in.Dim:]; score[i] != 0 {
					score[i] /= float32(math.Sqrt(float64(qq * impl.Sdot(in.Dim, v, 1, v, 1))))
				}
				if len(best) < in.K || score[i] > score[best[in.K-1]] {
					at := sort.Search(len(best), func(rank int) bool { return score[best[rank]] < score[i] })
					best = slices.Insert(best, at, i)[:min(len(best)+1, in.K)]
				}
			}
			return nil
		},
		output: func() []byte { return encodeMatches(best, func(rank int) float32 { return score[best[rank]] }) },
		close:  closeMatches,
	}, err
}

// fill adds a list's nodes and edges to a simple graph. Loops, which gonum refuses, change no distance and no component.
func fill(g gonumgraph.Builder, list gpu.EdgeList) {
	for v := range list.Nodes {
		g.AddNode(simple.Node(v))
	}
	for e, from := range list.From {
		if to := list.To[e]; from != to {
			g.SetEdge(simple.Edge{F: simple.Node(from), T: simple.Node(to)})
		}
	}
}

func gonumBFS(input []byte) (peerJob, error) {
	in, err := gpu.DecodeBFS(input)
	g := simple.NewDirectedGraph()
	fill(g, in.EdgeList)
	distance := slices.Repeat([]uint32{gpu.Unreached}, int(in.Nodes))
	return peerJob{
		operation: "traverse.BreadthFirst",
		run: func() error {
			new(traverse.BreadthFirst).Walk(g, simple.Node(in.Source), func(n gonumgraph.Node, depth int) (stop bool) {
				if depth > int(in.Depth) {
					return true
				}
				distance[n.ID()] = uint32(depth)
				return false
			})
			return nil
		},
		output: func() []byte { return encode(distance) },
	}, err
}

func gonumComponents(input []byte) (peerJob, error) {
	list, err := gpu.DecodeComponents(input)
	g := simple.NewUndirectedGraph()
	fill(g, list)
	var components [][]gonumgraph.Node
	return peerJob{
		operation: "topo.ConnectedComponents",
		run:       func() error { components = topo.ConnectedComponents(g); return nil },
		output: func() []byte {
			label := make([]uint32, list.Nodes)
			for _, nodes := range components {
				lowest := slices.MinFunc(nodes, func(a, b gonumgraph.Node) int { return cmp.Compare(a.ID(), b.ID()) })
				for _, n := range nodes {
					label[n.ID()] = uint32(lowest.ID())
				}
			}
			return encode(label)
		},
	}, err
}

// gonumPageRank takes a tolerance and no number of rounds, so it runs until a round changes the ranks as little as the
// kernel's last round does. Only a multigraph holds loops and repeated edges.
func gonumPageRank(input []byte) (peerJob, error) {
	in, err := gpu.DecodeGraph(input)
	if err != nil {
		return peerJob{}, err
	}
	tolerance, err := lastChange(in, input)
	g := multi.NewWeightedDirectedGraph()
	for v := range in.Nodes {
		g.AddNode(multi.Node(v))
	}
	for e, from := range in.From {
		g.SetWeightedLine(g.NewWeightedLine(multi.Node(from), multi.Node(in.To[e]), 1))
	}
	var ranks map[int64]float64
	return peerJob{
		operation: "network.PageRankSparse",
		run:       func() error { ranks = network.PageRankSparse(g, 0.85, tolerance); return nil },
		output: func() []byte {
			fixed := make([]uint32, in.Nodes)
			for v, r := range ranks {
				fixed[v] = uint32(max(r, 0) * gpu.RankOne)
			}
			return encode(fixed)
		},
		close: closeRanks,
	}, err
}

// lastChange returns the Euclidean distance between the ranks before and after a job's last round, and at least the
// least difference that the kernel can represent.
func lastChange(in gpu.Graph, input []byte) (float64, error) {
	cpu := device.NewCPU()
	before := encode(slices.Repeat([]uint32{gpu.RankOne / in.Nodes}, int(in.Nodes)))
	after, err := cpu.Do(gpu.PageRank, input)
	if err == nil && in.Rounds > 1 {
		shorter := bytes.Clone(input)
		binary.LittleEndian.PutUint32(shorter[8:], in.Rounds-1)
		before, err = cpu.Do(gpu.PageRank, shorter)
	}
	if err != nil {
		return 0, err
	}
	squares, old := 0.0, decode[uint32](before)
	for i, r := range decode[uint32](after) {
		d := float64(r) - float64(old[i])
		squares += d * d
	}
	return max(math.Sqrt(squares), 1) / gpu.RankOne, nil
}
