//go:build js

// Command wasm is the node for a browser. It sets the global lgosNode of its worker to the functions that
// src/worker/wasm.ts declares, and runs one boot at a time. The caller must let a step end before it calls anything else.
package main

import (
	"errors"
	"math"
	"runtime"
	"syscall/js"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/browser/internal/bridge"
	"github.com/lifegraph-os/lgos-sim/node/browser/internal/signatures"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var uint8Array = js.Global().Get("Uint8Array")

// object is what js.ValueOf turns into an object.
type object = map[string]any

// ballastBytes count as live memory, so that the collector does not run again and again while a boot fills a small heap.
// They are never touched. The garbage that they allow adds at most as much to the tab's memory.
const ballastBytes = 48 << 20

func main() {
	defer runtime.KeepAlive(make([]byte, ballastBytes))
	var boot *bridge.Boot
	ofBoot := func(f func(args []js.Value) any) js.Func {
		return export(func(args []js.Value) (any, error) {
			if boot == nil {
				return nil, errors.New("no node is open")
			}
			return f(args), nil
		})
	}
	steps := make(chan []js.Value, 1)
	js.Global().Set("lgosNode", object{
		"version":     bridge.Version,
		"publicKey":   exportBytes(func(args [][]byte) ([]byte, error) { return bridge.PublicKey(args[0]) }),
		"member":      exportBytes(func(args [][]byte) ([]byte, error) { return bridge.Member(args[0], args[1], args[2]) }),
		"application": exportBytes(func(args [][]byte) ([]byte, error) { return bridge.Application(args[0], args[1], args[2]) }),
		"genesis":     exportBytes(func(args [][]byte) ([]byte, error) { return bridge.Genesis(args[0], args[1]) }),
		"asFounder":   exportBytes(func(args [][]byte) ([]byte, error) { return bridge.SignAsFounder(args[0], args[1]) }),
		"choose":      exportBytes(func(args [][]byte) ([]byte, error) { return bridge.Choose(args[0], args[1]) }),
		"checkApplication": export(func(args []js.Value) (any, error) {
			return bridge.CheckApplication(goBytes(args[0]), goBytes(args[1])), nil
		}),
		"hasNews": export(func(args []js.Value) (any, error) { return bridge.HasNews(goBytes(args[0]), goBytes(args[1])) }),
		"open": export(func(args []js.Value) (_ any, err error) {
			verifier := signatures.New(webCrypto(args[4]), goBytes(args[3]))
			boot, err = bridge.Open(args[0].String(), args[1].String(), args[2].Bool(), verifier)
			if err != nil {
				return nil, err
			}
			return opened(boot)
		}),
		"step": ofBoot(func(args []js.Value) any {
			steps <- args
			return nil
		}),
		"proof": ofBoot(func(args []js.Value) any { return jsBytes(boot.Proof(goBytes(args[0]))) }),
		"heads": ofBoot(func([]js.Value) any { return jsBytes(boot.Heads()) }),
		"close": ofBoot(func([]js.Value) any {
			boot = nil
			return nil
		}),
		"signatures": ofBoot(func([]js.Value) any { // for the console and for tests
			counts := boot.Signatures()
			return object{"remembered": counts.Remembered, "webCrypto": counts.WebCrypto, "wasm": counts.Wasm}
		}),
	})
	// A step may wait for Web Crypto, which a function that JavaScript has called cannot do.
	for args := range steps {
		args[4].Invoke(takeStep(boot, args))
	}
}

// opened returns an Opened of src/worker/protocol.ts.
func opened(boot *bridge.Boot) (object, error) {
	page := boot.FirstPage()
	header, err := boot.TakeRecorded()
	return object{
		"firstPage": object{"records": page.Records, "bytes": page.Bytes},
		"nextConn":  uint32(boot.NextConn()),
		"header":    jsBytes(header),
		"endMark":   jsBytes(recording.EndMark()),
	}, err
}

// takeStep returns a GoStepped of src/worker/wasm.ts.
func takeStep(boot *bridge.Boot, args []js.Value) object {
	mono := time.Duration(math.Round(args[0].Float() * float64(time.Millisecond)))
	wall := time.Duration(args[1].Float()) * time.Millisecond
	boot.Accept(args[3].Int())
	effects, crash := boot.Step(step.Now{Mono: mono, Wall: wall}, goBytes(args[2]))
	recorded, problem := boot.TakeRecorded()
	result := object{
		"effects":  jsBytes(effects),
		"nextConn": uint32(boot.NextConn()),
		"recorded": jsBytes(recorded),
		"verified": jsBytes(boot.TakeVerified()),
	}
	if crash != nil {
		result["crash"] = crash.Error()
	}
	if problem != nil {
		result["recordingProblem"] = problem.Error()
	}
	return result
}

// export makes a function for JavaScript that returns an error as an Error.
func export(f func(args []js.Value) (any, error)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		result, err := f(args)
		if err != nil {
			return js.Global().Get("Error").New(err.Error())
		}
		return result
	})
}

// exportBytes is export for a function whose arguments and result are bytes.
func exportBytes(f func(args [][]byte) ([]byte, error)) js.Func {
	return export(func(args []js.Value) (any, error) {
		converted := make([][]byte, len(args))
		for i, arg := range args {
			converted[i] = goBytes(arg)
		}
		result, err := f(converted)
		return jsBytes(result), err
	})
}

func goBytes(array js.Value) []byte {
	b := make([]byte, array.Length())
	js.CopyBytesToGo(b, array)
	return b
}

func jsBytes(b []byte) js.Value {
	array := uint8Array.New(len(b))
	js.CopyBytesToJS(array, b)
	return array
}
