package byzantine

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// allNumbers, as Cheater.Numbers, chooses one of hostileNumbers for each job.
const allNumbers = "all"

// wrongIndex, as Cheater.Numbers, alters only an index of a top-k. It is not among allNumbers, whose runs are frozen.
const wrongIndex = "index"

func hostileNumbers() []string {
	return []string{"nan", "infinity", "negative-zero", "denormal", "shape", "inside", "outside"}
}

// generatedTolerance is that of the tasks which needs.Inexact brings.
const generatedTolerance = 1e-4

// Parts of an f32.
const (
	signBit      = 1 << 31
	exponentBits = 0xff << 23
	fractionBits = 1<<23 - 1
)

// spoil returns an output with one of the hostileNumbers. The output must have an entry: a number or, in a top-k, an index
// and a score.
func spoil(how string, info step.KernelInfo, output []byte, r *rand.Rand) []byte {
	entries := slices.Collect(slices.Chunk(bytes.Clone(output), entrySize(info)))
	if how == "shape" {
		return reshape(entries, r)
	}
	spoiled := entries[:len(output)/entrySize(info)]
	if r.IntN(4) > 0 { // mostly one number, which a careless comparison overlooks
		spoiled = spoiled[r.IntN(len(spoiled)):][:1]
	}
	for _, entry := range spoiled {
		number := entry[len(entry)-4:]
		binary.LittleEndian.PutUint32(number, hostileBits(how, binary.LittleEndian.Uint32(number), info.Tolerance, r))
	}
	return slices.Concat(entries...)
}

func entrySize(info step.KernelInfo) int {
	if info.Compare == step.CompareTopK {
		return 8
	}
	return 4
}

// hostileBits returns the f32 that replaces a right one.
func hostileBits(how string, right uint32, tolerance float64, r *rand.Rand) uint32 {
	sign := r.Uint32() & signBit
	fraction := 1 + r.Uint32N(fractionBits)
	switch how {
	case "nan":
		return sign | exponentBits | fraction
	case "infinity":
		return sign | exponentBits
	case "negative-zero":
		return signBit
	case "denormal":
		return sign | fraction
	}
	if right&exponentBits == exponentBits { // it has no neighbours, and arithmetic on a NaN differs between architectures
		return right
	}
	inside, outside := edgeOfTolerance(math.Float32frombits(right), tolerance, math.Float32frombits(sign|exponentBits))
	if how == "inside" {
		return math.Float32bits(inside)
	}
	return math.Float32bits(outside)
}

// edgeOfTolerance returns the last f32 within the tolerance of x, on the way to an infinity, and the next one.
func edgeOfTolerance(x float32, tolerance float64, infinity float32) (inside, outside float32) {
	inside = float32(float64(x) + math.Copysign(tolerance, float64(infinity)))
	if math.Abs(float64(inside)-float64(x)) > tolerance {
		inside = math.Nextafter32(inside, x)
	}
	return inside, math.Nextafter32(inside, infinity)
}

// reshape returns the right entries in a wrong number or order, or a part of one.
func reshape(entries [][]byte, r *rand.Rand) []byte {
	last := len(entries) - 1
	switch r.IntN(6) {
	case 0:
		entries = nil
	case 1:
		entries = entries[:last]
	case 2:
		entries = append(entries, entries[last])
	case 3:
		entries[last] = entries[last][1:]
	case 4:
		entries[last] = entries[0]
	default:
		slices.Reverse(entries)
	}
	return slices.Concat(entries...)
}

// replaceLastIndex returns a top-k whose last place has an index that it did not list. Mostly that is one of the input, which
// begins with the number of its vectors.
func replaceLastIndex(input, output []byte, r *rand.Rand) []byte {
	le, listed := binary.LittleEndian, map[uint32]bool{}
	for entry := range slices.Chunk(output, 8) {
		listed[le.Uint32(entry)] = true
	}
	vectors := le.Uint32(input)
	index := r.Uint32N(vectors + vectors/4 + 1)
	for listed[index] {
		index++
	}
	wrong := bytes.Clone(output)
	le.PutUint32(wrong[len(wrong)-8:], index)
	return wrong
}
