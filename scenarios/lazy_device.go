package scenarios

import (
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// openDevice opens the compute device of a run. Only auto waits for the first job, since it cannot fail: a user who asks for
// webgpu or for an adapter must learn before the run that there is none.
func openDevice(kind string, options device.Options) (device.Device, error) {
	if err := device.CheckVariant(options.Variant); err != nil {
		return nil, err
	}
	if kind == device.Auto && options.Adapter == "" {
		return &lazyDevice{options: options}, nil
	}
	return device.Open(kind, options)
}

// lazyDevice is the device auto. Starting and testing a GPU takes longer than a small run, and most runs have no job for it.
type lazyDevice struct {
	options device.Options

	lock   sync.Mutex
	opened device.Device // nil before the first job
}

func (d *lazyDevice) open() device.Device {
	d.lock.Lock()
	defer d.lock.Unlock()
	if d.opened == nil {
		d.opened, _ = device.Open(device.Auto, d.options) // it falls back to the CPU
	}
	return d.opened
}

// current returns the opened device, or else the CPU. Both are exact, so the runner need not know which it will get.
func (d *lazyDevice) current() device.Device {
	d.lock.Lock()
	defer d.lock.Unlock()
	if d.opened == nil {
		return device.NewCPU()
	}
	return d.opened
}

func (d *lazyDevice) Has(kernel string) bool { return d.open().Has(kernel) }

func (d *lazyDevice) Do(kernel string, input []byte) ([]byte, error) {
	return d.open().Do(kernel, input)
}

func (d *lazyDevice) Info() device.Info { return d.current().Info() }

func (d *lazyDevice) Close() error { return d.current().Close() }
