package bench

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/engine"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// GPUKernels returns the values of GPUOptions.Kernels: the compute kernels, and the jobs of the pretrained models.
func GPUKernels() []string { return slices.Concat(gpu.Names(), gpu.ModelJobs()) }

func isModel(kernel string) bool { return slices.Contains(gpu.ModelJobs(), kernel) }

func (r GPURow) ofModel() bool { return isModel(r.Kernel) }

// namesOnlyModels reports whether the benchmark needs none of the devices that run compute kernels.
func (o GPUOptions) namesOnlyModels() bool {
	return len(o.Kernels) > 0 && len(where(o.Kernels, isModel)) == len(o.Kernels)
}

// includes reports whether the options ask for one of some devices, or for all.
func (o GPUOptions) includes(kinds ...string) bool {
	return len(o.Devices) == 0 || slices.ContainsFunc(kinds, func(kind string) bool { return slices.Contains(o.Devices, kind) })
}

// chooseModels returns the models to time. It downloads none: a model that this machine lacks is an error if the options
// name it, and otherwise a note.
func (b *gpuBench) chooseModels() (chosen []string, _ error) {
	named := len(b.Kernels) > 0
	wanted := where(gpu.ModelJobs(), func(job string) bool { return !named || slices.Contains(b.Kernels, job) })
	if len(wanted) == 0 || b.hasOnlyShapes() {
		return nil, nil
	}
	store, err := b.modelStore()
	if err != nil && named {
		return nil, fmt.Errorf("%s: %w", wanted[0], err)
	}
	if err != nil {
		b.skip("the models are not timed: %v", err)
		return nil, nil
	}
	if b.Browser || slices.Contains(b.Devices, Browser) {
		b.skip("the models are not timed in the browser")
	}
	var absent []string
	for _, job := range wanted {
		source, _ := modelstore.ForJob(job)
		switch err := store.Check(source); {
		case err == nil:
			chosen = append(chosen, job)
		case errors.Is(err, fs.ErrNotExist):
			absent = append(absent, job)
		case named:
			return nil, fmt.Errorf("%s: %w", job, err)
		default:
			b.skip("%s is not timed: %v", job, err)
		}
	}
	if len(absent) > 0 && named {
		return nil, fmt.Errorf("%s lacks a model: run lgos-sim models fetch %s", store.Folder, strings.Join(absent, " "))
	}
	if len(absent) > 0 {
		b.skip("not timed, since lgos-sim models fetch has not downloaded their models: %s", strings.Join(absent, ", "))
	}
	return chosen, nil
}

// modelStore returns the folder of models, or why they cannot be timed.
func (b *gpuBench) modelStore() (*modelstore.Store, error) {
	if !b.includes(device.CPU, device.ONNX, device.WebGPU, Provider) {
		return nil, errors.New("the browser's benchmark runs only compute kernels")
	}
	if why := models.RuledOut(); why != "" {
		return nil, errors.New(why)
	}
	if err := models.LoadLibrary(); err != nil {
		return nil, err
	}
	return modelstore.FromEnvironment("")
}

// modelRun is the benchmark of one model.
type modelRun struct {
	*gpuBench
	name string
	jobs []modelJob
	want [][]byte // the CPU's output for each job
	rows []GPURow
}

// runModel adds a model's rows: on all cores, on one, and on the provider. The CPU stands in where the provider cannot run.
func (b *gpuBench) runModel(name string) error {
	jobs, err := modelJobs(name, modelSizes(b.Sizes, len(b.Kernels) > 0))
	if err != nil {
		return err
	}
	m := &modelRun{gpuBench: b, name: name, jobs: jobs, want: make([][]byte, len(jobs))}
	timesCPU := b.includes(device.CPU, device.ONNX)
	if timesCPU {
		err = m.timeCPU()
	}
	if err == nil && b.includes(device.WebGPU, Provider) && b.hasProvider() {
		err = m.timeProvider()
	}
	if err == nil && !timesCPU && len(m.rows) == 0 {
		err = m.timeCPU()
	}
	if err != nil {
		return err
	}
	slices.SortStableFunc(m.rows, func(a, b GPURow) int { return cmp.Compare(a.Size, b.Size) })
	for _, ofJob := range groupBy(m.rows, func(r GPURow) int { return r.Size }) {
		setModelRatios(ofJob)
		b.table.Rows = append(b.table.Rows, ofJob...)
	}
	return nil
}

func (m *modelRun) timeCPU() error {
	for _, single := range []bool{false, true} {
		cores := m.table.Cores
		if single {
			cores = 1
		}
		model, err := engine.OpenCPU(m.Context, m.provider.options, m.name, cores)
		if err != nil {
			return err
		}
		err = m.timeJobs(model, GPURow{Device: ortName, Adapter: "ONNX Runtime " + models.Version()}, single)
		model.Close() // its threads would spin during the next row
		if err != nil {
			return err
		}
	}
	return nil
}

func (m *modelRun) timeProvider() error {
	model, err := engine.OpenWebGPU(m.Context, m.provider.options, m.name)
	if err != nil {
		return m.providerFailed(m.name, err)
	}
	defer model.Close()
	if m.want[0] == nil {
		if err := m.computeOnCPU(); err != nil {
			return err
		}
	}
	if err := m.timeJobs(model, m.onProvider(GPURow{}), false); err != nil {
		return m.providerFailed(m.name, err)
	}
	return nil
}

// computeOnCPU sets the right outputs without timing them.
func (m *modelRun) computeOnCPU() error {
	model, err := engine.OpenCPU(m.Context, m.provider.options, m.name, m.table.Cores)
	if err != nil {
		return err
	}
	defer model.Close()
	for i, job := range m.jobs {
		if m.want[i], err = model.Do(job.input); err != nil {
			return err
		}
	}
	return nil
}

// timeJobs adds a row for each job, like blank. The first model to run a job gives its right output.
func (m *modelRun) timeJobs(model engine.Model, blank GPURow, single bool) error {
	for i, job := range m.jobs {
		row := blank
		row.Kernel, row.Size, row.Shape, row.Unit, row.RateUnit = m.name, job.size, job.shape, "units", job.unit+"s/s"
		row.Work, _ = gpu.TextWork(m.name, job.input) // Do refuses an invalid input
		var got []byte
		do := func() (err error) {
			got, err = model.Do(job.input)
			return err
		}
		err := m.Context.Err()
		if err == nil && row.Device == Provider { // it may compile shaders for so long that the run would count as a slow job's only one
			err = do()
		}
		if err == nil {
			err = row.time(m.Least, single, nil, do)
		}
		if err != nil {
			return err
		}
		if m.want[i] == nil {
			m.want[i] = got
		}
		row.Equal = bytes.Equal(got, m.want[i])
		row.Close = !row.Equal && gpu.Embeds(m.name) && engine.EmbeddingDifference(got, m.want[i]) <= gpu.EmbeddingTolerance
		if row.Median > 0 {
			row.Rate = float64(job.size) / row.Median
		}
		m.rows = append(m.rows, row)
		if m.Progress != nil {
			m.Progress(row)
		}
	}
	return nil
}

// setModelRatios compares the rows of one job with those of the CPU.
func setModelRatios(rows []GPURow) {
	setRatios(rows, nil)
	for _, one := range where(rows, GPURow.single) {
		for i := range rows {
			if r := &rows[i]; !r.single() && r.Median > 0 {
				r.VsOneCore = one.Median / r.Median
			}
		}
	}
}

// writeModels writes a block for each model, as GPUTable.String does for the compute kernels.
func (t GPUTable) writeModels(b *strings.Builder) {
	const columns = "%-23s %9s %9s %5s %7s %-11s %8s %8s  %s\n"
	for _, ofModel := range groupBy(where(t.Rows, GPURow.ofModel), func(r GPURow) string { return r.Kernel }) {
		if b.Len() > 0 {
			b.WriteString("\n")
		}
		fmt.Fprintf(b, columns, ofModel[0].Kernel, "median ms", "min ms", "runs", "rate", "", "vs 1core", "vs onnx", "output")
		for _, ofJob := range groupBy(ofModel, func(r GPURow) int { return r.Size }) {
			fmt.Fprintf(b, "  size %d: %s\n", ofJob[0].Size, ofJob[0].Shape)
			for _, r := range ofJob {
				output := "equal"
				if r.Close {
					output = "close"
				} else if !r.Equal {
					output = "DIFFER"
				}
				fmt.Fprintf(b, columns, "    "+r.Device, significant(1e3*r.Median), significant(1e3*r.Least), fmt.Sprint(r.Runs),
					significant(r.Rate), r.RateUnit, speedRatio(r.VsOneCore), speedRatio(r.VsONNX), output)
			}
		}
	}
}
