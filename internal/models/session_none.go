//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package models

import "github.com/lifegraph-os/lgos-sim/gpu/device"

const built = false

func newSession([]byte, []string, []string) (Session, error) { return nil, device.ErrNotBuilt }
