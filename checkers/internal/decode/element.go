package decode

import "github.com/fxamacker/cbor/v2"

// ReferencedElement returns the element that a mutation names by its id, or zero for one that the same operation
// creates.
func ReferencedElement(raw cbor.RawMessage) (e ElementID) {
	var id []byte
	if len(raw) > 0 && raw[0]>>5 == 2 && cbor.Unmarshal(raw, &id) == nil && len(id) == len(e) {
		return ElementID(id)
	}
	return e
}

// ElementID identifies a node or a relation: the id of the operation and the index of the mutation that created it.
type ElementID [33]byte
