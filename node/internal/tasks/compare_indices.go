package tasks

import (
	"encoding/binary"
	"math"
	"slices"
)

// Two top-k lists may name different indices only if those tie for the last place. The lists alone cannot show that, since a
// worker can give any index the right score. So the requester computes the score of each such index from its input.

// cosineSearch is the job whose scores a node can compute. Its input is n, dim and k, then the query and n vectors of dim f32.
const (
	cosineSearch      = "cosine.topk"
	cosineHeaderBytes = 12
)

// confirmsIndices reports whether each entry of the top-k list a that b lacks has the score that the job's input gives it.
// The operand is nil if the job has none.
func confirmsIndices(spec *Spec, operand, a, b []byte) bool {
	listed := make(map[uint32]bool, len(b)/8)
	for entry := range slices.Chunk(b, 8) {
		listed[binary.LittleEndian.Uint32(entry)] = true
	}
	for entry := range slices.Chunk(a, 8) {
		index := binary.LittleEndian.Uint32(entry)
		if listed[index] {
			continue
		}
		if spec.Name != cosineSearch { // any other job is exact, so honest workers name the same indices
			return false
		}
		score, exists := cosineAt(spec.Input, operand, index)
		if !exists || !near(score, floatAt(entry, 4), spec.Tolerance) {
			return false
		}
	}
	return true
}

// cosineAt returns the score of one vector in the input of a cosineSearch. The product of two f32 is exact in a float64, so
// the result is the same on a processor that fuses multiply-adds.
func cosineAt(input, operand []byte, index uint32) (score float64, exists bool) {
	if len(input) < cosineHeaderBytes {
		return 0, false
	}
	arrays := input[cosineHeaderBytes:]
	size := 4 * uint64(binary.LittleEndian.Uint32(input[4:]))
	if size == 0 || size > uint64(len(arrays)) {
		return 0, false
	}
	query, vectors := arrays[:size], arrays[size:]
	if operand != nil {
		vectors = operand
	}
	if uint64(index) >= uint64(len(vectors))/size {
		return 0, false
	}
	vector := vectors[uint64(index)*size:][:size]
	var qv, qq, vv float64
	for at := 0; at < len(query); at += 4 {
		q, v := floatAt(query, at), floatAt(vector, at)
		qv += q * v
		qq += q * q
		vv += v * v
	}
	if qv == 0 {
		return 0, true
	}
	return qv / math.Sqrt(qq*vv), true
}
