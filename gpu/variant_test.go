package gpu

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestVariants(t *testing.T) {
	for _, k := range All() {
		if k.Variants[0].Name != Direct {
			t.Errorf("%s: the first variant is %s", k.Name, k.Variants[0].Name)
		}
		for _, v := range k.Variants {
			if !slices.Contains(VariantNames(), v.Name) || k.NearestVariant(v.Name).Name != v.Name {
				t.Errorf("%s: no flag can force %s", k.Name, v.Name)
			}
			if strings.Contains(v.Source, "params.zero") != (v.Name != v.Form) || strings.Contains(v.Source, "$") {
				t.Errorf("%s, %s: the name and the shader disagree about guards, or a marker is left", k.Name, v.Name)
			}
		}
	}
	for kernel, want := range map[string]string{MatMul: "wide-fma", CosineTopK: "tiled-fma", BFS: "direct"} {
		k, _ := Find(kernel)
		if got := k.NearestVariant("wide-fma").Name; got != want {
			t.Errorf("%s: want %s, got %s", kernel, want, got)
		}
	}
}

// A device packs into memory that holds an earlier job.
func TestPackWritesEveryByte(t *testing.T) {
	for _, k := range All() {
		for _, size := range []int{1, 77, 5000} {
			in, _ := k.Parse(k.Random(rand.New(rand.NewPCG(1, 1)), size))
			for _, v := range k.Variants {
				for i, b := range v.Lower(in).Buffers {
					if b.Pack == nil {
						continue
					}
					clean, used := make([]byte, b.Size), bytes.Repeat([]byte{0xee}, b.Size)
					b.Pack(clean)
					b.Pack(used)
					if !bytes.Equal(clean, used) {
						t.Errorf("%s, %s, size %d: buffer %d keeps old bytes", k.Name, v.Name, size, i)
					}
				}
			}
		}
	}
}

// Only the header is read, so a shape beyond the limits costs nothing.
func TestLimitsOfADevice(t *testing.T) {
	for _, c := range []struct {
		kernel string
		header [3]uint32
		want   string // empty if it is valid
	}{
		{MatMul, [3]uint32{MaxSide, 2048, 2048}, ""},
		{MatMul, [3]uint32{1, MaxSide + 1, 1}, "k is 16385; it must be 1 to 16384"},
		{MatMul, [3]uint32{MaxSide, 2049, 1}, "A would take 134479872 bytes; at most 134217728 (128 MiB)"},
		{MatMul, [3]uint32{1, 2049, MaxSide}, "B would take"},
		{MatMul, [3]uint32{MaxSide, 1, 2049}, "the product would take"},
		{MatMul, [3]uint32{1<<32 - 1, 1<<32 - 1, 1<<32 - 1}, "m is 4294967295"},
		{MatMulInt8, [3]uint32{1, MaxSide, 8192}, ""},
		{MatMulInt8, [3]uint32{1, MaxSide, 8193}, "B would take"},
		{CosineTopK, [3]uint32{1 << 16, 512, 1}, ""},
		{CosineTopK, [3]uint32{1 << 16, 513, 1}, "the vectors would take"},
	} {
		if err := CheckHeader(c.kernel, c.header); (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s of %v: want %q, got %v", c.kernel, c.header, c.want, err)
		}
		large, _ := FindLarge(c.kernel)
		if _, err := large.Parse(u32(c.header[:]...)); err == nil || c.kernel != CosineTopK && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s of %v, parsed: want %q, got %v", c.kernel, c.header, c.want, err)
		}
	}
}
