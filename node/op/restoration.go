package op

// RestoreElement is the kind of operation that takes a vertex out of the trash, from CharterV3 on.
const RestoreElement = "restore_element"

// restoredProp is the property that a restoration names. No value is stored under it.
const restoredProp = "restored"

// Restoration returns the mutation that cancels some deletions of an element, given as ascending dots. An element's deletions
// form an observed-remove set: one that the restoration does not list stays in effect.
func Restoration(e Element, deletions []Dot) Mutation {
	const cborTrue = 0xf5
	return Mutation{Code: SetRemove, Element: e, Prop: restoredProp, Value: []byte{cborTrue}, Dots: deletions}
}

// Restores reports whether a mutation in an operation of some kind is a Restoration.
func (m *Mutation) Restores(kind string) bool {
	return m.Code == SetRemove && kind == RestoreElement && m.Prop == restoredProp
}
