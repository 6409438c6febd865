package gpu

import (
	"slices"
	"strings"
)

// Variant is one way to compute a kernel on a WebGPU device. All variants of a kernel are meant to give the same bits.
type Variant struct {
	Name string
	// Lower is like Kernel.Lower.
	Lower func(input []byte) (*Program, error)
}

// Variant names. Every kernel has Direct, and only floating-point kernels have guarded variants.
//
// WGSL lets a compiler fuse a multiplication with an addition, and regroup sums. A guarded shader prevents both: it
// passes the bits of every product and every sum through an XOR with params.zero, whose value no compiler can know.
const (
	Direct        = "direct" // reads its operands straight from the buffers, which suits a software renderer
	DirectGuarded = Direct + guardedSuffix
	Tiled         = "tiled" // many workgroups, which copy tiles to workgroup memory with adjacent reads
	TiledGuarded  = Tiled + guardedSuffix
)

const guardedSuffix = "-guarded"

// VariantNames returns the names of all variants.
func VariantNames() []string { return []string{Direct, DirectGuarded, Tiled, TiledGuarded} }

// VariantsFor returns a kernel's variants in the order in which an adapter should try them, the fastest first. An
// unguarded variant precedes its guarded form, which takes about twice the instructions.
func (k Kernel) VariantsFor(software bool) (list []Variant) {
	order := []string{Tiled, TiledGuarded, Direct, DirectGuarded}
	if software {
		order = []string{Direct, DirectGuarded, Tiled, TiledGuarded}
	}
	for _, name := range order {
		if v, ok := k.Variant(name); ok {
			list = append(list, v)
		}
	}
	return list
}

// Variant returns the kernel's variant of the given name.
func (k Kernel) Variant(name string) (Variant, bool) {
	i := slices.IndexFunc(k.Variants, func(v Variant) bool { return v.Name == name })
	if i < 0 {
		return Variant{}, false
	}
	return k.Variants[i], true
}

// NearestVariant returns the variant that stands for a name in this kernel: the one of that name, or else its unguarded
// form, or else Direct.
func (k Kernel) NearestVariant(name string) Variant {
	if v, ok := k.Variant(name); ok {
		return v
	}
	if v, ok := k.Variant(strings.TrimSuffix(name, guardedSuffix)); ok {
		return v
	}
	return k.Variants[0]
}

// floatVariants returns the four variants of a floating-point kernel, given the lowerings of its two guarded shaders.
func floatVariants(direct, tiled func([]byte) (*Program, error)) []Variant {
	return []Variant{{Direct, withoutGuards(direct)}, {DirectGuarded, direct}, {Tiled, withoutGuards(tiled)}, {TiledGuarded, tiled}}
}

// withoutGuards wraps a Lower so that its shader's zero is a constant, and the compiler removes the guards.
func withoutGuards(lower func([]byte) (*Program, error)) func([]byte) (*Program, error) {
	return func(input []byte) (*Program, error) {
		p, err := lower(input)
		if err == nil {
			p.Source = strings.ReplaceAll(p.Source, "params.zero", "0u")
		}
		return p, err
	}
}
