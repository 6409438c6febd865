package workload

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	maxOperands     = 1024
	maxOperandBytes = 1 << 30   // the node's bound on a worker's limit
	maxOwnOperands  = 512 << 20 // the node's limit on the bytes of a requester's operands
)

// operandsAdded is a ledger count.
const operandsAdded = "operands added"

func (t *Tasks) checkOperands() error {
	switch {
	case t.OperandBytes != nil && len(t.Workers) == 0:
		return errors.New("workers: name the groups to which operand_bytes applies")
	case t.OperandBytes != nil && *t.OperandBytes > maxOperandBytes:
		return fmt.Errorf("operand_bytes: %d is more than %d (1 GiB)", *t.OperandBytes, maxOperandBytes)
	case t.Operands == 0 && t.Remove != 0:
		return errors.New("remove: it needs operands")
	case t.Operands == 0:
		return nil
	case t.Shape == "":
		return errors.New("operands: tasks that share one need a shape, as in shape: 32x768x3072")
	}
	if err := cmp.Or(checkRange("operands", t.Operands, maxOperands), checkFraction("remove", t.Remove), t.checkShape()); err != nil {
		return err
	}
	shape, _ := gpu.ParseShape(t.Shape)
	var total int64
	for _, kernel := range t.kernels() {
		_, size, _ := shape.Sizes(kernel)
		total += int64(t.Operands) * int64(size)
	}
	if total > maxOwnOperands {
		return fmt.Errorf("operands: they would have %d bytes, and a requester may hold %d (512 MiB)", total, maxOwnOperands)
	}
	return nil
}

// operandSource generates the operands that all requesters of a workload share. A plan holds only its seed.
type operandSource struct {
	seed  uint64
	count int // for each kernel; 0 if the tasks have none
}

// operandSource samples the source of the workload's operands.
func (t *Tasks) operandSource(r *rand.Rand) operandSource {
	if t.Operands == 0 {
		return operandSource{}
	}
	return operandSource{seed: r.Uint64(), count: t.Operands}
}

func (s operandSource) addTo(list *argList) {
	if s.count > 0 {
		list.addCount("operands", s.count)
		list.addWords("operand_seed", strconv.FormatUint(s.seed, 16))
	}
}

func parseOperandSource(a args) (s operandSource, err error) {
	if a.text("operands") == "" {
		return s, nil
	}
	if s.count, err = a.number("operands"); err != nil {
		return s, err
	}
	if s.seed, err = strconv.ParseUint(a.text("operand_seed"), 16, 64); err != nil {
		return s, fmt.Errorf("operand_seed: %q is not 64 bits in hexadecimal", a.text("operand_seed"))
	}
	if a.text("shape") == "" {
		return s, errors.New("operands: it needs shape")
	}
	return s, checkRange("operands", s.count, maxOperands)
}

// operandName names one of a source's operands.
type operandName struct {
	kernel string
	number int
}

// operand returns the bytes of an operand.
func (s *taskSource) operand(name operandName) []byte {
	shape, _ := gpu.ParseShape(s.shape) // newTaskSource has checked it
	_, size, _ := shape.Sizes(name.kernel)
	r := sim.Seed(s.operands.seed).Stream(fmt.Sprintf("%s/%d", name.kernel, name.number))
	return gpu.AppendRandomElements(make([]byte, 0, size+3), name.kernel, size, r)
}

// addedOperand is an operand that a client has given to its node.
type addedOperand struct {
	hash   [32]byte
	isLost bool // the node has since said that it lacks it
}

// runWithOperand runs a task that names an operand. It first adds that, unless the node should have it.
func (c *requesterClient) runWithOperand(h *sim.Hands, t *requestedTask, name operandName, fields map[string]any) {
	added := c.added[name]
	if added == nil || added.isLost {
		data := c.source.operand(name)
		if _, issued := c.ask(h, "add_operand", map[string]any{"data": data}); !issued {
			return
		}
		added = &addedOperand{hash: sha256.Sum256(data)}
		c.added[name] = added
		h.Count(operandsAdded, 1)
	}
	fields["operand"] = added.hash[:]
	id, issued := c.ask(h, "run_task", fields)
	if !issued {
		return
	}
	c.watched[id] = t
	if t.operand == nil {
		t.resubmit = func(h *sim.Hands) { c.runWithOperand(h, t, name, fields) }
	}
	t.operand = added
}

// resubmits handles the denial of a task, and reports whether it has submitted the task again. It does that once, if the node has
// lost the operand with its disk or in a crash.
func (c *requesterClient) resubmits(h *sim.Hands, t *requestedTask, code step.DenialCode) bool {
	resubmit := t.resubmit
	t.resubmit = nil
	if t.operand == nil || code != step.DenyNotFound {
		return false
	}
	t.operand.isLost = true
	if resubmit == nil {
		return false
	}
	resubmit(h)
	return true
}

// mayRemove sometimes removes the operand of a task that is done, or all operands. The node spares those that another task needs.
func (c *requesterClient) mayRemove(h *sim.Hands, t *requestedTask) {
	switch {
	case t.operand == nil || c.remove == 0 || h.Rand().Float64() >= c.remove:
	case h.Rand().IntN(4) == 0:
		c.ask(h, "remove_operand", map[string]any{"all": true})
	default:
		c.ask(h, "remove_operand", map[string]any{"operand": t.operand.hash[:]})
	}
}
