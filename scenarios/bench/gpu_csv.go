package bench

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
)

// CSV returns one line for each row and each library's row. A time or rate that was not measured is empty.
func (t GPUTable) CSV() ([]byte, error) {
	var lines [][]string
	for _, r := range slices.Concat([]GPURow{{}}, t.Rows, t.Peers) {
		var line []string
		for _, c := range r.cells(t.adapter(r.Device)) {
			switch {
			case lines == nil:
				line = append(line, c.column)
			case c.value == 0.0:
				line = append(line, "")
			default:
				line = append(line, fmt.Sprint(c.value))
			}
		}
		lines = append(lines, line)
	}
	var b bytes.Buffer
	err := csv.NewWriter(&b).WriteAll(lines)
	return b.Bytes(), err
}

type gpuCell struct {
	column string
	value  any
}

func (r GPURow) cells(a GPUAdapter) []gpuCell {
	p := r.Phases
	return []gpuCell{
		{"kernel", r.Kernel}, {"size", r.Size}, {"shape", r.Shape}, {"work", r.Work}, {"unit", r.Unit},
		{"device", r.Device}, {"adapter", r.Adapter}, {"software", r.Software}, {"variant", r.Variant},
		{"equal", r.Equal}, {"close", r.Close}, {"declined", r.Declined},
		{"runs", r.Runs}, {"median_s", r.Median}, {"least_s", r.Least}, {"rate", r.Rate}, {"rate_unit", r.RateUnit},
		{"vs_cpu", r.VsCPU}, {"vs_gonum", r.VsGonum}, {"vs_onnx", r.VsONNX},
		{"upload_s", p.Upload}, {"compute_s", p.Compute}, {"readback_s", p.Readback}, {"other_s", p.Host}, {"timestamps", p.Timestamps},
		{"compute_rate", p.Rate}, {"compute_gb_per_s", p.GBPS}, {"peak_gflops", a.PeakGFLOPS}, {"peak_gb_per_s", a.PeakGBPS},
		{"vs_onnx_webgpu", r.VsProvider}, {"vs_one_core", r.VsOneCore},
		{"dims", r.Dims}, {"p10_s", r.Spread.P10}, {"p90_s", r.Spread.P90},
	}
}
