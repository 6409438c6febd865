package model

// decodedBody holds what checkers have decoded from the body of an operation: at most one value of each type.
type decodedBody struct {
	first  *byte // of the RawBody, which decryption and the arrival of payloads replace
	values []any
}

// Decoded returns the place where a checker keeps what it decodes from an operation's body, in a type of its own. The value is zero
// at first, and again after the body is replaced.
func Decoded[T any](o *Operation) *T {
	if len(o.RawBody) == 0 {
		return new(T)
	}
	if o.decoded.first != &o.RawBody[0] {
		o.decoded = decodedBody{first: &o.RawBody[0]}
	}
	for _, kept := range o.decoded.values {
		if value, isT := kept.(*T); isT {
			return value
		}
	}
	value := new(T)
	o.decoded.values = append(o.decoded.values, value)
	return value
}
