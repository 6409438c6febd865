//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package device

func testWorker(string) error { return ErrNotBuilt }
