package bench

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/sim/runner"
)

// GPUOptions configures GPU.
type GPUOptions struct {
	Least    time.Duration // minimum time for which a row repeats its kernel; 0 means 300 ms
	Progress func(GPURow)  // called after each row
	Kernels  []string      // what to time, of GPUKernels; none means all kernels, and the models that are downloaded

	// Devices are the only ones to time, of GPUDevices. None means all native ones that are available, beside the reference
	// and the libraries.
	Devices []string
	Browser bool  // also time the device Browser
	Sizes   []int // numbers in an input, or messages, texts or tokens, each lowered to a kernel's limit; none means the customary jobs

	Variant string // the only shader variant to try, as in device.Options; empty means the first that passes the self-test

	Context context.Context // cancelling it ends the benchmark with an error; may be nil
}

const (
	reference = "reference"
	// oneCore ends the name of a device or library that is limited to one core. Its rows hold CPU time.
	oneCore = "-1core"
	// slowRun is the time above which a job is run only once, since a warm-up no longer matters.
	slowRun = time.Second
)

// GPU times every compute kernel on the reference and on each available device, and compares their outputs. It also times
// gonum and ONNX Runtime where they have the operation, and the pretrained models. It changes GOMAXPROCS while it times a row on one core.
func GPU(o GPUOptions) (GPUTable, error) {
	b := gpuBench{GPUOptions: o}
	b.Context = cmp.Or(o.Context, context.Background())
	b.Least = cmp.Or(o.Least, 300*time.Millisecond)
	b.table = GPUTable{Go: runtime.Version(), Arch: runtime.GOOS + "/" + runtime.GOARCH, Cores: runtime.GOMAXPROCS(0)}
	for _, name := range o.Kernels {
		if !slices.Contains(GPUKernels(), name) {
			return b.table, fmt.Errorf("bench: there is no kernel %q", name)
		}
	}
	if err := device.CheckVariant(o.Variant); err != nil {
		return b.table, fmt.Errorf("bench: %w", err)
	}
	if slices.Equal(slices.Compact(slices.Clone(o.Devices)), []string{Provider}) { // a peer needs a row to stand beside
		b.Devices = []string{Provider, device.CPU}
	}
	chosenModels, err := b.chooseModels()
	if err != nil {
		return b.table, fmt.Errorf("bench: %w", err)
	}
	defer func() {
		for _, d := range b.devices {
			d.Close()
		}
	}()
	err = b.openDevices()
	if err != nil {
		return b.table, err
	}
	for _, k := range gpu.All() {
		if len(o.Kernels) > 0 && !slices.Contains(o.Kernels, k.Name) {
			continue
		}
		jobs := sizedJobs(k, o.Sizes)
		if len(o.Sizes) == 0 {
			jobs = gpuJobs(k)
		}
		for _, job := range jobs {
			err = b.Context.Err()
			if err == nil {
				err = b.run(k, job)
			}
			if err != nil {
				return b.table, fmt.Errorf("bench: %s: %w", k.Name, err)
			}
		}
	}
	for _, name := range chosenModels {
		if err := b.runModel(name); err != nil {
			return b.table, fmt.Errorf("bench: %s: %w", name, err)
		}
	}
	if len(b.table.Rows) == 0 {
		return b.table, fmt.Errorf("bench: %s may run none of these kernels%s", strings.Join(o.Devices, ", "), b.table.whyExcluded())
	}
	b.table.Crossovers = crossovers(b.table.Rows)
	return b.table, nil
}

type gpuBench struct {
	GPUOptions
	devices  []device.Device
	provider providerState
	table    GPUTable
}

// run adds the rows of one job.
func (b *gpuBench) run(k gpu.Kernel, job gpuJob) error {
	work, err := k.Work(job.input)
	if err != nil {
		return err
	}
	blank := GPURow{Kernel: k.Name, Size: job.size, Shape: shapeOf(k.Name, job.input), Work: work, Unit: k.Unit, Sized: job.sized}
	firstRow, firstPeer := len(b.table.Rows), len(b.table.Peers)

	want, err := b.timeReference(k, job.input, blank)
	if err != nil {
		return err
	}
	moved := len(job.input) + len(want)

	for _, d := range b.devices {
		info := d.Info()
		for _, single := range job.coreLimits() {
			if !d.Has(k.Name) || single && info.Kind != device.CPU {
				continue
			}
			row, got := blank, []byte(nil)
			row.Device, row.Adapter, row.Backend, row.Software = info.Kind, info.Adapter, info.Backend, info.Software
			own, _ := d.(clocked)
			err := row.time(b.Least, single, own.clock, func() (err error) { got, err = d.Do(k.Name, job.input); return err })
			if err != nil {
				return fmt.Errorf("%s: %w", row.Device, err)
			}
			row.Equal = bytes.Equal(got, want)
			row.Close = !row.Equal && info.Inexact && k.Floats && k.Close(job.input, got, want)
			row.Declined = info.Inexact && k.Floats && !runner.MayRound(k.Name, job.input)
			if shaders, ok := d.(shaderDevice); ok {
				row.Variant = shaders.Variant(k.Name)
				if row.Phases, err = b.timePhases(shaders, own.clock, k.Name, job.input, got); err != nil {
					return fmt.Errorf("%s: %w", row.Device, err)
				}
			}
			b.add(&b.table.Rows, k, moved, row)
		}
	}
	if err := b.compareWithCPU(b.table.Rows[firstRow:], job.input); err != nil {
		return err
	}
	for _, single := range job.coreLimits() {
		for _, library := range b.libraries(single) {
			row := blank
			row.Device, row.Adapter = library.name, library.version
			if ok, err := b.timePeer(&row, library, single, job.input, want); err != nil {
				return fmt.Errorf("%s: %w", library.name, err)
			} else if ok {
				b.add(&b.table.Peers, k, moved, row)
			}
		}
	}
	setRatios(b.table.Rows[firstRow:], b.table.Peers[firstPeer:])
	return b.timeProviderPeer(k, blank, job.input, want, b.table.Rows[firstRow:])
}

// timeReference returns the right output of a job. It adds the reference's row, unless the options name the devices.
func (b *gpuBench) timeReference(k gpu.Kernel, input []byte, row GPURow) (want []byte, err error) {
	compute := func() (err error) {
		want, _, err = k.Reference(input)
		return err
	}
	if len(b.Devices) > 0 {
		err = compute()
		return want, err
	}
	row.Device = reference
	row.Equal = true
	err = row.time(b.Least, false, nil, compute)
	if err == nil {
		b.add(&b.table.Rows, k, len(input)+len(want), row)
	}
	return want, err
}

func (b *gpuBench) libraries(single bool) []library {
	if len(b.Devices) > 0 {
		return nil
	}
	if slices.Contains(b.table.Missing, device.ONNX) {
		return []library{gonumLibrary()}
	}
	threads := b.table.Cores
	if single {
		threads = 1
	}
	return []library{gonumLibrary(), ortLibrary(threads)}
}

// timePeer times a library's version of the row's kernel, if it has one. A result that is not close to the reference is
// an error, since a ratio to some other computation would mean nothing.
func (b *gpuBench) timePeer(row *GPURow, l library, single bool, input, want []byte) (ok bool, err error) {
	prepare := l.operations[row.Kernel]
	if prepare == nil {
		return false, nil
	}
	p, err := prepare(input)
	if err != nil {
		return false, err
	}
	if p.release != nil {
		defer p.release()
	}
	if err := row.time(b.Least, single, nil, p.run); err != nil {
		return false, err
	}
	got := p.output()
	row.Operation, row.Equal = p.operation, bytes.Equal(got, want)
	if !row.Equal && (p.close == nil || len(got) != len(want) || !p.close(got, want)) {
		return false, fmt.Errorf("the result of %s is not close to the reference", p.operation)
	}
	return true, nil
}

// add sets a row's rates and appends it. moved is the size of the job's input and output.
func (b *gpuBench) add(rows *[]GPURow, k gpu.Kernel, moved int, r GPURow) {
	amount := float64(r.Work)
	switch {
	case k.Name == gpu.PrefixSum || k.Name == gpu.Histogram:
		amount, r.RateUnit = float64(moved), "GB/s"
	case k.Unit == "multiply-adds" && k.Floats:
		amount, r.RateUnit = 2*amount, "GFLOP/s"
	case k.Unit == "multiply-adds":
		amount, r.RateUnit = 2*amount, "GOP/s"
	default:
		r.RateUnit = "GOP/s"
	}
	if r.Median > 0 { // a coarse clock may not have advanced
		r.Rate = amount / r.Median / 1e9
	}
	if p := &r.Phases; p.Compute > 0 {
		adapter := b.table.adapter(r.Device)
		p.Rate = amount / p.Compute / 1e9
		p.GBPS = float64(moved) / p.Compute / 1e9
		p.OfBandwidth = shareOf(p.GBPS, adapter.PeakGBPS)
		if k.Unit == "multiply-adds" {
			p.OfArithmetic = shareOf(p.Rate, adapter.PeakGFLOPS)
		}
	}
	*rows = append(*rows, r)
	if b.Progress != nil {
		b.Progress(r)
	}
}

// setRatios compares each row of a job with the libraries' rows that have the same limit on cores.
func setRatios(rows, peers []GPURow) {
	for _, p := range slices.Concat(rows, peers) {
		for i := range rows {
			r := &rows[i]
			if r.single() != p.single() || r.Device == p.Device || r.Median == 0 {
				continue
			}
			switch p.Device {
			case gonumName, gonumName + oneCore:
				r.VsGonum = p.Median / r.Median
			case ortName, ortName + oneCore:
				r.VsONNX = p.Median / r.Median
			}
		}
	}
}

// time runs a job once to warm up, then at least three times and for at least the given time. If single is set, it limits
// Go to one core and reads the process's CPU time, to which other processes add nothing. Otherwise it reads the
// given clock, or wall time if that is nil.
func (r *GPURow) time(least time.Duration, single bool, clock func() time.Duration, job func() error) error {
	if clock == nil {
		clock = wallClock()
	}
	runtime.GC() // so that this row does not pay for the garbage of the one before
	if single {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
		r.Device, clock = r.Device+oneCore, cpuTime
	}
	var took []time.Duration
	warmUps, err := repeatJob(least, func() (time.Duration, error) {
		start := clock()
		err := job()
		took = append(took, clock()-start)
		return took[len(took)-1], err
	})
	if err != nil {
		return err
	}
	took = took[warmUps:]
	r.Runs, r.Median, r.Least = len(took), medianSeconds(took), slices.Min(took).Seconds()
	r.Spread = spreadOf(took)
	return nil
}

// repeatJob calls once to warm up, then at least three times and for at least the given time. A slow first call is the only
// one, and is no warm-up.
func repeatJob(least time.Duration, once func() (time.Duration, error)) (warmUps int, err error) {
	first, err := once()
	if first >= slowRun {
		return 0, err
	}
	for start, runs := time.Now(), 0; err == nil && (runs < 3 || time.Since(start) < least && runs < 1000); runs++ {
		_, err = once()
	}
	return 1, err
}

func wallClock() func() time.Duration {
	begun := time.Now()
	return func() time.Duration { return time.Since(begun) }
}

func spreadOf(took []time.Duration) Spread {
	sorted := slices.Sorted(slices.Values(took))
	return Spread{sorted[percentileIndex(len(sorted), 10)].Seconds(), sorted[percentileIndex(len(sorted), 90)].Seconds()}
}

func medianSeconds(took []time.Duration) float64 {
	return slices.Sorted(slices.Values(took))[len(took)/2].Seconds()
}
