package bench

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/engine"
)

// Provider is the device of GPUOptions that is ONNX Runtime's WebGPU provider. It runs the models, and is a peer of
// matmul.f32. On a software renderer it takes minutes, and is timed only if GPUOptions.Devices names it.
const Provider = "onnx-webgpu"

// providerState says whether a benchmark times the provider.
type providerState struct {
	options engine.Options
	asked   bool // the other fields are set
	usable  bool
	adapter device.Info
}

func (b *gpuBench) namesProvider() bool { return slices.Contains(b.Devices, Provider) }

// hasProvider reports whether the provider is to be timed, where the options include the GPU. If it is not, the table says why.
func (b *gpuBench) hasProvider() bool {
	p := &b.provider
	if p.asked {
		return p.usable
	}
	p.asked = true
	if !b.namesProvider() && slices.Contains(b.table.Missing, device.WebGPU) { // the table already says so
		return false
	}
	var err error
	p.adapter, err = engine.Adapter(p.options)
	switch {
	case err == nil && !b.isDefaultAdapter():
		b.skip("%s is not timed, since it cannot be given another adapter than %s", Provider, p.adapter.Adapter)
	case b.namesProvider(): // its Vulkan client is another, and may have an adapter all the same
		p.usable = true
	case err != nil:
		b.skip("%s is not timed: %v", Provider, err)
	case p.adapter.Software:
		b.skip("%s is not timed on a software renderer, unless --device names it", Provider)
	default:
		p.usable = true
	}
	return p.usable
}

// isDefaultAdapter reports whether the options leave the adapter as it is, or name that one.
func (b *gpuBench) isDefaultAdapter() bool {
	if b.Adapter == "" {
		return true
	}
	adapters, _ := device.Adapters(b.provider.options.Device) // without any, the name is not found
	i, err := device.FindAdapter(adapters, b.Adapter)
	return err == nil && i == 0
}

// providerFailed returns the error if the user named the provider or interrupted it. Otherwise it notes it in the table.
func (b *gpuBench) providerFailed(job string, err error) error {
	if b.namesProvider() || b.Context.Err() != nil {
		return fmt.Errorf("%s: %w", Provider, err)
	}
	b.skip("%s is not timed on %s: %v", job, Provider, err)
	return nil
}

// skip notes something that the benchmark leaves out.
func (b *gpuBench) skip(format string, args ...any) {
	if note := fmt.Sprintf(format, args...); !slices.Contains(b.table.Skipped, note) {
		b.table.Skipped = append(b.table.Skipped, note)
	}
}

// onProvider returns a row with the provider as its device.
func (b *gpuBench) onProvider(row GPURow) GPURow {
	info := b.provider.adapter
	row.Device, row.Backend, row.Software = Provider, info.Backend, info.Software
	row.Adapter = "ONNX Runtime " + models.Version() + " on " + cmp.Or(info.Adapter, "an unknown adapter")
	return row
}

// timeProviderPeer adds the provider's MatMul to the peers of a job of matmul.f32, and sets VsProvider in the job's rows.
func (b *gpuBench) timeProviderPeer(k gpu.Kernel, blank GPURow, input, want []byte, rows []GPURow) error {
	hasPeers := len(b.Devices) == 0 && !slices.Contains(b.table.Missing, device.ONNX)
	if k.Name != gpu.MatMul || !hasPeers && !b.namesProvider() || !b.hasProvider() {
		return nil
	}
	peer, err := b.timeProduct(blank, input, want)
	if err != nil {
		return b.providerFailed(k.Name, err)
	}
	b.add(&b.table.Peers, k, len(input)+len(want), peer)
	for i := range rows {
		if r := &rows[i]; !r.single() && r.Median > 0 {
			r.VsProvider = peer.Median / r.Median
		}
	}
	return nil
}

func (b *gpuBench) timeProduct(blank GPURow, input, want []byte) (row GPURow, _ error) {
	if err := models.LoadLibrary(); err != nil {
		return row, err
	}
	product, err := engine.OpenProduct(b.Context, b.provider.options, input)
	if err != nil {
		return row, err
	}
	defer product.Close()
	row = b.onProvider(blank)
	if err := row.time(b.Least, false, product.Spent, product.Run); err != nil {
		return row, err
	}
	got, err := product.Output()
	if err != nil {
		return row, err
	}
	if len(got) != len(want) || !closeProducts(got, want) {
		return row, errors.New("the result of MatMul is not close to the reference")
	}
	row.Operation, row.Equal = "MatMul", bytes.Equal(got, want)
	return row, nil
}
