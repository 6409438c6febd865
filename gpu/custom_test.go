package gpu

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// echo returns its n bytes of data, of which none may be 255.
func echo() Custom {
	return Custom{
		Name: "echo", Fields: 1, WGSL: "// not compiled here", Compare: Exact(),
		Sizes: func(h []uint32) (Sizes, error) {
			if h[0] == 13 {
				return Sizes{}, errors.New("n is 13")
			}
			return Sizes{Data: int(h[0]), Output: int(h[0]), Workgroups: [3]uint32{h[0]}}, nil
		},
		Check: func(_ []uint32, data []byte) error {
			if slices.Contains(data, 255) {
				return errors.New("a byte is 255")
			}
			return nil
		},
		Reference: func(_ []uint32, data []byte) []byte { return slices.Clone(data) },
		Random:    func(_ *rand.Rand, size int) ([]uint32, []byte) { return []uint32{uint32(size)}, make([]byte, size) },
	}
}

func TestFaultyCustomKernels(t *testing.T) {
	for want, change := range map[string]func(*Custom){
		`[1]: the name "matmul.f32" is taken`: func(c *Custom) { c.Name = MatMul },
		`[1]: the name "text.embed" is taken`: func(c *Custom) { c.Name = TextEmbed },
		`[1]: the name "echo" is taken`:       func(c *Custom) { c.Name = "echo" },
		`[1]: set Name to a letter`:           func(c *Custom) { c.Name = "two words" },
		`[1]: set Sizes`:                      func(c *Custom) { c.Sizes = nil },
		`[1]: set Reference`:                  func(c *Custom) { c.Reference = nil },
		`[1]: set WGSL`:                       func(c *Custom) { c.WGSL = "" },
		`[1]: set Random`:                     func(c *Custom) { c.Random = nil },
		`[1]: set Fields to 0 to 64, not 65`:  func(c *Custom) { c.Fields = 65 },
		`[1]: set Compare`:                    func(c *Custom) { c.Compare = Comparator{} },
		`of a finite number above 0`:          func(c *Custom) { c.Compare = Tolerance(math.NaN()) },

		`compute kernel mine: Reference panicked at custom_test.go:`: func(c *Custom) { c.Reference = func(_ []uint32, b []byte) []byte { return b[:b[99]] } },
		`Sizes panicked at custom_test.go:`:                          func(c *Custom) { c.Sizes = func([]uint32) (Sizes, error) { panic("no") } },
		`Check panicked`:                                             func(c *Custom) { c.Check = func([]uint32, []byte) error { panic("no") } },
		`Random panicked`:                                            func(c *Custom) { c.Random = func(*rand.Rand, int) ([]uint32, []byte) { panic("no") } },
		`Reference returned 0 bytes, but Sizes announces 6`:          func(c *Custom) { c.Reference = func([]uint32, []byte) []byte { return nil } },
		`a tolerance is for a list of f32`:                           func(c *Custom) { c.Compare = Tolerance(1) },
		`from Random has 1 fields, but Fields is 2`:                  func(c *Custom) { c.Fields = 2 },
		`Random returned an invalid input: mine: n is 13`:            func(c *Custom) { c.Random = func(*rand.Rand, int) ([]uint32, []byte) { return []uint32{13}, nil } },
	} {
		c := echo()
		c.Name = "mine"
		change(&c)
		set, err := NewSet(echo(), c)
		if err == nil {
			k, _ := set.Find(c.Name)
			k.Reference(k.Random(rand.New(rand.NewPCG(1, 1)), 6))
			err = set.Err()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

func TestAnInvalidInputIsNoFaultOfACustomKernel(t *testing.T) {
	set, err := NewSet(echo())
	if err != nil {
		t.Fatal(err)
	}
	k, _ := set.Find("echo")
	for want, input := range map[string][]byte{
		"its header alone takes 4":  {1},
		"n is 13":                   {13, 0, 0, 0},
		"it announces 2":            {2, 0, 0, 0, 7},
		"a byte is 255":             {1, 0, 0, 0, 255},
		"the output would have 0":   {0, 0, 0, 0},
		"at most 65535 in each":     {0, 0, 1, 0},
		"at most 8388608 are allow": {0, 0, 0, 255},
	} {
		_, _, err := k.Reference(input)
		if _, isInvalid := errors.AsType[*InputError](err); !isInvalid || !strings.Contains(err.Error(), want) || set.Err() != nil {
			t.Errorf("want %q and no fault, got %v and %v", want, err, set.Err())
		}
	}
	if _, leaked := Find("echo"); leaked {
		t.Error("the kernel is known outside its set")
	}
}
