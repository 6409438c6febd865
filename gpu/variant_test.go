package gpu

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestVariants(t *testing.T) {
	for _, k := range All() {
		input := k.Random(rand.New(rand.NewPCG(1, 1)), 100)
		released, _ := k.Lower(input)
		direct, _ := k.Variants[0].Lower(input)
		if k.Variants[0].Name != Direct || !reflect.DeepEqual(released, direct) {
			t.Errorf("%s: the first variant is not that of Lower", k.Name)
		}
		if len(k.VariantsFor(true)) != len(k.Variants) || len(k.VariantsFor(false)) != len(k.Variants) {
			t.Errorf("%s: an adapter would never try some variant", k.Name)
		}
		for _, v := range k.Variants {
			p, err := v.Lower(input)
			if err != nil || p.Size != direct.Size || !slices.Contains(VariantNames(), v.Name) {
				t.Fatalf("%s, %s: error %v", k.Name, v.Name, err)
			}
			if strings.Contains(p.UniformSource, "params.zero") != strings.HasSuffix(v.Name, guardedSuffix) {
				t.Errorf("%s, %s: the name and the shader disagree about guards", k.Name, v.Name)
			}
			_, want := k.Work(input[:3])
			if _, err := v.Lower(input[:3]); err == nil || err.Error() != want.Error() {
				t.Errorf("%s, %s: want the error %q, got %v", k.Name, v.Name, want, err)
			}
		}
	}
}

func TestLargestProductIsOneWideDispatchOnHardware(t *testing.T) {
	inputs := map[string][]byte{
		MatMul:     EncodeMatMul(maxSide, maxSide, maxSide, func() float32 { return 1 }),
		MatMulInt8: join(u32(maxSide, maxSide, maxSide), bytes.Repeat([]byte{1}, 2*maxSide*maxSide)),
	}
	for name, input := range inputs {
		k, _ := Find(name)
		for _, v := range []Variant{k.VariantsFor(false)[0], k.NearestVariant(TiledGuarded)} {
			p, err := v.Lower(input)
			if err != nil {
				t.Fatal(err)
			}
			d := p.Passes[0]
			invocations := 16 * 16 * d.Groups[0] * d.Groups[1] * d.Groups[2]
			if len(p.Passes) != 1 || invocations < 16384 || !strings.Contains(p.Source, "@workgroup_size(16, 16)\nfn "+d.Entry+"(") {
				t.Errorf("%s, %s: %d dispatches, the first of %v workgroups", name, v.Name, len(p.Passes), d.Groups)
			}
		}
	}
}
