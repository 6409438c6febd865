package deviceprofile

import (
	"math"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"
)

const sample = `lgos-sim-device: 1
times:
  - {kernel: matmul.f32, work: 3000, time: 5ms}
  - {kernel: bfs.u32, work: 10, time: 2ms}
  - {kernel: bfs.u32, work: 20, time: 1ms}
  - {kernel: matmul.f32, work: 1000, time: 1ms}
`

func TestTime(t *testing.T) {
	p, err := Parse("p.yaml", []byte(sample))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		kernel string
		work   uint64
		want   time.Duration
		basis  Basis
	}{
		{"matmul.f32", 0, time.Millisecond, Interpolated},
		{"matmul.f32", 1000, time.Millisecond, Interpolated},
		{"matmul.f32", 1500, 2 * time.Millisecond, Interpolated},
		{"matmul.f32", 3000, 5 * time.Millisecond, Interpolated},
		{"matmul.f32", 6000, 10 * time.Millisecond, Extrapolated},
		{"matmul.f32", math.MaxUint64, MaxTime, Extrapolated},
		{"bfs.u32", 15, 1500 * time.Microsecond, Interpolated},
		{"bfs.u32", 40, 2 * time.Millisecond, Extrapolated},
		{"cosine.topk", 40, 0, Unmeasured},
	} {
		got, basis := p.Time(c.kernel, c.work)
		if got != c.want || basis != c.basis {
			t.Errorf("%+v: got %v on basis %d", c, got, basis)
		}
	}
}

// Release 0.5 wrote the CPU's times without the key fallback.
func TestFallbacks(t *testing.T) {
	for _, key := range []string{", fallback: true", ""} {
		p, err := Parse("p.yaml", []byte(`lgos-sim-device: 1
times:
  - {kernel: cosine.topk, work: 10, time: 1ms, device: cpu`+key+`}
  - {kernel: cosine.topk, work: 20, time: 2ms, device: webgpu}
  - {kernel: matmul.f32, work: 20, time: 2ms, device: cpu`+key+`}
`))
		if err != nil {
			t.Fatal(err)
		}
		for work, want := range map[uint64]bool{1: true, 10: true, 15: true, 20: false, 99: false} {
			if p.UsesFallback("cosine.topk", work) != want || !p.UsesFallback("matmul.f32", work) || p.UsesFallback("bfs.u32", work) {
				t.Errorf("work %d: want a fallback for cosine.topk: %t, for matmul.f32, and none for bfs.u32", work, want)
			}
		}
		again, err := Parse("again.yaml", p.Bytes())
		if err != nil || !reflect.DeepEqual(again, p) || !strings.Contains(string(p.Bytes()), "2 of the 3 times") {
			t.Errorf("written as (error: %v)\n%s", err, p.Bytes())
		}
	}
}

// The file is one that bench gpu wrote. Every later build must read it.
func TestVersion1RoundTrips(t *testing.T) {
	text, err := os.ReadFile("testdata/version-1.yaml")
	if err != nil {
		t.Fatal(err)
	}
	p, err := Parse("version-1.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	if !p.Software || !strings.Contains(p.Adapter, "llvmpipe") || len(p.Points) != strings.Count(string(text), "kernel:") {
		t.Errorf("read as %+v", p)
	}
	again, err := Parse("again.yaml", p.Bytes())
	if err != nil || !reflect.DeepEqual(again, p) {
		t.Errorf("written and read again as %+v (error: %v)", again, err)
	}
}

func TestMistakes(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"lgos-sim-device: 1\n", "", "is not a device profile"},
		{"device: 1", "device: 2\nlater: key", "use a newer lgos-sim"},
		{"device: 1", "device: 0", "the version must be 1"},
		{"bfs.u32, work: 10", "bfs.u23, work: 10", "p.yaml:4"},
		{"work: 10,", "work: 20,", "already has a time"},
		{"work: 10,", "work: -1,", "times[1].work"},
		{"work: 10,", "", "must be at least 1"},
		{"time: 2ms", "time: 2", "times[1].time"},
		{"time: 2ms", "time: 2h", "at most 1h"},
		{"time: 2ms", "tiem: 2ms", "tiem"},
		{sample, "lgos-sim-device: 1", "a profile has 1 to"},
	} {
		_, err := Parse("p.yaml", []byte(strings.Replace(sample, c.old, c.new, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q for %q: want an error with %q, got %v", c.new, c.old, c.want, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(sample), uint64(2000))
	f.Fuzz(func(t *testing.T, text []byte, work uint64) {
		p, err := Parse("p.yaml", text)
		if err != nil {
			return
		}
		for _, x := range p.Points {
			got, basis := p.Time(x.Kernel, work)
			if got <= 0 || got > MaxTime || basis == Unmeasured {
				t.Errorf("%s of %d takes %v on basis %d", x.Kernel, work, got, basis)
			}
		}
	})
}
