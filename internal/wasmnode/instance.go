package wasmnode

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"

	"github.com/fxamacker/cbor/v2"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
)

// exports are the functions that every build has. See package guest.
var exports = []string{"_initialize", "lgos_inbox", "lgos_reserve", "lgos_describe", "lgos_new", "lgos_step", "lgos_inspect"}

// instance is one running copy of a build. It has no files, no network and no environment, and wazero's defaults give it
// a clock and a random source that are the same in every run.
type instance struct {
	ctx    context.Context
	module api.Module
	inbox  uint64
	stack  [1]uint64
	stderr *firstBytes
}

func (b *Build) instantiate(ctx context.Context) (*instance, error) {
	m, err := b.load()
	if err != nil {
		return nil, err
	}
	x := &instance{ctx: ctx, stderr: new(firstBytes)}
	config := wazero.NewModuleConfig().WithName("").WithStartFunctions("_initialize").WithStderr(x.stderr)
	if x.module, err = m.runtime.InstantiateModule(withMemoryAllocator(ctx), m.compiled, config); err != nil {
		return nil, fmt.Errorf("it does not start: %w", x.explain(err))
	}
	runtime.AddCleanup(x, func(m api.Module) { m.Close(context.Background()) }, x.module)
	x.inbox, err = x.invoke(x.module.ExportedFunction("lgos_inbox"), 0)
	return x, err
}

func (x *instance) close() { x.module.Close(x.ctx) }

func (x *instance) invoke(f api.Function, argument uint64) (uint64, error) {
	x.stack[0] = argument
	if err := f.CallWithStack(x.ctx, x.stack[:]); err != nil {
		return 0, x.explain(err)
	}
	return x.stack[0], nil
}

// call sends a message to an exported function, and returns a copy of the answer after its status.
func (x *instance) call(f api.Function, message []byte) (answer []byte, err error) {
	defer runtime.KeepAlive(x) // its cleanup unmaps the memory
	if x.module.IsClosed() {
		return nil, errors.New("the node has stopped")
	}
	at := x.inbox
	if len(message) > abi.InboxBytes {
		if at, err = x.invoke(x.module.ExportedFunction("lgos_reserve"), uint64(len(message))); err != nil {
			return nil, err
		}
	}
	if !x.module.Memory().Write(uint32(at), message) {
		return nil, abi.ErrMalformed
	}
	result, err := x.invoke(f, uint64(len(message)))
	if err != nil {
		return nil, err
	}
	switch answer, ok := x.module.Memory().Read(uint32(result>>32), uint32(result)); {
	case !ok || len(answer) == 0:
		return nil, abi.ErrMalformed
	case answer[0] == abi.StatusPanic:
		return nil, errors.New(string(answer[1:]))
	case answer[0] == abi.StatusNil:
		return nil, nil
	default:
		return bytes.Clone(answer[1:]), nil
	}
}

// explain returns why a call ended the instance: what Go's runtime printed, such as that the memory ran out, or else the
// first line of wazero's error.
func (x *instance) explain(err error) error {
	text := err.Error()
	if len(*x.stderr) > 0 {
		text = string(*x.stderr)
	}
	line, _, _ := strings.Cut(text, "\n")
	return errors.New(line)
}

// firstBytes keeps the start of what is written to it.
type firstBytes []byte

func (f *firstBytes) Write(p []byte) (int, error) {
	*f = append(*f, p[:min(len(p), 1024-len(*f))]...)
	return len(p), nil
}

func (b *Build) describe() (d abi.Description, err error) {
	x, err := b.instantiate(context.Background())
	if err != nil {
		return d, err
	}
	defer x.close()
	answer, err := x.call(x.module.ExportedFunction("lgos_describe"), nil)
	if err != nil {
		return d, err
	}
	err = cbor.Unmarshal(answer, &d)
	return d, err
}
