package wasmnode

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"
	"sync"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// keyOfKey is the context key of a node's Signaling.KeyOf.
type keyOfKey struct{}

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
	add("ed25519_key", 2, 0, func(_ context.Context, m memory, a []uint64) {
		copy(m.at(a[1], ed25519.PrivateKeySize), ed25519.NewKeyFromSeed(m.at(a[0], ed25519.SeedSize)))
	})
	add("ed25519_sign", 4, 0, func(_ context.Context, m memory, a []uint64) {
		key := slices.Clone(m.at(a[0], ed25519.PrivateKeySize)) // Sign takes a weak pointer, which must point into Go's heap
		copy(m.at(a[3], ed25519.SignatureSize), ed25519.Sign(key, m.at(a[1], a[2])))
	})
	add("ed25519_verify", 4, 1, func(_ context.Context, m memory, a []uint64) {
		valid := verifier.verify(m.at(a[0], ed25519.PublicKeySize), m.at(a[1], a[2]), m.at(a[3], ed25519.SignatureSize))
		if a[0] = 0; valid {
			a[0] = 1
		}
	})
	add("address_key", 2, 0, func(ctx context.Context, m memory, a []uint64) {
		key := ctx.Value(keyOfKey{}).(func(step.Addr) op.Key)(step.Addr(a[0]))
		copy(m.at(a[1], uint64(len(key))), key[:])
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

// verifier serves all compiled nodes of the process, so that a signature is verified once and not once for each node.
var verifier signatureCache

// signatureCache remembers the results of ed25519.Verify by the hash of its arguments. It has two generations, each of at
// most generationSize.
type signatureCache struct {
	mu         sync.Mutex
	young, old map[[sha256.Size]byte]bool
}

const generationSize = 1 << 16

func (c *signatureCache) verify(key, message, signature []byte) bool {
	var arguments [ed25519.PublicKeySize + ed25519.SignatureSize + sha256.Size]byte
	digest := sha256.Sum256(message)
	id := sha256.Sum256(append(append(append(arguments[:0], key...), signature...), digest[:]...))
	c.mu.Lock()
	valid, known := c.young[id]
	if !known {
		valid, known = c.old[id]
	}
	c.mu.Unlock()
	if known {
		return valid
	}
	valid = ed25519.Verify(key, message, signature)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.young == nil || len(c.young) == generationSize {
		c.young, c.old = map[[sha256.Size]byte]bool{}, c.young
	}
	c.young[id] = valid
	return valid
}
