//go:build wasip1

package main

import (
	"reflect"
	"unsafe"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// storeBytes bounds the node's cache of decoded operations, which it shares with no other.
const storeBytes = 32 << 20

//go:wasmimport lgos address_key
func addressKey(addr uint32, key unsafe.Pointer)

func description() []byte {
	v := kernel.Release(wire.Newest)
	d := abi.Description{Protocol: v.Max, Schema: uint8(v.Schema)}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[node.Config]()) {
		d.Settings = append(d.Settings, f.Name)
	}
	b, err := cbor.Marshal(d)
	if err != nil {
		panic(err)
	}
	return b
}

// configure decodes an abi.Setup.
func configure(message []byte) (cfg node.Config) {
	var s abi.Setup
	decode(message, &s)
	decode(s.Config, &cfg)
	cfg.Store, cfg.Kernel = op.NewStore(storeBytes), kernel.Release(wire.Newest)
	cfg.Kernel.Min = max(cfg.Kernel.Min, s.MinProtocol)
	if s.Addresses {
		cfg.Signaling.KeyOf = func(a step.Addr) (key op.Key) {
			addressKey(uint32(a), unsafe.Pointer(&key))
			return key
		}
	}
	if s.Strategy != "" {
		cfg.Broadcast.Strategy = func() gossip.Strategy {
			strategy := map[string]gossip.Strategy{"Flood": new(gossip.Flood), "GossipSub": new(gossip.GossipSub), "Plumtree": new(gossip.Plumtree)}[s.Strategy]
			decode(s.Parameters, strategy)
			return strategy
		}
	}
	return cfg
}

func decode(b []byte, v any) {
	if err := cbor.Unmarshal(b, v); err != nil {
		panic(err)
	}
}
