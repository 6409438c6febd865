package gpu

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
)

// Variant is one way to compute a kernel on a WebGPU device: a form, and for floating point also a guard. All variants of a
// kernel are meant to give the same bits.
type Variant struct {
	Name   string // the form, followed by the guard
	Form   string
	Source string // WGSL
	// Tile is how much of each of the input's dimensions a workgroup takes at a time, in the order of the header. It is 0 for
	// other fields. The self-test tries inputs on both sides of these edges.
	Tile [3]uint32
	// Lower translates an input into a program. The input must have passed Kernel.Check.
	Lower func(Input) *Program
}

// Forms. Every kernel has Direct. The others are for hardware: a software renderer is slow at barriers and workgroup memory.
const (
	Direct = "direct" // reads its operands straight from the buffers
	Tiled  = "tiled"  // many workgroups, which copy tiles to workgroup memory with adjacent reads
	Wide   = "wide"   // Tiled with larger tiles, which read less for each product, but need a large job to fill a GPU
	Thin   = "thin"   // for a product with few rows, whose time is that of reading the right factor
)

// Guards, which end the name of a floating-point variant.
//
// WGSL lets a compiler fuse a multiplication with an addition, and regroup sums. A guard prevents that with params.zero, whose
// value no compiler can know.
const (
	// FMA computes a product as fma(x, y, zero), which rounds it, so a multiply-add takes two instructions. Nothing but habit
	// keeps a compiler from regrouping that sum.
	FMA = "-fma"
	// Guarded passes the bits of every product and every sum through an XOR. It takes four instructions, and is the last resort.
	Guarded = "-guarded"
)

// guard is the WGSL that defines guard, guard4, add_product and add_products for a floating-point shader.
type guard struct{ suffix, source string }

var (
	//go:embed guard.wgsl
	hidingSource string
	//go:embed guard_fma.wgsl
	fmaSource string
	//go:embed guard_xor.wgsl
	xorSource string
)

// guards is ordered by cost. In the first, zero is a constant, so that the compiler removes the XORs.
var guards = []guard{
	{"", strings.ReplaceAll(hidingSource+xorSource, "params.zero", "0u")},
	{FMA, hidingSource + fmaSource},
	{Guarded, hidingSource + xorSource},
}

// VariantNames returns the names of all variants.
func VariantNames() (names []string) {
	for _, form := range []string{Direct, Tiled, Wide, Thin} {
		for _, g := range guards {
			names = append(names, form+g.suffix)
		}
	}
	return names
}

// Variant returns the kernel's variant of the given name.
func (k Kernel) Variant(name string) (Variant, bool) {
	i := slices.IndexFunc(k.Variants, func(v Variant) bool { return v.Name == name })
	if i < 0 {
		return Variant{}, false
	}
	return k.Variants[i], true
}

// NearestVariant returns the variant that stands for a name in this kernel. A form for hardware that the kernel lacks becomes
// Tiled, or else Direct. An integer kernel ignores the guard.
func (k Kernel) NearestVariant(name string) Variant {
	form, _, _ := strings.Cut(name, "-")
	suffix := strings.TrimPrefix(name, form)
	if !k.Floats {
		suffix = ""
	}
	for _, f := range []string{form, Tiled} {
		if v, ok := k.Variant(f + suffix); ok {
			return v
		}
	}
	return k.Variants[0]
}

// form returns the variant of a form without a guard.
func form(name string, tile [3]uint32, source string, lower func(Input) *Program) Variant {
	return Variant{name, name, source, tile, func(in Input) *Program {
		p := lower(in)
		p.Source = source
		return p
	}}
}

// floatForm returns a floating-point form with each guard, the cheapest first.
func floatForm(name string, tile [3]uint32, source string, lower func(Input) *Program) (list []Variant) {
	for _, g := range guards {
		v := form(name, tile, source+g.source, lower)
		v.Name += g.suffix
		list = append(list, v)
	}
	return list
}

// unroll repeats each line of a shader that contains a marker such as $i, with the numbers from 0 to count-1 in its place. It
// puts count itself for the marker in capitals. The library's compiler has no override constants, and values stay in
// registers only if no loop indexes them.
func unroll(source, marker string, count int) string {
	var b strings.Builder
	for line := range strings.Lines(strings.ReplaceAll(source, strings.ToUpper(marker), strconv.Itoa(count))) {
		if !strings.Contains(line, marker) {
			b.WriteString(line)
			continue
		}
		for i := range count {
			b.WriteString(strings.ReplaceAll(line, marker, strconv.Itoa(i)))
		}
	}
	return b.String()
}
