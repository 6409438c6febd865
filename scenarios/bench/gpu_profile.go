package bench

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ProfileSizes returns the GPUOptions.Sizes that cover every job: powers of eight, up to the largest input.
func ProfileSizes() []int {
	return []int{1, 1 << 3, 1 << 6, 1 << 9, 1 << 12, 1 << 15, 1 << 18, MaxGPUSize}
}

// Profile returns the file of a device profile, for the device of a scenario's group. A job that a node would not give to
// that kind of device gets the time of the table's CPU, and is marked as a fallback.
func (t GPUTable) Profile(kind string) ([]byte, error) {
	p, err := t.profile(kind)
	if err != nil {
		return nil, err
	}
	text := p.Bytes()
	var kernels []string
	for _, r := range t.Rows {
		kernels = append(kernels, r.Kernel)
	}
	_, err = deviceprofile.ParseWith("the profile", text, kernels)
	return text, err
}

// ProfileWarning says which times of Profile are the CPU's. It is empty if none is, or if there is no profile.
func (t GPUTable) ProfileWarning(kind string) string {
	p, err := t.profile(kind)
	if err != nil {
		return ""
	}
	return p.FallbackWarning()
}

func (t GPUTable) profile(kind string) (*deviceprofile.Profile, error) {
	// The rows of a kernel and of a model name the same hardware differently. A tab's models are not timed.
	forModels := map[string]string{device.CPU: ortName, device.ONNX: ortName, device.WebGPU: Provider, Provider: Provider}[kind]
	runs := func(r GPURow) bool {
		if r.ofModel() {
			return r.Device == forModels
		}
		return r.Device == kind && !r.Declined
	}
	onCPU := func(r GPURow) bool {
		if r.ofModel() {
			return r.Device == ortName && forModels != ""
		}
		return r.Device == device.CPU
	}
	own := slices.IndexFunc(t.Rows, func(r GPURow) bool { return r.Device == kind || runs(r) })
	if own < 0 {
		return nil, fmt.Errorf("the device %s ran none of these kernels%s", kind, t.whyExcluded())
	}
	model, _, _ := describeMachine()
	p := &deviceprofile.Profile{
		Adapter: t.Rows[own].Adapter, Software: t.Rows[own].Software,
		Machine: model + ", " + plural.Count(t.Cores, "core"), Commit: scenarios.Build().Commit,
	}
	for _, r := range t.Rows {
		sameWork := func(x GPURow) bool { return x.Kernel == r.Kernel && x.Work == r.Work }
		standsIn := onCPU(r) && !slices.ContainsFunc(t.Rows, func(x GPURow) bool { return sameWork(x) && runs(x) })
		listed := slices.ContainsFunc(p.Points, func(x deviceprofile.Point) bool { return x.Kernel == r.Kernel && x.Work == r.Work })
		if listed || r.Work == 0 || !runs(r) && !standsIn {
			continue
		}
		if !r.Equal && !r.Close {
			return nil, fmt.Errorf("%s gave a wrong result for %s", r.Device, r.Kernel)
		}
		p.Inexact = p.Inexact || r.Close && !r.ofModel()             // it is about the shaders of the compute kernels
		took := max(time.Duration(r.Median*float64(time.Second)), 1) // a coarse clock may not have advanced
		p.Points = append(p.Points, deviceprofile.Point{Kernel: r.Kernel, Work: r.Work, Time: took, Device: r.Device, Fallback: !runs(r)})
	}
	return p, nil
}
