package taskapi

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// OperandsModule returns the module through which a requester gives and removes the operands of its tasks.
func OperandsModule() module.Module {
	m := module.Stateless("operands", module.Handlers[Host]{"add_operand": addOperand, "remove_operand": removeOperand})
	m.MinProtocol = feature.Operands.Release()
	return m
}

func addOperand(h Host, r module.Request) error {
	var f struct {
		codec.Header
		Data []byte `cbor:"data"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	size := len(f.Data)
	return r.Wrap(h.Tasks().AddOperand(r.Log, f.Data, func(operand [32]byte, err error) {
		if err != nil {
			h.Deny(r.ID, err)
			return
		}
		h.Show(r.ID, struct {
			Operand []byte `cbor:"operand"`
			Size    int    `cbor:"size"`
		}{operand[:], size})
	}))
}

func removeOperand(h Host, r module.Request) (err error) {
	var f struct {
		codec.Header
		Operand []byte `cbor:"operand"`
		All     bool   `cbor:"all"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	reply := struct {
		Removed int `cbor:"removed"`
	}{1}
	switch {
	case f.All && f.Operand == nil:
		reply.Removed, err = h.Tasks().RemoveOperands(r.Log)
	case !f.All && len(f.Operand) == 32:
		err = h.Tasks().RemoveOperand(r.Log, [32]byte(f.Operand))
	default:
		err = errors.New("needs either operand, a SHA-256 of 32 bytes, or all: true")
	}
	if err == nil {
		h.Show(r.ID, reply)
	}
	return r.Wrap(err)
}
