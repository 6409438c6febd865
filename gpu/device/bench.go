package device

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Row is one line of `lgos-sim bench gpu`: the time that one device takes for one job.
type Row struct {
	Kernel string        `json:"kernel"`
	Device string        `json:"device"`
	Bytes  int           `json:"bytes"` // input size
	Work   uint64        `json:"work"`  // work per job, in Unit
	Unit   string        `json:"unit"`
	Jobs   int           `json:"jobs"`       // number of jobs timed
	PerJob time.Duration `json:"per_job_ns"` // median, including decoding and transfers
	Rate   float64       `json:"rate"`       // work per second
}

// Bench times every kernel on the Reference and on every available device, with a small and a large input. Each row
// runs for at least atLeast. It is an error if a device's output differs from the Reference. missing explains why each
// unavailable device could not be opened.
func Bench(opts Options, atLeast time.Duration) (rows []Row, missing []string, err error) {
	devices := []Device{NewCPU()}
	for _, open := range []func(Options) (Device, error){OpenWebGPU, OpenONNX} {
		d, err := open(opts)
		if err != nil {
			missing = append(missing, err.Error())
			continue
		}
		defer d.Close()
		devices = append(devices, d)
	}
	for _, k := range gpu.All() {
		for _, input := range [][]byte{k.Random(rand.New(rand.NewPCG(1, 1)), 32), largeInput(k)} {
			want, work, err := k.Reference(input)
			if err != nil {
				return nil, missing, err
			}
			row := Row{Kernel: k.Name, Bytes: len(input), Work: work, Unit: k.Unit}
			row.Device = "reference"
			rows = append(rows, row.measure(atLeast, func() { k.Reference(input) }))
			for _, d := range devices {
				if !d.Has(k.Name) {
					continue
				}
				got, err := d.Do(k.Name, input)
				if err == nil && !k.Compare.Same(got, want) && !(d.Info().IsInexact(k.Name) && k.Close(input, got, want)) {
					err = fmt.Errorf("output differs from the reference")
				}
				if err != nil {
					return nil, missing, fmt.Errorf("%s on %s: %w", k.Name, d.Info(), err)
				}
				row.Device = d.Info().String()
				rows = append(rows, row.measure(atLeast, func() { _, err = d.Do(k.Name, input) }))
				if err != nil {
					return nil, missing, err
				}
			}
		}
	}
	return rows, missing, nil
}

// largeInput returns an input near the kernel's size limit. For matmul it is 512³, a size with published results.
func largeInput(k gpu.Kernel) []byte {
	rng := rand.New(rand.NewPCG(2, 2))
	if k.Name == gpu.MatMul {
		return gpu.EncodeMatMul(512, 512, 512, func() float32 { return float32(rng.IntN(1<<20)-1<<19) / (1 << 19) })
	}
	return k.Random(rng, 1<<20)
}

// measure repeats job for at least atLeast and records the median time.
func (r Row) measure(atLeast time.Duration, job func()) Row {
	var all []time.Duration
	for start := time.Now(); len(all) == 0 || time.Since(start) < atLeast; {
		before := time.Now()
		job()
		all = append(all, time.Since(before))
	}
	slices.Sort(all)
	r.Jobs, r.PerJob = len(all), all[len(all)/2]
	r.Rate = float64(r.Work) / r.PerJob.Seconds()
	return r
}
