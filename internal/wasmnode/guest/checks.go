//go:build wasip1 && !lgos_first

package main

import (
	"errors"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxMessage is the length at which the host cuts its message about an invalid input.
const maxMessage = 1024

//go:wasmimport lgos check_input
func checkInput(job string, input unsafe.Pointer, length uint32, message unsafe.Pointer, room uint32) (messageLength uint32)

//go:wasmimport lgos check_large_input
func checkLargeInput(job string, input unsafe.Pointer, length uint32, operand unsafe.Pointer, size uint32, isNew bool, message unsafe.Pointer, room uint32) (messageLength uint32)

// createChecking is create for a node that checks the inputs of jobs. The first revisions are compiled with today's other files,
// and their modules are pinned by hash, so this is an export of its own.
//
//go:wasmexport lgos_new_checking
func createChecking(n uint64) uint64 {
	return serve(n, func(message []byte) {
		cfg := configure(message)
		leaveChecksToHost(cfg.Kernels)
		process = node.New(cfg)
	})
}

// leaveChecksToHost lets the host check the jobs' inputs, since it has the compute kernels.
func leaveChecksToHost(kernels map[string]step.KernelInfo) {
	for job, info := range kernels {
		info.Check = new(step.InputCheck(func(input []byte) error {
			message := make([]byte, maxMessage)
			return errorOf(message[:checkInput(job, pointerTo(input), uint32(len(input)), pointerTo(message), maxMessage)])
		}))
		info.CheckLarge = new(step.LargeCheck(func(input, operand []byte, isNew bool) error {
			message := make([]byte, maxMessage)
			n := checkLargeInput(job, pointerTo(input), uint32(len(input)), pointerTo(operand), uint32(len(operand)), isNew, pointerTo(message), maxMessage)
			return errorOf(message[:n])
		}))
		kernels[job] = info
	}
}

func pointerTo(b []byte) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(b)) }

// errorOf returns the host's message as an error, or nil if it is empty.
func errorOf(message []byte) error {
	if len(message) == 0 {
		return nil
	}
	return errors.New(string(message))
}
