package bench

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// GPUPhases says where the time of a job goes on a device that runs shaders. Each time is a median, and each is
// measured by itself, so the four need not add up to the row's time. See device.Phases.
type GPUPhases struct {
	Runs       int     `json:"runs"`
	Upload     float64 `json:"upload_s"`
	Compute    float64 `json:"compute_s"`
	Readback   float64 `json:"readback_s"`
	Host       float64 `json:"other_s"`              // validating, lowering, encoding, and copying in the host's memory
	Timestamps bool    `json:"timestamps,omitempty"` // Compute is from timestamp queries, and not the wait for the pass

	UploadSpread   Spread `json:"upload_spread,omitzero"`
	ComputeSpread  Spread `json:"compute_spread,omitzero"`
	ReadbackSpread Spread `json:"readback_spread,omitzero"`
	HostSpread     Spread `json:"other_spread,omitzero"`

	Rate         float64 `json:"rate,omitempty"`               // of the compute phase, in the row's RateUnit
	OfArithmetic float64 `json:"of_peak_arithmetic,omitempty"` // Rate as a share of the adapter's peak, for kernels of multiply-adds
	GBPS         float64 `json:"gb_per_s,omitempty"`           // the input and the output, counted once, over the compute phase
	OfBandwidth  float64 `json:"of_peak_bandwidth,omitempty"`  // GBPS as a share of the adapter's peak
}

// shaderJobs returns the job of an input and, if its kernel has an operand, the same job with that operand kept.
func shaderJobs(k gpu.Kernel, input []byte) ([]device.Job, error) {
	jobs := []device.Job{{Kernel: k.Name, Input: input}}
	in, err := k.Parse(input)
	if err != nil || in.Operand == nil {
		return jobs, err
	}
	operand, err := device.NewOperand(k.Name, in.Operand)
	return append(jobs, device.Job{Kernel: k.Name, Input: input[:len(input)-len(in.Operand)], Operand: operand}), err
}

// timeShaders sets a row's time and phases, and returns the job's output.
func (b *gpuBench) timeShaders(row *GPURow, d shaderDevice, job device.Job) (got []byte, err error) {
	run := func() (err error) { got, _, err = d.Run(job); return err }
	if job.Operand != nil {
		row.Device += kept
		if err := run(); err != nil { // a slow job has no warm-up, which would upload the operand
			return nil, err
		}
	}
	row.Variant = d.Variant(job.Kernel, job.Input)
	own, _ := d.(clocked)
	if err := row.time(b.Least, false, own.clock, run); err != nil {
		return nil, err
	}
	row.Phases, err = b.timePhases(d, job, got)
	return got, err
}

// timePhases repeats a job whose output must be want.
func (b *gpuBench) timePhases(d shaderDevice, job device.Job, want []byte) (GPUPhases, error) {
	var host, upload, compute, readback []time.Duration
	timestamps := true
	job.Timed = true
	warmUps, err := repeatJob(b.Least, func() (time.Duration, error) {
		got, p, err := d.Run(job)
		if err == nil && !bytes.Equal(got, want) {
			err = errUnsteady
		}
		host = append(host, p.Host)
		upload = append(upload, p.Upload)
		compute = append(compute, p.Compute)
		readback = append(readback, p.Readback)
		timestamps = timestamps && p.Timestamps
		return p.Host + p.Upload + p.Compute + p.Readback, err
	})
	if err != nil {
		return GPUPhases{}, err
	}
	p := GPUPhases{Runs: len(upload) - warmUps, Timestamps: timestamps}
	summary := func(took []time.Duration) (float64, Spread) {
		return medianSeconds(took[warmUps:]), spreadOf(took[warmUps:])
	}
	p.Host, p.HostSpread = summary(host)
	p.Upload, p.UploadSpread = summary(upload)
	p.Compute, p.ComputeSpread = summary(compute)
	p.Readback, p.ReadbackSpread = summary(readback)
	return p, nil
}

const errUnsteady = mismatch("two runs of one job gave different outputs")

// shareOf returns 0 for a peak that was not measured.
func shareOf(rate, peak float64) float64 {
	if peak == 0 {
		return 0
	}
	return rate / peak
}

// writePhases writes a kernel's phases and its crossover, for each device that runs shaders.
func (t GPUTable) writePhases(b *strings.Builder, kernel string) {
	const times, rates = "%18s  %-13s %15s %15s %15s %15s\n", "%18s  %13s %8s %9s %8s %9s\n"
	for _, a := range t.Adapters {
		rows := where(t.Rows, func(r GPURow) bool { return r.hardware() == a.Device && r.Kernel == kernel })
		if len(rows) == 0 {
			continue
		}
		label := func(r GPURow) string {
			if r.isKept() {
				return "kept"
			}
			return r.jobName()
		}
		fmt.Fprintf(b, "  %s: the phases in ms\n", a.Device)
		fmt.Fprintf(b, times, "size", "variant", "host     ", "upload     ", "compute     ", "readback     ")
		for _, r := range rows {
			p := r.Phases
			fmt.Fprintf(b, times, label(r), r.Variant, withSpread(p.Host, p.HostSpread), withSpread(p.Upload, p.UploadSpread),
				withSpread(p.Compute, p.ComputeSpread), withSpread(p.Readback, p.ReadbackSpread))
		}
		unit, ofPeak := rows[0].RateUnit, "of peak"
		if rows[0].Phases.OfArithmetic == 0 {
			ofPeak = ""
		}
		if unit == "GB/s" { // it has a column of its own
			unit = ""
		}
		fmt.Fprintf(b, "  %s: the rates of the compute phase, and the speed of the whole job\n", a.Device)
		fmt.Fprintf(b, rates, "size", unit, ofPeak, "GB/s", "of peak", "vs cpu")
		for _, r := range rows {
			p := r.Phases
			rate := ""
			if unit != "" {
				rate = significant(p.Rate)
			}
			fmt.Fprintf(b, rates, label(r), rate, percentOfPeak(p.OfArithmetic), significant(p.GBPS), percentOfPeak(p.OfBandwidth), speedRatio(r.VsCPU))
		}
		for _, c := range t.Crossovers {
			if strings.TrimSuffix(c.Device, kept) == a.Device && c.Kernel == kernel {
				writeWrapped(b, "  ", c.String())
			}
		}
	}
}

func percentOfPeak(share float64) string {
	switch {
	case share == 0:
		return ""
	case share < 0.001:
		return "<0.1%"
	}
	return fmt.Sprintf("%.1f%%", 100*share)
}

// compareWithCPU sets VsCPU in the rows of one job. If none is the CPU's, it times the CPU without adding one.
func (b *gpuBench) compareWithCPU(rows []GPURow, input []byte) error {
	if !slices.ContainsFunc(rows, func(r GPURow) bool { return r.Variant != "" }) {
		return nil
	}
	var cpu GPURow
	if i := slices.IndexFunc(rows, func(r GPURow) bool { return r.Device == device.CPU }); i >= 0 {
		cpu = rows[i]
	} else {
		d := device.NewCPUWith(b.kernels)
		err := cpu.time(b.Least, false, nil, func() error { _, err := d.Do(rows[0].Kernel, input); return err })
		if err != nil {
			return fmt.Errorf("%s: %w", device.CPU, err)
		}
	}
	for i := range rows {
		if r := &rows[i]; r.Variant != "" && r.Median > 0 {
			r.VsCPU = cpu.Median / r.Median
		}
	}
	return nil
}
