//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package models

import "github.com/lifegraph-os/lgos-sim/gpu/device"

const built = false

// Open returns device.ErrNotBuilt.
func (*Provider) Open([]byte, []string, []string) (Session, error) { return nil, device.ErrNotBuilt }

// Product returns device.ErrNotBuilt.
func (*Provider) Product(a, b, c Tensor) (func() error, error) { return nil, device.ErrNotBuilt }

// Version returns "": this build has no ONNX Runtime.
func Version() string { return "" }
