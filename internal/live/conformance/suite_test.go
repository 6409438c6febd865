package conformance

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// target is an environment in which the hosts of one case run.
type target interface {
	// boot starts a puppet on the disk that the address had in its previous boot, or on an empty one.
	boot(addr step.Addr, b bootSpec) process
}

// bootSpec says how a puppet boots.
type bootSpec struct {
	FirstPage step.Page
	Quota     int // in bytes, for a disk's first boot; 0 means the target's own
	Script    script
}

// script holds the effects of a puppet's next steps, in order. Later steps have none.
type script []effects

type effects []step.Effect

// process is one boot of a puppet.
type process interface {
	// run makes the puppet take a step now, and returns after it. That step and the following ones play the script.
	run(script)
	// next returns the oldest input that has not been returned, or nil if none comes in time.
	next(timeout time.Duration) step.Input
	// kill ends the process without a chance to close anything.
	kill()
}

type testCase struct {
	name        string
	run         func(*fixture)
	browserOnly bool // it tests how a browser accounts for its quota
	slow        bool // it waits for a timeout of many seconds
}

func allCases() []testCase { return slices.Concat(diskCases(), connectionCases()) }

// runCases runs each case in a target of its own.
func runCases(t *testing.T, cases []testCase, newTarget func(*testing.T) target) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if c.slow {
				t.Parallel()
			}
			c.run(&fixture{t, newTarget(t)})
		})
	}
}

// inputTimeout is far above every timeout of a target, because the machine may be busy.
const inputTimeout = 2 * time.Minute

// The addresses of the two hosts. Address 1 is the signaling service's.
const (
	first step.Addr = iota + 2
	second
)

type fixture struct {
	*testing.T
	target target
}

// host is a puppet as a case sees it.
type host struct {
	process
	t    *testing.T
	addr step.Addr
}

// start boots a host, and leaves its Boot input to the case.
func (f *fixture) start(addr step.Addr, b bootSpec) *host {
	return &host{f.target.boot(addr, b), f.T, addr}
}

// boot boots a host and takes its Boot input.
func (f *fixture) boot(addr step.Addr) *host {
	f.Helper()
	h := f.start(addr, bootSpec{})
	take[*step.Boot](h)
	return h
}

// do emits effects in one step.
func (h *host) do(list ...step.Effect) { h.run(script{list}) }

func (h *host) input() step.Input {
	h.t.Helper()
	in := h.next(inputTimeout)
	if in == nil {
		h.t.Fatalf("host %d got no input within %v", h.addr, inputTimeout)
	}
	return in
}

// take returns the next input, which must have the given type.
func take[T step.Input](h *host) T {
	h.t.Helper()
	in := h.input()
	typed, ok := in.(T)
	if !ok {
		h.t.Fatalf("host %d: want %T, got %q", h.addr, typed, format(in))
	}
	return typed
}

// expect checks the next inputs, in the notation of format.
func (h *host) expect(inputs ...string) {
	h.t.Helper()
	for _, want := range inputs {
		if got := format(h.input()); got != want {
			h.t.Fatalf("host %d: want %q, got %q", h.addr, want, got)
		}
	}
}

// expectBoth is expect for two inputs that may come in either order.
func (h *host) expectBoth(x, y string) {
	h.t.Helper()
	if a, b := format(h.input()), format(h.input()); min(a, b) != min(x, y) || max(a, b) != max(x, y) {
		h.t.Fatalf("host %d: want %q and %q, got %q and %q", h.addr, x, y, a, b)
	}
}

// expectSilence checks that no input comes before a timer that is set now.
func (h *host) expectSilence(d time.Duration) {
	h.t.Helper()
	h.do(&step.SetTimer{ID: 99, After: d})
	h.expect("timer 99")
}

// format describes what all targets must agree on. It leaves out entropy, estimates and SDP.
func format(in step.Input) string {
	switch x := in.(type) {
	case *step.Boot:
		return fmt.Sprintf("boot %d:%s", x.Life, formatPage(x.Disk, x.More))
	case *step.Loaded:
		return fmt.Sprintf("loaded %d:%s", x.ID, formatPage(x.Records, x.More))
	case *step.Committed:
		text := fmt.Sprintf("committed %d", x.ID)
		if x.Strict {
			text += " strictly"
		}
		if x.Err != 0 {
			text += ": " + x.Err.String()
		}
		return text
	case *step.Described:
		return fmt.Sprintf("%v %d for %d", x.Type, x.Session, x.Peer)
	case *step.ConnUp:
		if x.Dialed {
			return fmt.Sprintf("up %d to %d", x.Conn, x.Peer)
		}
		return fmt.Sprintf("up %d from %d", x.Conn, x.Peer)
	case *step.ConnDown:
		return fmt.Sprintf("down %d: %v", x.Conn, x.Reason)
	case *step.Packet:
		return fmt.Sprintf("packet %d %v: %s", x.Conn, x.Channel, formatBytes(x.Bytes))
	case *step.Drained:
		return fmt.Sprintf("drained %d", x.Conn)
	case *step.Timer:
		return fmt.Sprintf("timer %d", x.ID)
	}
	return fmt.Sprintf("%#v", in)
}

func formatPage(records []step.Record, more bool) string {
	var b strings.Builder
	for _, r := range records {
		fmt.Fprintf(&b, " %s=%s", r.Key, formatBytes(r.Value))
	}
	if more {
		b.WriteString(" and more")
	}
	return b.String()
}

func formatBytes(b []byte) string {
	if len(b) <= 32 {
		return string(b)
	}
	return fmt.Sprintf("(%d bytes, checksum %08x)", len(b), crc32.ChecksumIEEE(b))
}

// noise returns bytes that do not compress, since Chromium charges a quota with the compressed size.
func noise(seed byte, size int) []byte {
	b := make([]byte, size)
	rand.NewChaCha8([32]byte{seed}).Read(b)
	return b
}
