package fault

import "slices"

// registry lists every kind of fault.
func registry() []kindDef {
	return slices.Concat(partitionKinds(), lossyKinds(), slowKinds(), duplicateKinds(), corruptKinds(), reorderKinds(), holdKinds(), crashKinds(), tornStepKinds(), diskKinds(), newerDiskKinds(), clockKinds(), tabKinds(), rebindKinds(), deviceKinds(), hostingKinds(),
		restoredDiskKinds(), stalledDiskKinds(), sleepKinds())
}
