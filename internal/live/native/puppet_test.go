//go:build !wasm

package native

import (
	"fmt"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const patience = time.Minute

// puppet is a process that passes its inputs to the test, and takes its effects from the test.
type puppet struct {
	t      *testing.T
	node   *Node
	boot   step.Boot
	inputs chan step.Input
	orders chan func(*step.Effects)
}

func (p *puppet) Inspect(string) []byte { return nil }

func (p *puppet) Step(_ step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		p.boot = *in
	case *step.Request:
		(<-p.orders)(out)
	default:
		p.inputs <- in
	}
}

func storeIn(t *testing.T) string { return filepath.Join(t.TempDir(), "node.db") }

func startPuppet(t *testing.T, o Options) *puppet {
	t.Helper()
	p := &puppet{t: t, inputs: make(chan step.Input, 1024), orders: make(chan func(*step.Effects), 1)}
	o.Process, o.Loopback = p, true
	var err error
	if p.node, err = Open(o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.node.Close() })
	return p
}

// do has the puppet take one step.
func (p *puppet) do(order func(*step.Effects)) {
	p.orders <- order
	p.node.Submit(nil).Close()
}

func (p *puppet) emit(effects ...step.Effect) {
	p.do(func(out *step.Effects) { out.List = append(out.List, effects...) })
}

func (p *puppet) next() step.Input {
	p.t.Helper()
	select {
	case in := <-p.inputs:
		return in
	case <-time.After(patience):
		p.t.Fatal("no input arrived")
		return nil
	}
}

func (p *puppet) expect(inputs ...step.Input) {
	p.t.Helper()
	for _, want := range inputs {
		if got := p.next(); !reflect.DeepEqual(got, want) {
			p.t.Fatalf("got %T%.200s, want %T%.200s", got, fmt.Sprintf("%+v", got), want, fmt.Sprintf("%+v", want))
		}
	}
}

func nextOf[T step.Input](p *puppet) T {
	p.t.Helper()
	in := p.next()
	typed, ok := in.(T)
	if !ok {
		p.t.Fatalf("got a %T, want a %T", in, typed)
	}
	return typed
}
