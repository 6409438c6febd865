package model

import "github.com/fxamacker/cbor/v2"

// Arguments of the compute operations.
type (
	TaskArgs struct {
		Kernel  string `cbor:"0,keyasint"`
		Input   []byte `cbor:"1,keyasint"`
		Quorum  uint64 `cbor:"2,keyasint"`
		Workers uint64 `cbor:"3,keyasint"`
	}
	OfferArgs struct {
		Consent bool `cbor:"0,keyasint"`
	}
	ExtendArgs struct {
		Task    []byte `cbor:"0,keyasint"`
		Workers uint64 `cbor:"1,keyasint"`
	}
	ResultArgs struct {
		Task   []byte `cbor:"0,keyasint"`
		Output []byte `cbor:"1,keyasint"`
	}
	AcceptArgs struct {
		Task    []byte   `cbor:"0,keyasint"`
		Output  []byte   `cbor:"1,keyasint"`
		Results [][]byte `cbor:"2,keyasint"`
	}
)

// DecodeArgs decodes the arguments of an operation.
func DecodeArgs[T any](m cbor.DecMode, o *Operation) (a T, ok bool) {
	return a, m.Unmarshal(o.Args, &a) == nil
}
