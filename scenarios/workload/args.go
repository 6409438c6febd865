package workload

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// args reads the arguments of a script. Errors name the argument.
type args struct {
	list    []sim.Arg
	kernels *gpu.Set // those that an argument may name
}

func (a args) text(name string) string {
	for _, x := range a.list {
		if x.Name == name {
			return x.Value
		}
	}
	return ""
}

// fallbackArgs returns the argument that lets an honest client create what it works on if it finds none; see Env.EarlyFault.
func (e *Env) fallbackArgs(s Seat) []sim.Arg {
	if !e.EarlyFault || s.Liar != "" {
		return nil
	}
	return []sim.Arg{{Name: "fallback", Value: "yes"}}
}

// finalArgs returns the argument that makes a share of a client's writes ask for the reply final, where that can come.
func (e *Env) finalArgs(space [32]byte, share float64) []sim.Arg {
	if share == 0 || !e.Checkpoints[space] {
		return nil
	}
	return []sim.Arg{{Name: "final", Value: fmt.Sprint(share)}}
}

func checkFinal(share float64) error {
	if !(share >= 0 && share <= 1) {
		return fmt.Errorf("final: %v is not a fraction in 0..1", share)
	}
	return nil
}

func (a args) key(name string) (k [32]byte, err error) {
	b, err := hex.DecodeString(a.text(name))
	if err != nil || len(b) != 32 {
		return k, fmt.Errorf("%s: %q is not 32 bytes in hexadecimal", name, a.text(name))
	}
	return [32]byte(b), nil
}

func (a args) number(name string) (int, error) {
	n, err := strconv.Atoi(a.text(name))
	if err != nil || n < 0 {
		return 0, fmt.Errorf("%s: %q is not a count", name, a.text(name))
	}
	return n, nil
}

// share reads a fraction in 0..1. A missing argument is 0.
func (a args) share(name string) (float64, error) {
	if a.text(name) == "" {
		return 0, nil
	}
	x, err := strconv.ParseFloat(a.text(name), 64)
	if err != nil || !(x >= 0 && x <= 1) {
		return 0, fmt.Errorf("%s: %q is not a fraction in 0..1", name, a.text(name))
	}
	return x, nil
}

func (a args) times(name string) ([]time.Duration, error) {
	var all []time.Duration
	for _, f := range strings.Fields(a.text(name)) {
		d, err := time.ParseDuration(f)
		if err != nil {
			return nil, fmt.Errorf("%s: %q is not a time", name, f)
		}
		all = append(all, d)
	}
	return all, nil
}

func writeTimes(all []time.Duration) string {
	var b strings.Builder
	for i, d := range all {
		if i > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(d.Round(time.Millisecond).String())
	}
	return b.String()
}

// script returns a script for a host's user in one space.
func script(s Seat, kind string, space [32]byte, more ...sim.Arg) sim.Script {
	return sim.Script{Host: s.Host, Kind: kind, Args: append([]sim.Arg{
		{Name: "identity", Value: hex.EncodeToString(s.Seed[:])},
		{Name: "space", Value: hex.EncodeToString(space[:])},
	}, more...)}
}

// keys reads a list of 32-byte values in hexadecimal.
func (a args) keys(name string) (all [][]byte, err error) {
	for text := range strings.FieldsSeq(a.text(name)) {
		key, err := hex.DecodeString(text)
		if err != nil || len(key) != 32 {
			return nil, fmt.Errorf("%s: %q is not 32 bytes in hexadecimal", name, text)
		}
		all = append(all, key)
	}
	return all, nil
}

const searchableArg = "searchable"

// MakeSearchable has the clients of some scripts lengthen each text that is too common for the checkers to search for.
func MakeSearchable(scripts []sim.Script) {
	for i := range scripts {
		scripts[i].Args = append(slices.Clip(scripts[i].Args), sim.Arg{Name: searchableArg, Value: "yes"})
	}
}
