//go:build tab

// Package worker calls the functions that node/browser/jobs/worker.ts gives to the program in internal/jobs/runner/tab.
package worker

import (
	"errors"
	"syscall/js"
)

var host = js.Global().Get("lgosJobs")

// Call calls a function that neither throws nor returns a promise.
func Call(function string, args ...any) js.Value { return host.Call(function, args...) }

// Await calls an asynchronous function, and waits for its result.
func Await(function string, args ...any) (result js.Value, err error) {
	settled := make(chan struct{})
	resolve := js.FuncOf(func(_ js.Value, values []js.Value) any {
		result = values[0]
		close(settled)
		return nil
	})
	defer resolve.Release()
	reject := js.FuncOf(func(_ js.Value, values []js.Value) any {
		err = errors.New(Call("describe", values[0]).String())
		close(settled)
		return nil
	})
	defer reject.Release()
	Call(function, args...).Call("then", resolve, reject)
	<-settled
	return result, err
}

// MustAwait is Await for a caller that cannot report a failure. It abandons the job instead.
func MustAwait(function string, args ...any) js.Value {
	result, err := Await(function, args...)
	if err != nil {
		Abandon(err)
	}
	return result
}

// Abandon fails the current job for a reason that lies with this host and not with the job, and does not return. The
// runner then ends the worker, so that nothing remembers the failure.
func Abandon(err error) {
	Call("abandon", err.Error())
	select {}
}

// Bytes copies a Uint8Array.
func Bytes(array js.Value) []byte {
	b := make([]byte, array.Length())
	js.CopyBytesToGo(b, array)
	return b
}

// Array copies bytes to a new Uint8Array.
func Array(b []byte) js.Value {
	array := js.Global().Get("Uint8Array").New(len(b))
	js.CopyBytesToJS(array, b)
	return array
}

// List converts a slice to what syscall/js makes an array of.
func List[T any](items []T) []any {
	list := make([]any, len(items))
	for i, item := range items {
		list[i] = item
	}
	return list
}
