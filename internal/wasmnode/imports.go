package wasmnode

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// hostKey is the context key of a node's hostFunctions.
type hostKey struct{}

// hostFunctions are the parts of a node's configuration that stay in the host.
type hostFunctions struct {
	keyOf   func(step.Addr) op.Key
	ed25519 op.Ed25519
	kernels map[string]step.KernelInfo
}

func hostOf(ctx context.Context) hostFunctions { return ctx.Value(hostKey{}).(hostFunctions) }

// checkInput says why a job's input is invalid, or returns "".
func (h hostFunctions) checkInput(job string, input []byte) string {
	check := h.kernels[job].Check
	if check == nil {
		return ""
	}
	if err := (*check)(input); err != nil {
		return err.Error()
	}
	return ""
}

// checkLargeInput is checkInput for a large job.
func (h hostFunctions) checkLargeInput(job string, input, operand []byte, isNew bool) string {
	check := h.kernels[job].CheckLarge
	if check == nil {
		return job + " takes no operand"
	}
	if err := (*check)(input, operand, isNew); err != nil {
		return err.Error()
	}
	return ""
}

// instantiateImports provides the module "lgos". All arguments are addresses, lengths and the like, of type i32.
func instantiateImports(ctx context.Context, r wazero.Runtime) error {
	host := r.NewHostModuleBuilder("lgos")
	add := func(name string, params, results int, f func(ctx context.Context, at memory, args []uint64)) {
		i32 := []api.ValueType{api.ValueTypeI32}
		call := func(ctx context.Context, m api.Module, stack []uint64) { f(ctx, memory{m.Memory()}, stack) }
		host.NewFunctionBuilder().WithGoModuleFunction(api.GoModuleFunc(call), slices.Repeat(i32, params), slices.Repeat(i32, results)).Export(name)
	}
	add("sha256", 3, 0, func(_ context.Context, m memory, a []uint64) {
		sum := sha256.Sum256(m.at(a[0], a[1]))
		copy(m.at(a[2], sha256.Size), sum[:])
	})
	add("ed25519_key", 2, 0, func(ctx context.Context, m memory, a []uint64) {
		copy(m.at(a[1], ed25519.PrivateKeySize), hostOf(ctx).ed25519.NewKeyFromSeed(m.at(a[0], ed25519.SeedSize)))
	})
	add("ed25519_sign", 4, 0, func(ctx context.Context, m memory, a []uint64) {
		key := slices.Clone(m.at(a[0], ed25519.PrivateKeySize)) // Sign takes a weak pointer, which must point into Go's heap
		copy(m.at(a[3], ed25519.SignatureSize), hostOf(ctx).ed25519.Sign(key, m.at(a[1], a[2])))
	})
	add("ed25519_verify", 4, 1, func(ctx context.Context, m memory, a []uint64) {
		valid := hostOf(ctx).ed25519.Verify(m.at(a[0], ed25519.PublicKeySize), m.at(a[1], a[2]), m.at(a[3], ed25519.SignatureSize))
		if a[0] = 0; valid {
			a[0] = 1
		}
	})
	add("address_key", 2, 0, func(ctx context.Context, m memory, a []uint64) {
		key := hostOf(ctx).keyOf(step.Addr(a[0]))
		copy(m.at(a[1], uint64(len(key))), key[:])
	})
	add("check_input", 6, 1, func(ctx context.Context, m memory, a []uint64) {
		why := hostOf(ctx).checkInput(string(m.at(a[0], a[1])), m.at(a[2], a[3]))
		a[0] = uint64(copy(m.at(a[4], a[5]), why))
	})
	add("check_large_input", 9, 1, func(ctx context.Context, m memory, a []uint64) {
		why := hostOf(ctx).checkLargeInput(string(m.at(a[0], a[1])), m.at(a[2], a[3]), m.at(a[4], a[5]), uint32(a[6]) != 0)
		a[0] = uint64(copy(m.at(a[7], a[8]), why))
	})
	_, err := host.Instantiate(ctx)
	return err
}

// memory is a node's linear memory.
type memory struct{ api.Memory }

// at returns a part of the memory, which is valid until the node runs again.
func (m memory) at(address, length uint64) []byte {
	b, ok := m.Read(uint32(address), uint32(length))
	if !ok {
		panic("the node named an address outside its memory")
	}
	return b
}
