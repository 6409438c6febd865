package device

import (
	_ "embed"
	"encoding/binary"
	"fmt"
	"math"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Peaks are the best rates of two shaders that do nothing else, over their compute phases.
type Peaks struct {
	Arithmetic float64 // f32 operations per second; a multiply-add, which may be fused, counts as two
	Bandwidth  float64 // bytes per second that a copy between two buffers reads and writes
}

// Peaks measures the GPU's peaks. Each probe grows until its compute phase takes atLeast, or it reaches its limit.
func (g *GPU) Peaks(atLeast time.Duration) (p Peaks, err error) {
	p.Arithmetic, err = arithmeticProbe().peak(g.shaders, atLeast)
	if err == nil {
		p.Bandwidth, err = bandwidthProbe().peak(g.shaders, atLeast)
	}
	return p, err
}

// probe is a shader that measures one peak. Its input is one byte, the level, and each level quadruples the work.
type probe struct {
	name     string // it has a space, so that no Custom kernel can have it
	maxLevel int
	// at returns a level's program, its work, and the last word of its output.
	at func(level int) (p *gpu.Program, work float64, last uint32)
}

func findProbe(name string) (probe, bool) {
	for _, p := range []probe{arithmeticProbe(), bandwidthProbe()} {
		if p.name == name {
			return p, true
		}
	}
	return probe{}, false
}

func (p probe) lower(input []byte) (*gpu.Program, error) {
	if len(input) != 1 || int(input[0]) > p.maxLevel {
		return nil, &gpu.InputError{Kernel: p.name, What: fmt.Sprintf("the input must be one byte, from 0 to %d", p.maxLevel)}
	}
	program, _, _ := p.at(int(input[0]))
	return program, nil
}

// peak returns the best rate of a few runs at the first level that takes long enough.
func (p probe) peak(a Adapter, atLeast time.Duration) (float64, error) {
	const repeats = 4
	level := 0
	_, err := p.time(a, level) // it compiles the shader
	if err != nil {
		return 0, err
	}
	for {
		best := time.Duration(math.MaxInt64)
		for range repeats {
			took, err := p.time(a, level)
			if err != nil {
				return 0, err
			}
			best = min(best, took)
			if best < atLeast && level < p.maxLevel {
				break
			}
		}
		if best >= atLeast || level == p.maxLevel {
			_, work, _ := p.at(level)
			return work / max(best, 1).Seconds(), nil
		}
		level++
	}
}

// time returns the compute phase of one run. It checks the output, since a device that skips work would seem fast.
func (p probe) time(a Adapter, level int) (time.Duration, error) {
	out, phases, err := a.Run(Job{Kernel: p.name, Input: []byte{byte(level)}, Timed: true})
	if err != nil {
		return 0, err
	}
	program, _, last := p.at(level)
	if len(out) != program.Size || binary.LittleEndian.Uint32(out[len(out)-4:]) != last {
		return 0, fmt.Errorf("%s: the result is wrong", p.name)
	}
	return phases.Compute, nil
}

var (
	//go:embed peak_arithmetic.wgsl
	arithmeticSource string
	//go:embed peak_bandwidth.wgsl
	bandwidthSource string
)

// probeGroup is the size of the probes' workgroups. The output of a probe is that of its first workgroup.
const probeGroup = 256

// arithmeticProbe grows from 16 to 4,096 workgroups, and then from 64 to 16,384 rounds.
func arithmeticProbe() probe {
	return probe{"peak arithmetic", 8, func(level int) (*gpu.Program, float64, uint32) {
		const chains, links = 32, 2
		groups := 16 << (2 * min(level, 4))
		rounds := 64 << (2 * max(level-4, 0))
		one := math.Float32bits(1)
		p := &gpu.Program{
			Source:  arithmeticSource,
			Buffers: []gpu.Buffer{{Size: 4 * probeGroup * groups}},
			Passes:  []gpu.Pass{{Entry: "main", Params: []uint32{uint32(rounds), one, one}, Bind: gpu.Whole(0), Groups: [3]uint32{uint32(groups), 1, 1}}},
			Size:    4 * probeGroup,
		}
		sum := chains*(probeGroup-1+links*rounds) + chains*(chains-1)/2 // below 2^24, so exact in any order
		return p, 2 * chains * links * float64(rounds) * probeGroup * float64(groups), math.Float32bits(float32(sum))
	}}
}

// bandwidthProbe grows from 2 MiB to 128 MiB, WebGPU's default limit for a binding, so that the two buffers exceed a
// GPU's caches. Then it copies back and forth up to 64 times.
func bandwidthProbe() probe {
	return probe{"peak bandwidth", 6, func(level int) (*gpu.Program, float64, uint32) {
		const element = 16
		size := 2 << 20 << (2 * min(level, 3))
		copies := 1 << (2 * max(level-3, 0))
		groups := [3]uint32{uint32(size / element / probeGroup), 1, 1}
		p := &gpu.Program{Source: bandwidthSource, Buffers: []gpu.Buffer{{Size: size}, {Size: size}}, Size: element * probeGroup}
		for range copies {
			p.Passes = append(p.Passes, gpu.Pass{Entry: "main", Bind: gpu.Whole(p.Output, 1-p.Output), Groups: groups})
			p.Output = 1 - p.Output
		}
		return p, 2 * float64(size) * float64(copies), uint32(copies * (probeGroup - 1))
	}}
}
