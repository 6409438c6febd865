//go:build js

// Command wasm is the node for a browser. It sets the global lgosNode to the functions that src/wasm.ts declares, and runs
// one boot at a time.
package main

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"math"
	"syscall/js"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/browser/internal/bridge"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var uint8Array = js.Global().Get("Uint8Array")

func main() {
	var boot *bridge.Boot
	ofBoot := func(f func(args []js.Value) (any, error)) js.Func {
		return export(func(args []js.Value) (any, error) {
			if boot == nil {
				return nil, errors.New("no node is open")
			}
			return f(args)
		})
	}
	js.Global().Set("lgosNode", map[string]any{
		"publicKey": export(publicKey),
		"open": export(func(args []js.Value) (_ any, err error) {
			if boot, err = bridge.Open(args[0].String(), args[1].String(), args[2].Bool()); err != nil {
				return nil, err
			}
			page := boot.FirstPage()
			return map[string]any{"records": page.Records, "bytes": page.Bytes}, nil
		}),
		"step": ofBoot(func(args []js.Value) (any, error) {
			mono := time.Duration(math.Round(args[0].Float() * float64(time.Millisecond)))
			wall := time.Duration(args[1].Float()) * time.Millisecond
			return boot.Step(step.Now{Mono: mono, Wall: wall}, goBytes(args[2]))
		}),
		"proof":        ofBoot(func(args []js.Value) (any, error) { return boot.Proof(goBytes(args[0])), nil }),
		"accept":       ofBoot(func([]js.Value) (any, error) { return uint32(boot.Accept()), nil }),
		"takeRecorded": ofBoot(func([]js.Value) (any, error) { return boot.TakeRecorded() }),
		"close": ofBoot(func([]js.Value) (any, error) {
			rest := boot.Close()
			boot = nil
			return rest, nil
		}),
	})
	select {}
}

// export makes a function for JavaScript that returns bytes as a Uint8Array, and an error as an Error.
func export(f func(args []js.Value) (any, error)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		result, err := f(args)
		if err != nil {
			return js.Global().Get("Error").New(err.Error())
		}
		if b, ok := result.([]byte); ok {
			array := uint8Array.New(len(b))
			js.CopyBytesToJS(array, b)
			return array
		}
		return result
	})
}

func publicKey(args []js.Value) (any, error) {
	seed := goBytes(args[0])
	if len(seed) != ed25519.SeedSize {
		return nil, fmt.Errorf("a stored key has %d bytes, want %d; clear this site's data", len(seed), ed25519.SeedSize)
	}
	return []byte(ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey)), nil
}

func goBytes(array js.Value) []byte {
	b := make([]byte, array.Length())
	js.CopyBytesToGo(b, array)
	return b
}
