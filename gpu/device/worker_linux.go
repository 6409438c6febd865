//go:build cgo && !nogpu && (amd64 || arm64)

package device

import (
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// namelessFile is not in /dev/shm, which has only 64 MiB in a container.
func namelessFile() (*os.File, error) {
	fd, err := unix.MemfdCreate("lgos-sim-gpu", unix.MFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("memfd_create", err)
	}
	return os.NewFile(uintptr(fd), "shared memory"), nil
}

// driverID changes with any shared library that this process has loaded, of which the drivers are some. The binding does not
// report a driver's version.
func driverID() string {
	maps, _ := os.ReadFile("/proc/self/maps") // without it, a choice of variants outlives its driver, but is still self-tested
	var libraries []string
	for line := range strings.Lines(string(maps)) {
		if at := strings.IndexByte(line, '/'); at >= 0 && strings.Contains(line[at:], ".so") {
			libraries = append(libraries, strings.TrimSpace(line[at:]))
		}
	}
	slices.Sort(libraries)
	h := sha256.New()
	for _, path := range slices.Compact(libraries) {
		if stat, err := os.Stat(path); err == nil {
			fmt.Fprintln(h, path, stat.Size(), stat.ModTime().Unix())
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:8])
}
