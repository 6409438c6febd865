package bench

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// GPURow is one kernel on one device, or in one library, at one size.
type GPURow struct {
	Device  string  `json:"device"` // it ends in -1core if the row is limited to one core and holds CPU time, and in -kept if the operand was there
	Adapter string  `json:"adapter"`
	Kernel  string  `json:"kernel"`
	Size    int     `json:"size"` // numbers, or messages, texts or tokens
	Work    uint64  `json:"work"`
	Unit    string  `json:"unit"`
	Runs    int     `json:"runs"`
	Median  float64 `json:"median_s"`
	Least   float64 `json:"least_s"`
	Equal   bool    `json:"equal"` // the output equals the reference bit for bit

	Spread Spread `json:"spread,omitzero"`

	Dims      string  `json:"dims,omitempty"`      // the job's gpu.Shape, if it is one of GPUOptions.Shapes
	Shape     string  `json:"shape,omitempty"`     // the input's dimensions, in words
	Backend   string  `json:"backend,omitempty"`   // such as AVX2 or Vulkan
	Software  bool    `json:"software,omitempty"`  // the adapter is a software renderer
	Operation string  `json:"operation,omitempty"` // what a library was asked to run
	Rate      float64 `json:"rate,omitempty"`      // at the median time
	RateUnit  string  `json:"rate_unit,omitempty"` // GFLOP/s, GOP/s or GB/s
	VsGonum   float64 `json:"vs_gonum,omitempty"`  // gonum's median time divided by this row's
	VsONNX    float64 `json:"vs_onnx,omitempty"`   // ONNX Runtime's median time divided by this row's

	VsProvider float64 `json:"vs_onnx_webgpu,omitempty"` // the median time of the WebGPU provider's MatMul divided by this row's
	VsOneCore  float64 `json:"vs_one_core,omitempty"`    // a model's median time on one core divided by this row's

	Sized    bool `json:"sized,omitempty"`    // the input is that of --size, and not the customary one of that size
	Close    bool `json:"close,omitempty"`    // a device's output is not equal, but differs only by rounding
	Declined bool `json:"declined,omitempty"` // the device rounds differently, so a node would give this job to its CPU

	// Only the devices that run shaders have these.
	Variant string    `json:"variant,omitempty"` // of the kernel's shader
	VsCPU   float64   `json:"vs_cpu,omitempty"`  // the median time of the device cpu divided by this row's
	Phases  GPUPhases `json:"phases,omitzero"`
}

// Spread holds two percentiles of the times of a job's runs. With fewer than ten runs, they are the least and the greatest.
type Spread struct {
	P10 float64 `json:"p10_s"`
	P90 float64 `json:"p90_s"`
}

func (r GPURow) single() bool { return strings.HasSuffix(r.Device, oneCore) }

func (r GPURow) isKept() bool { return strings.HasSuffix(r.Device, kept) }

// hardware returns the kind of a row's device.
func (r GPURow) hardware() string { return strings.TrimSuffix(r.Device, kept) }

// jobName tells apart the jobs of a kernel.
func (r GPURow) jobName() string { return cmp.Or(r.Dims, fmt.Sprint(r.Size)) }

// withSpread formats a median in milliseconds, followed by half of the distance between its percentiles as a share of it.
func withSpread(median float64, s Spread) string {
	share := ""
	if s.P90 > s.P10 && median > 0 { // one run has no spread
		share = fmt.Sprintf("±%.0f%%", min(50*(s.P90-s.P10)/median, 999))
	}
	return fmt.Sprintf("%s %-5s", significant(1e3*median), share)
}

// GPUTable is one run of the benchmark.
type GPUTable struct {
	Go   string   `json:"go"`
	Arch string   `json:"arch"`
	Rows []GPURow `json:"rows"`

	Cores   int      `json:"cores,omitempty"`
	Peers   []GPURow `json:"peers,omitempty"`   // gonum and ONNX Runtime, whose results are equal or close; baselines omit them
	Missing []string `json:"missing,omitempty"` // the kinds of device that could not be opened
	Skipped []string `json:"skipped,omitempty"` // why models, or the WebGPU provider, were not timed

	Adapters   []GPUAdapter   `json:"adapters,omitempty"`
	Crossovers []GPUCrossover `json:"crossovers,omitempty"`
}

// GPUAdapter describes a device that runs shaders.
type GPUAdapter struct {
	Device   string `json:"device"`
	Adapter  string `json:"adapter"`
	SelfTest string `json:"self_test"`
	Exact    bool   `json:"exact"`              // every kernel passed the self-test bit for bit
	Excluded string `json:"excluded,omitempty"` // the kernels that failed it even with a tolerance, and have no rows

	PeakGFLOPS float64 `json:"peak_gflops,omitempty"`   // of f32 multiply-adds
	PeakGBPS   float64 `json:"peak_gb_per_s,omitempty"` // read and written by a copy
	PeakError  string  `json:"peak_error,omitempty"`    // why a peak is missing
}

// adapter returns the entry of a device, or the zero value.
func (t GPUTable) adapter(kind string) GPUAdapter {
	for _, a := range t.Adapters {
		if a.Device == strings.TrimSuffix(kind, kept) {
			return a
		}
	}
	return GPUAdapter{}
}

// whyExcluded continues an error with the self-tests that excluded kernels, and with what was skipped.
func (t GPUTable) whyExcluded() (text string) {
	for _, a := range t.Adapters {
		if a.Excluded != "" {
			text += "; the self-test of " + a.Device + " says: " + a.SelfTest
		}
	}
	for _, note := range t.Skipped {
		text += "; " + note
	}
	return text
}

// String formats the table in at most 100 columns, with a block for each job.
func (t GPUTable) String() string {
	var b strings.Builder
	const columns = "%-16s %15s %10s %5s %8s %-7s %9s %9s  %s\n"
	line := func(r GPURow, unequal string) {
		bits := "equal"
		if r.Close {
			bits = "close"
		} else if !r.Equal {
			bits = unequal
		}
		fmt.Fprintf(&b, columns, "    "+r.Device, withSpread(r.Median, r.Spread), significant(1e3*r.Least), fmt.Sprint(r.Runs),
			significant(r.Rate), r.RateUnit, speedRatio(r.VsGonum), speedRatio(r.VsONNX), bits)
	}
	kernelRows := where(t.Rows, func(r GPURow) bool { return !r.ofModel() })
	for rest, kernel := kernelRows, ""; len(rest) > 0; {
		job := rest[0]
		ofJob := func(r GPURow) bool { return r.Kernel == job.Kernel && r.jobName() == job.jobName() }
		if job.Kernel != kernel {
			if kernel != "" {
				b.WriteString("\n")
			}
			kernel = job.Kernel
			fmt.Fprintf(&b, columns, kernel, "median ms      ", "min ms", "runs", "rate", "", "vs gonum", "vs onnx", "bits")
		}
		fmt.Fprintf(&b, "  %s\n", strings.TrimSuffix(fmt.Sprintf("size %s: %s", job.jobName(), job.Shape), ": "))
		for ; len(rest) > 0 && ofJob(rest[0]); rest = rest[1:] {
			line(rest[0], "DIFFER")
		}
		for _, p := range t.Peers {
			if ofJob(p) {
				line(p, "close")
			}
		}
		for _, r := range kernelRows {
			if ofJob(r) && r.Variant != "" && r.VsProvider > 0 {
				fmt.Fprintf(&b, "    %s has %s the speed of %s\n", r.Device, speedRatio(r.VsProvider), Provider)
			}
		}
		if len(rest) == 0 || rest[0].Kernel != kernel {
			t.writePhases(&b, kernel)
		}
	}
	t.writeModels(&b)
	b.WriteString("\n")
	for _, note := range slices.Concat(t.notes(), t.verdicts()) {
		writeWrapped(&b, "", note)
	}
	return b.String()
}

// writeWrapped writes a sentence in lines of at most 100 columns, and indents those that continue it.
func writeWrapped(b *strings.Builder, indent, text string) {
	line := indent
	for i, word := range strings.Fields(text) {
		switch {
		case i == 0:
			line += word
		case utf8.RuneCountInString(line+" "+word) > 100:
			b.WriteString(line + "\n")
			line = indent + "  " + word
		default:
			line += " " + word
		}
	}
	b.WriteString(line + "\n")
}

// verdicts says of each adapter what its peaks are, and whether it is exact.
func (t GPUTable) verdicts() (lines []string) {
	for _, a := range t.Adapters {
		if a.PeakError != "" {
			lines = append(lines, a.Device+": its peaks could not be measured: "+a.PeakError)
		} else {
			lines = append(lines, fmt.Sprintf("%s peaks at %s GFLOP/s of f32 arithmetic and %s GB/s of memory bandwidth", a.Device, significant(a.PeakGFLOPS), significant(a.PeakGBPS)))
		}
		unequal := where(t.Rows, func(r GPURow) bool { return r.hardware() == a.Device && !r.Equal })
		wrong := where(unequal, GPURow.differs)
		switch {
		case len(wrong) > 0:
			r := wrong[0]
			lines = append(lines, fmt.Sprintf("%s is NOT exact: it passed the self-test, but %s differs from the reference at size %s; do not use it for runs", a.Device, r.Kernel, r.jobName()))
		case !a.Exact:
			lines = append(lines, a.Device+" is NOT exact, so a run takes the CPU's results for the kernels that are not bit for bit; self-test: "+a.SelfTest)
		case len(unequal) > 0:
			lines = append(lines, fmt.Sprintf("%s is NOT exact: its self-test was bit for bit, but %s is only within its tolerance at size %s", a.Device, unequal[0].Kernel, unequal[0].jobName()))
		default:
			lines = append(lines, a.Device+" is exact: the self-test and all of its rows have the reference's bits")
		}
	}
	return lines
}

// notes names the devices and libraries, and says how to read the table.
func (t GPUTable) notes() (notes []string) {
	add := func(note string) {
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	all := slices.Concat(t.Rows, t.Peers)
	for _, r := range all {
		if r.Adapter == "" || r.single() || r.isKept() {
			continue
		}
		note := r.Device + ": " + r.Adapter
		if r.Device == device.CPU && r.Backend != "" {
			note += ", with " + r.Backend
		} else if r.Device == device.CPU {
			note += ", without vector instructions"
		}
		add(note)
		if r.Software {
			add(r.Device + " is a software renderer: it runs on the CPU, so its rows say nothing about a real GPU")
		}
		if r.Declined || r.Close && !r.ofModel() {
			add(r.Device + " rounds " + r.Kernel + " differently, which a node allows only with a tolerance and an input above 32 KiB")
		}
		if r.Device == Browser {
			add("browser rows are timed in the page; lowering a job is added at its native speed")
		}
	}
	for _, r := range t.Rows {
		switch {
		case r.Phases.Runs == 0:
		case !r.Phases.Timestamps:
			add(r.hardware() + ": the phases on the device are timed by waiting for each, which adds its latency")
		case r.hardware() == Browser:
			add("browser: the compute phase is from timestamps; upload and readback are timed by waiting")
		default:
			add(r.hardware() + ": upload, compute and readback are from the device's timestamps")
		}
		if r.isKept() {
			add("kept rows find the operand on the device: a product's right factor, or the vectors of cosine.topk")
		}
		if isProduct(r.Kernel) && r.Work > maxReferenceWork {
			add("a product larger than a task's is compared with the CPU device, and a sample of it with the reference")
		}
	}
	if len(t.Adapters) > 0 {
		add("phases have runs of their own; host is validating, copying and encoding; waking up is in none")
	}
	add("± is half of the distance from the 10th to the 90th percentile of the runs")
	for _, kind := range t.Missing {
		add(kind + ": not available; lgos-sim devices says why")
	}
	notes = append(notes, t.Skipped...)
	if len(t.Peers) > 0 {
		add("a ratio above 1× is faster than the library; libraries are timed on inputs decoded beforehand")
	}
	if slices.ContainsFunc(all, GPURow.single) {
		add(fmt.Sprintf("%s rows are CPU time on one core; the rest is wall time on %s", oneCore, plural.Count(t.Cores, "core")))
	}
	add(fmt.Sprintf("devices' times include decoding, validation and transfers; %s, %s", t.Go, t.Arch))
	return notes
}

// significant formats a positive number with three significant digits, or all those before the point.
func significant(v float64) string {
	decimals := 0
	for limit := 100.0; v < limit && decimals < 5; limit /= 10 {
		decimals++
	}
	return fmt.Sprintf("%.*f", decimals, v)
}

func speedRatio(v float64) string {
	if v == 0 {
		return ""
	}
	return significant(v) + "×"
}

// JSON returns the table in its file format.
func (t GPUTable) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(t, "", "  ")
	return append(b, '\n'), err
}
