// Package jobinput validates the inputs of jobs without computing them. A node knows no compute kernel, so its host gives it
// these checks with the table of jobs.
package jobinput

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// WithChecks returns a copy of a table of jobs in which each built-in one has its Check.
func WithChecks(table map[string]step.KernelInfo) map[string]step.KernelInfo {
	if table == nil {
		return nil
	}
	checked := make(map[string]step.KernelInfo, len(table))
	for name, info := range table {
		if check := ofBuiltIn(name); info.Check == nil && check != nil {
			info.Check = &check
		}
		if gpu.HasShapes(name) {
			info.CheckLarge = new(ofLarge(name))
		}
		checked[name] = info
	}
	return checked
}

// ofBuiltIn returns the check of a built-in job, or nil if there is no such job.
func ofBuiltIn(name string) step.InputCheck {
	switch k, isKernel := gpu.Find(name); {
	case isKernel:
		return OfKernel(k)
	case slices.Contains(gpu.ModelJobs(), name):
		return func(input []byte) error {
			_, err := gpu.TextWork(name, input)
			return err
		}
	case name == agent.StepJob:
		return func(input []byte) error {
			_, err := agent.DecodeStep(input)
			return err
		}
	}
	return nil
}

// ofLarge returns the check of a compute kernel that takes an operand.
func ofLarge(name string) step.LargeCheck {
	return func(input, operand []byte, isNew bool) error {
		_, _, err := gpu.ParseLargeTask(name, input, operand)
		if err == nil && isNew {
			err = gpu.CheckOperand(name, operand)
		}
		return err
	}
}

// OfKernel returns the check of a compute kernel.
func OfKernel(k gpu.Kernel) step.InputCheck {
	return func(input []byte) error {
		_, err := k.Work(input)
		return err
	}
}
