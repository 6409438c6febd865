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
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// GPUOptions configures GPU.
type GPUOptions struct {
	Least    time.Duration // minimum time for which a row repeats its kernel; 0 means 300 ms
	Progress func(GPURow)  // called after each row
	Kernels  []string      // what to time, of GPUKernels and Extensions; none means all kernels, and the models that are downloaded

	// Devices are the only ones to time, of GPUDevices. None means all native ones that are available, beside the reference
	// and the libraries.
	Devices []string
	Browser bool  // also time the device Browser
	Sizes   []int // numbers in an input, or messages, texts or tokens, each lowered to a kernel's limit; none means the customary jobs
	// Shapes are jobs of the matrix products, and of cosine.topk if Kernels names it. Without Sizes, they are the only jobs.
	Shapes []gpu.Shape

	Variant string // the only shader variant to try, as in device.Options; empty means the fastest that passes the self-test
	Adapter string // the WebGPU adapter, as in device.Options

	// Extensions adds its compute kernels. The program must call device.ServeIfWorker to have them timed on a GPU.
	Extensions scenarios.Extensions

	Context context.Context // cancelling it ends the benchmark with an error; may be nil
}

const (
	reference = "reference"
	// oneCore ends the name of a device or library that is limited to one core. Its rows hold CPU time.
	oneCore = "-1core"
	// kept ends the name of a device whose rows find the job's operand already there.
	kept = "-kept"
)

// GPU times every compute kernel on the reference and on each available device, and compares their outputs. It also times
// gonum and ONNX Runtime where they have the operation, and the pretrained models. It changes GOMAXPROCS while it times a row on one core.
// If a device's output differs, it returns the whole table and an error that is ErrMismatch.
func GPU(o GPUOptions) (GPUTable, error) {
	b := gpuBench{GPUOptions: o}
	b.Context = cmp.Or(o.Context, context.Background())
	b.Least = cmp.Or(o.Least, 300*time.Millisecond)
	b.table = GPUTable{Go: runtime.Version(), Arch: runtime.GOOS + "/" + runtime.GOARCH, Cores: runtime.GOMAXPROCS(0)}
	var err error
	if b.kernels, err = spec.KernelSet(o.Extensions); err != nil {
		return b.table, fmt.Errorf("bench: %w", err)
	}
	for _, name := range o.Kernels {
		if !slices.Contains(b.kernels.Names(), name) && !isModel(name) {
			return b.table, fmt.Errorf("bench: there is no kernel %q", name)
		}
	}
	if err := device.CheckVariant(o.Variant); err != nil {
		return b.table, fmt.Errorf("bench: %w", err)
	}
	if err := o.CheckShapes(); err != nil {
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
	if err = cmp.Or(b.kernels.Err(), err); err != nil {
		return b.table, err
	}
	for _, k := range b.kernels.All() {
		if !o.wants(k.Name) {
			continue
		}
		for job := range o.jobs(k) {
			err = b.Context.Err()
			if err == nil {
				err = b.run(k, job)
			}
			if fault := b.kernels.Err(); fault != nil {
				return b.table, fault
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
	b.table.Crossovers = crossovers(b.table.Rows)
	if err := b.wrongShader(); err != nil {
		return b.table, err
	}
	if len(b.table.Rows) == 0 {
		return b.table, fmt.Errorf("bench: %s may run none of these kernels%s", strings.Join(o.Devices, ", "), b.table.whyExcluded())
	}
	return b.table, b.table.differences()
}

func (o GPUOptions) wants(kernel string) bool {
	return len(o.Kernels) == 0 || slices.Contains(o.Kernels, kernel)
}

// wrongShader returns an error if a Custom kernel lacks a device's rows because it failed the self-test.
func (b *gpuBench) wrongShader() error {
	for _, d := range b.devices {
		for _, k := range b.kernels.Custom() {
			if info := d.Info(); b.wants(k.Name) && info.Excludes(k.Name) {
				why, _, _ := strings.Cut(info.SelfTest, ";")
				return mismatch(fmt.Sprintf("correct the WGSL of %s, or widen its Compare: the self-test of %s says: %s", k.Name, info.Kind, why))
			}
		}
	}
	return nil
}

// differences returns an error that names the rows with a wrong output, if there are any.
func (t GPUTable) differences() error {
	var names []string
	for _, r := range where(t.Rows, GPURow.differs) {
		names = append(names, fmt.Sprintf("%s of %s on %s", r.Kernel, r.jobName(), r.Device))
	}
	if len(names) == 0 {
		return nil
	}
	return mismatch("a result differs from the reference: " + strings.Join(names, ", "))
}

type gpuBench struct {
	GPUOptions
	kernels  *gpu.Set
	devices  []device.Device
	provider providerState
	table    GPUTable
}

// run adds the rows of one job.
func (b *gpuBench) run(k gpu.Kernel, job gpuJob) error {
	k, _ = b.kernels.FindLarge(k.Name)
	in, err := k.Parse(job.input)
	if err != nil {
		return err
	}
	blank := GPURow{Kernel: k.Name, Size: job.size, Dims: job.dims, Shape: shapeOf(k.Name, in.Fields), Work: in.Work, Unit: k.Unit, Sized: job.sized}
	firstRow, firstPeer := len(b.table.Rows), len(b.table.Peers)

	want, err := b.timeReference(k, job.input, blank)
	if err != nil {
		return err
	}
	moved := len(job.input) + len(want.output)

	for _, d := range b.devices {
		if !d.Has(k.Name) {
			continue
		}
		rows, err := b.timeDevice(d, k, job, blank, want)
		if err != nil {
			return fmt.Errorf("%s: %w", d.Info().Kind, err)
		}
		for _, row := range rows {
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
			if ok, err := b.timePeer(&row, library, single, job.input, want.output); err != nil {
				return fmt.Errorf("%s: %w", library.name, err)
			} else if ok {
				b.add(&b.table.Peers, k, moved, row)
			}
		}
	}
	setRatios(b.table.Rows[firstRow:], b.table.Peers[firstPeer:])
	return b.timeProviderPeer(k, blank, job.input, want.output, b.table.Rows[firstRow:])
}

// timeDevice returns a device's rows of one job: for the CPU perhaps also on one core, and for shaders also with the operand kept.
func (b *gpuBench) timeDevice(d device.Device, k gpu.Kernel, job gpuJob, row GPURow, want expected) (rows []GPURow, err error) {
	info := d.Info()
	row.Device, row.Adapter, row.Backend, row.Software = info.Kind, info.Adapter, info.Backend, info.Software
	row.Declined = info.IsInexact(k.Name) && !runner.MayRound(k, job.input)
	mayRound := info.IsInexact(k.Name) || k.Compare.Tolerance > 0
	add := func(r GPURow, got []byte) {
		r.Equal = want.isEqual(got)
		r.Close = !r.Equal && mayRound && k.Close(job.input, got, want.output)
		rows = append(rows, r)
	}
	shaders, runsShaders := d.(shaderDevice)
	if !runsShaders {
		for _, single := range job.coreLimits() {
			if single && info.Kind != device.CPU {
				continue
			}
			r, got := row, []byte(nil)
			if err := r.time(b.Least, single, nil, func() (err error) { got, err = d.Do(k.Name, job.input); return err }); err != nil {
				return nil, err
			}
			add(r, got)
		}
		return rows, nil
	}
	jobs, err := shaderJobs(k, job.input)
	if err != nil {
		return nil, err
	}
	for _, j := range jobs {
		r := row
		got, err := b.timeShaders(&r, shaders, j)
		if err != nil {
			return nil, err
		}
		add(r, got)
	}
	return rows, nil
}

// timeReference returns the right output of a job. It adds the reference's row, unless the options name the devices or the job
// is too large for the reference.
func (b *gpuBench) timeReference(k gpu.Kernel, input []byte, row GPURow) (want expected, err error) {
	if isProduct(k.Name) && row.Work > maxReferenceWork {
		return expectLargeProduct(k, input)
	}
	compute := func() (err error) {
		want.output, _, err = k.Reference(input)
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
		b.add(&b.table.Rows, k, len(input)+len(want.output), row)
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
