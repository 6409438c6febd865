package builtin

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const lacksOperands = "the host's release has no operands"

func addOperand() apps.Request {
	return apps.Request{
		About: "Stores an operand for private tasks on the host, and shows its SHA-256 as `operand`, and its `size`. " +
			"Needs a build after v0.7.",
		Meanings:      apps.Meanings{"data": "the right factor of a matrix product, or the vectors of cosine.topk; at most 128 MiB"},
		RequestTraits: model.RequestTraits{ReadOnly: true},
		Schema:        apps.Schema{Required: apps.Fields{"data": apps.BytesUpTo(model.MaxOperand)}, Strict: true},
		IsUnsampled:   true,
		MinSchema:     feature.Operands.Release(),
		Precondition:  operandCanBeAdded,
	}
}

func removeOperand() apps.Request {
	return apps.Request{
		About: "Removes operands that users have added on the host, and shows their number as `removed`. " +
			"It spares those that open tasks name. Needs a build after v0.7.",
		Meanings: apps.Meanings{
			"operand": "the SHA-256 of the one to remove",
			"all":     "instead of operand, whether to remove all of the space",
		},
		RequestTraits: model.RequestTraits{ReadOnly: true},
		Schema:        apps.Schema{Optional: apps.Fields{"operand": apps.BytesOf(32), "all": apps.Boolean}, Strict: true},
		IsUnsampled:   true,
		MinSchema:     feature.Operands.Release(),
		Precondition:  operandCanBeRemoved,
	}
}

func operandCanBeAdded(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	switch {
	case !f.History.RunsLargeTasks(r.Host, r.Life):
		return lacksOperands, false
	case r.DenialCode == step.DenyInvalid: // an empty operand
	case r.DenialCode == step.DenyStorage: // its budget may refuse it before the disk does
	case r.DenialCode == step.DenyLimit && f.History.MayBeFullOfOperands(r.Host):
	default:
		return "", true
	}
	return "", false
}

// operandCanBeRemoved leaves it open whether a task names the operand.
func operandCanBeRemoved(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	if !f.History.RunsLargeTasks(r.Host, r.Life) {
		return lacksOperands, false
	}
	return "", false
}

// largeTaskCanRun is the rest of the precondition of a task that has an operand or a long side.
func largeTaskCanRun(f *apps.Facts, r *model.Request, spec *model.TaskSpec) (why string, allowed bool) {
	check := f.History.Truth.Kernels[spec.Name].CheckLarge
	switch {
	case !spec.IsLarge:
		return lacksOperands, false
	case f.History.Truth.Kernels == nil: // as in the recording of a real run
		return "", false
	case check == nil:
		return fmt.Sprintf("%s takes no operand", spec.Name), false
	}
	hash, held := decode.ToKey(spec.Operand), model.Yes
	if spec.Operand != nil {
		held = f.History.HoldsOperand(r, hash, r.At)
	}
	if held == model.No {
		return "no client has added its operand on the host", false
	}
	type use struct {
		kernel  string
		operand decode.Key
	}
	valid := apps.StateOf[map[use]bool](f)
	if err := (*check)(spec.Input, f.History.OperandData(hash), !valid[use{spec.Name, hash}]); err != nil {
		return fmt.Sprintf("its input is invalid (%v)", err), false
	}
	valid[use{spec.Name, hash}] = true
	return "", held == model.Yes || r.DenialCode != step.DenyNotFound
}
