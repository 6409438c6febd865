package gpu

import "errors"

// maxOutput is the size of a task's largest output, in bytes.
const maxOutput = 8 << 20

// ParseLargeTask validates the input of a private task that has the limits of a device: head, followed by an operand unless that is
// empty. It does not read such an operand, which many tasks share; CheckOperand does. It also returns the kernel, with those limits.
func ParseLargeTask(kernel string, head, operand []byte) (Kernel, Input, error) {
	k, ok := FindLarge(kernel)
	if !ok || k.ParseWith == nil {
		return k, Input{}, inputErrorf(kernel, "it takes no operand; only %s, %s and %s do", MatMul, MatMulInt8, CosineTopK)
	}
	if len(operand) == 0 {
		operand = nil
	}
	in, err := k.ParseWith(head, operand)
	if err != nil {
		return k, Input{}, err
	}
	if kernel != CosineTopK {
		m, _, n := sides(in)
		if size := 4 * int64(m) * int64(n); size > maxOutput {
			return k, Input{}, inputErrorf(kernel, "the product would take %d bytes; a task's output has at most %d (8 MiB)", size, maxOutput)
		}
	}
	own := in
	if operand != nil {
		own.Operand = nil
	}
	if k.Check != nil {
		err = k.Check(own)
	}
	return k, in, err
}

// CheckOperand checks the elements of a kernel's operand.
func CheckOperand(kernel string, operand []byte) error {
	k, ok := FindLarge(kernel)
	if !ok || k.Check == nil {
		return nil
	}
	if invalid, ok := errors.AsType[*InputError](k.Check(Input{Operand: operand})); ok {
		return inputErrorf(kernel, "in the operand, %s", invalid.What)
	}
	return nil
}
