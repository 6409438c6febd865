package wasmnode

import (
	"fmt"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
)

// encodeSetup returns the message of lgos_new. Fields cross by name, so a build ignores those that it lacks.
func encodeSetup(cfg node.Config) (_ []byte, err error) {
	s := abi.Setup{MinProtocol: cfg.Kernel.Min, Addresses: cfg.Signaling.KeyOf != nil}
	if cfg.Broadcast.Strategy != nil {
		strategy := cfg.Broadcast.Strategy()
		switch strategy.(type) {
		case gossip.Flood, *gossip.Flood, *gossip.GossipSub, *gossip.Plumtree:
		default:
			return nil, fmt.Errorf("a compiled node has only the built-in broadcast strategies, and not %T", strategy)
		}
		s.Strategy = reflect.Indirect(reflect.ValueOf(strategy)).Type().Name()
		if s.Parameters, err = cbor.Marshal(strategy); err != nil {
			return nil, err
		}
	}
	cfg.Store, cfg.Signaling.KeyOf, cfg.Broadcast.Strategy = nil, nil, nil // the guest makes its own
	if s.Config, err = cbor.Marshal(nonZeroFields(reflect.ValueOf(cfg))); err != nil {
		return nil, err
	}
	return cbor.Marshal(s)
}

// nonZeroFields returns the fields of a struct that are set. CBOR cannot encode a struct with a function, even a nil one.
func nonZeroFields(v reflect.Value) map[string]any {
	fields := map[string]any{}
	for _, f := range reflect.VisibleFields(v.Type()) {
		switch value := v.FieldByIndex(f.Index); {
		case !f.IsExported() || f.Anonymous || value.IsZero():
		case value.Kind() == reflect.Struct:
			fields[f.Name] = nonZeroFields(value)
		default:
			fields[f.Name] = value.Interface()
		}
	}
	return fields
}
