package device

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// operandDevice is a Device that takes an operand apart from the rest of an input.
type operandDevice interface {
	doWith(head []byte, o *Operand) ([]byte, error)
}

// DoWith is d.Do for an input that ends with an operand, whose kernel it runs. The CPU neither copies the operand nor validates it
// again, and a GPU keeps it for later jobs.
func DoWith(d Device, head []byte, o *Operand) ([]byte, error) {
	if d, ok := d.(operandDevice); ok {
		return d.doWith(head, o)
	}
	return d.Do(o.kernel, slices.Concat(head, o.data))
}

func (c cpu) doWith(head []byte, o *Operand) ([]byte, error) {
	k, _ := gpu.FindLarge(o.kernel)
	in, err := Job{Kernel: o.kernel, Input: head, Operand: o}.validate(k)
	if err != nil {
		return nil, err
	}
	switch o.kernel {
	case gpu.MatMul:
		return c.matMul(in), nil
	case gpu.MatMulInt8:
		return c.matMulInt8(in), nil
	case gpu.CosineTopK:
		return c.cosineTopK(in)
	}
	return nil, fmt.Errorf("%s: the CPU takes no operand for it", o.kernel)
}

func (g *GPU) doWith(head []byte, o *Operand) ([]byte, error) {
	output, _, err := g.Run(Job{Kernel: o.kernel, Input: head, Operand: o})
	return output, err
}

func (t *composite) doWith(head []byte, o *Operand) ([]byte, error) {
	d := t.deviceFor(o.kernel)
	if d == nil {
		return nil, unknownKernel(o.kernel)
	}
	return DoWith(d, head, o)
}
