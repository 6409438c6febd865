//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package device

// OpenONNX returns ErrNotBuilt: this build has no ONNX Runtime.
func OpenONNX(Options) (Device, error) { return nil, ErrNotBuilt }

// LoadONNX returns ErrNotBuilt.
func LoadONNX(Options) error { return ErrNotBuilt }
