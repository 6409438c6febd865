package bench

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// GPUPhases says where the time of a job goes on a device that runs shaders. Each time is a median. The runs wait after
// every phase, so the four may add up to more than the row's time.
type GPUPhases struct {
	Runs       int     `json:"runs"`
	Upload     float64 `json:"upload_s"`
	Compute    float64 `json:"compute_s"`
	Readback   float64 `json:"readback_s"`
	Other      float64 `json:"other_s"`              // validating, lowering, encoding, and the pipe to the worker
	Timestamps bool    `json:"timestamps,omitempty"` // Compute is from timestamp queries, and not the wait for the pass

	UploadSpread   Spread `json:"upload_spread,omitzero"`
	ComputeSpread  Spread `json:"compute_spread,omitzero"`
	ReadbackSpread Spread `json:"readback_spread,omitzero"`
	OtherSpread    Spread `json:"other_spread,omitzero"`

	Rate         float64 `json:"rate,omitempty"`               // of the compute phase, in the row's RateUnit
	OfArithmetic float64 `json:"of_peak_arithmetic,omitempty"` // Rate as a share of the adapter's peak, for kernels of multiply-adds
	GBPS         float64 `json:"gb_per_s,omitempty"`           // the input and the output, counted once, over the compute phase
	OfBandwidth  float64 `json:"of_peak_bandwidth,omitempty"`  // GBPS as a share of the adapter's peak
}

// timePhases repeats a job whose output must be want. The clock is as for GPURow.time.
func (b *gpuBench) timePhases(d shaderDevice, clock func() time.Duration, kernel string, input, want []byte) (GPUPhases, error) {
	if clock == nil {
		clock = wallClock()
	}
	var upload, compute, readback, other []time.Duration
	timestamps := true
	warmUps, err := repeatJob(b.Least, func() (time.Duration, error) {
		start := clock()
		got, p, err := d.Time(kernel, input)
		whole := clock() - start
		if err == nil && !bytes.Equal(got, want) {
			err = errors.New("two runs of one job gave different outputs")
		}
		upload = append(upload, p.Upload)
		compute = append(compute, p.Compute)
		readback = append(readback, p.Readback)
		other = append(other, max(whole-p.Upload-p.Compute-p.Readback, 0))
		timestamps = timestamps && p.Timestamps
		return whole, err
	})
	if err != nil {
		return GPUPhases{}, err
	}
	return GPUPhases{
		Runs: len(upload) - warmUps, Timestamps: timestamps,
		Upload: medianSeconds(upload[warmUps:]), Compute: medianSeconds(compute[warmUps:]),
		Readback: medianSeconds(readback[warmUps:]), Other: medianSeconds(other[warmUps:]),
		UploadSpread: spreadOf(upload[warmUps:]), ComputeSpread: spreadOf(compute[warmUps:]),
		ReadbackSpread: spreadOf(readback[warmUps:]), OtherSpread: spreadOf(other[warmUps:]),
	}, nil
}

// shareOf returns 0 for a peak that was not measured.
func shareOf(rate, peak float64) float64 {
	if peak == 0 {
		return 0
	}
	return rate / peak
}

// writePhases writes a kernel's phases and its crossover, for each device that runs shaders.
func (t GPUTable) writePhases(b *strings.Builder, kernel string) {
	const columns = "%11s %9s %9s %9s %9s %9s %8s %9s %8s %9s\n"
	for _, a := range t.Adapters {
		rows := slices.DeleteFunc(slices.Clone(t.Rows), func(r GPURow) bool { return r.Device != a.Device || r.Kernel != kernel })
		if len(rows) == 0 {
			continue
		}
		fmt.Fprintf(b, "  %s, variant %s: the phases in ms, and the rates of the compute phase\n", a.Device, rows[0].Variant)
		unit, ofPeak := rows[0].RateUnit, "of peak"
		if rows[0].Phases.OfArithmetic == 0 {
			ofPeak = ""
		}
		if unit == "GB/s" { // it has a column of its own
			unit = ""
		}
		fmt.Fprintf(b, columns, "size", "upload", "compute", "readback", "other", unit, ofPeak, "GB/s", "of peak", "vs cpu")
		for _, r := range rows {
			p := r.Phases
			rate := ""
			if unit != "" {
				rate = significant(p.Rate)
			}
			fmt.Fprintf(b, columns, fmt.Sprint(r.Size), significant(1e3*p.Upload), significant(1e3*p.Compute), significant(1e3*p.Readback),
				significant(1e3*p.Other), rate, percentOfPeak(p.OfArithmetic), significant(p.GBPS), percentOfPeak(p.OfBandwidth), speedRatio(r.VsCPU))
		}
		for _, c := range t.Crossovers {
			if c.Device == a.Device && c.Kernel == kernel {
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
		d := device.NewCPU()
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
