//go:build wasip1

// Guest is the node as a WebAssembly module. Like package abi, it must compile against release 4c0cc62.
//
// The host writes a message to the address that lgos_inbox or lgos_reserve returned, and calls a function with its length.
// The result holds the answer's address in its upper half and its length in the lower. It is valid until the next call.
package main

import (
	"bytes"
	"fmt"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var (
	inbox    [abi.InboxBytes]byte
	reserved []byte // for one message that is longer than the inbox
	answer   []byte

	process *node.Node
	inputs  abi.InputReader
	effects step.Effects
)

func main() {}

//go:wasmexport lgos_inbox
func inboxAddress() uint64 { return address(inbox[:]) }

//go:wasmexport lgos_reserve
func reserve(n uint64) uint64 {
	reserved = make([]byte, n)
	return address(reserved)
}

//go:wasmexport lgos_describe
func describe(n uint64) uint64 {
	return serve(n, func([]byte) { answer = append(answer, description()...) })
}

//go:wasmexport lgos_new
func create(n uint64) uint64 {
	return serve(n, func(message []byte) { process = node.New(configure(message)) })
}

//go:wasmexport lgos_step
func stepOnce(n uint64) uint64 {
	return serve(n, func(message []byte) {
		now, nextConn, in, err := inputs.Read(message)
		if err != nil {
			panic(err)
		}
		if effects.NextConn = nextConn; in != nil {
			process.Step(now, in, &effects)
		}
		answer = abi.AppendEffects(answer, &effects)
		effects.Reset()
	})
}

//go:wasmexport lgos_inspect
func inspect(n uint64) uint64 {
	return serve(n, func(query []byte) {
		result := process.Inspect(string(query))
		if result == nil {
			result = inspectFrame(string(query))
		}
		if answer = append(answer, result...); result == nil {
			answer[0] = abi.StatusNil
		}
	})
}

// maxKeptAnswer is the largest buffer that is kept for the next answer.
const maxKeptAnswer = 256 << 10

// serve passes a message to handle, which may keep it, and which appends to answer.
func serve(n uint64, handle func(message []byte)) (result uint64) {
	message := reserved
	if reserved = nil; message == nil {
		message = bytes.Clone(inbox[:n])
	}
	if cap(answer) > maxKeptAnswer {
		answer = nil
	}
	answer = append(answer[:0], abi.StatusOK)
	defer func() {
		if r := recover(); r != nil {
			answer = fmt.Append([]byte{abi.StatusPanic}, r)
		}
		result = address(answer)<<32 | uint64(len(answer))
	}()
	handle(message)
	return
}

func address(b []byte) uint64 { return uint64(uintptr(unsafe.Pointer(unsafe.SliceData(b)))) }
