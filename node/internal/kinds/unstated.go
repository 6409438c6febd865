package kinds

import "fmt"

// CheckType returns an error that names the row to add, unless a type of vertex states all its traits.
func CheckType(name string) error {
	t := types[name]
	if t.App != "" && t.Privacy != 0 && t.Deletion != 0 && t.Placeholder != "" {
		return nil
	}
	return fmt.Errorf("the type %s has unstated traits: node/internal/kinds/types.go needs the row "+
		"%[1]q: {APP or NoApp, Public or Private, NoTrash or Trash or SharedTrash, KIND or AnyKind or NoPlaceholder, PARTS or nil}", name)
}

// CheckRegister is CheckType for a register.
func CheckRegister(name string) error {
	if registers[name] != 0 {
		return nil
	}
	return fmt.Errorf("the register %s is unclassified: node/internal/kinds/prose.go needs the row %[1]q: Erased or Kept", name)
}

// CheckKind is CheckType for a kind of operation.
func CheckKind(name string) error {
	k, known := table[name]
	if known && k.Sealable == (k.Readers != 0) {
		return nil
	}
	return fmt.Errorf("node/internal/kinds/kinds.go needs a row %q that states Readers if and only if it is Sealable", name)
}
