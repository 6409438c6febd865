package decode

import "github.com/fxamacker/cbor/v2"

// ReferencedElement is an element that a mutation names; zero where it is one that its own operation makes.
func ReferencedElement(raw cbor.RawMessage) (e ElementID) {
	var id []byte
	if len(raw) > 0 && raw[0]>>5 == 2 && cbor.Unmarshal(raw, &id) == nil && len(id) == len(e) {
		return ElementID(id)
	}
	return e
}

// ElementID is the id of a node or a relation: that of its operation, and the index of the mutation that makes it.
type ElementID [33]byte
