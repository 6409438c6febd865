package bench

import (
	"cmp"
	"fmt"
	"slices"
)

// GPUCrossover says from which of the measured sizes a device beats the CPU, in whole jobs of one kernel.
type GPUCrossover struct {
	Device string `json:"device"`
	Kernel string `json:"kernel"`
	Size   int    `json:"size"`            // it is faster at this size and at all larger ones; 0 if there is no such size
	Shape  string `json:"shape,omitempty"` // of the job of that size
	Slower int    `json:"slower_at_size"`  // the largest size at which it is not faster; 0 if there is none
}

// crossovers returns one for each kernel of each device that runs shaders.
func crossovers(rows []GPURow) (list []GPUCrossover) {
	for _, first := range rows {
		listed := slices.ContainsFunc(list, func(c GPUCrossover) bool { return c.Device == first.Device && c.Kernel == first.Kernel })
		if first.Variant == "" || first.Dims != "" || listed { // shapes have no order
			continue
		}
		jobs := slices.DeleteFunc(slices.Clone(rows), func(r GPURow) bool { return r.Device != first.Device || r.Kernel != first.Kernel || r.Dims != "" })
		slices.SortFunc(jobs, func(a, b GPURow) int { return cmp.Compare(b.Size, a.Size) })
		c := GPUCrossover{Device: first.Device, Kernel: first.Kernel}
		for _, r := range jobs {
			if r.VsCPU <= 1 {
				c.Slower = r.Size
				break
			}
			c.Size, c.Shape = r.Size, r.Shape
		}
		list = append(list, c)
	}
	return list
}

// String returns a sentence.
func (c GPUCrossover) String() string {
	if c.Size == 0 {
		return fmt.Sprintf("there is no size from which %s beats the CPU, up to %d", c.Device, c.Slower)
	}
	text := fmt.Sprintf("%s beats the CPU from size %d", c.Device, c.Size)
	if c.Shape != "" {
		text += " (" + c.Shape + ")"
	}
	if c.Slower == 0 {
		return text + ", the smallest measured"
	}
	return fmt.Sprintf("%s, but not at %d", text, c.Slower)
}
