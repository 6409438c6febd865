//go:build cgo && !nogpu && (amd64 || arm64)

package device

import (
	"os"

	"golang.org/x/sys/unix"
)

func namelessFile() (*os.File, error) {
	file, err := os.CreateTemp("", "lgos-sim-gpu-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(file.Name()); err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}

// driverID is the build of the system, of which Metal's drivers are a part.
func driverID() string {
	build, _ := unix.Sysctl("kern.osversion") // without it, a choice of variants outlives its driver, but is still self-tested
	return build
}
