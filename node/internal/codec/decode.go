// Package codec decodes client requests and encodes replies. Operations and frames have codecs of their own, which
// carry unknown fields.
//
// A request with an unknown or repeated key is denied as "invalid", so that a misspelt condition is not taken for none.
// There are two exceptions:
//
//   - "grant", "delegate", view_chat, the requests of compute and tasks, and chat's writes of channels, threads, messages
//     and reactions accept any letter case.
//   - "revoke", "recall", begin_epoch, sign_in, list_channels, search_index, and the requests of the graph, storage and
//     remote spaces accept any letter case too. They ignore unknown and repeated keys, on which no right or limit depends,
//     and note the first eight as "ignored".
//
// Operations and frames may carry unknown fields, which old nodes relay.
package codec

import (
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"
)

// Header holds the fields that the router reads. A struct for a whole request embeds it.
type Header struct {
	Do    string `cbor:"do"`
	Space []byte `cbor:"space"`
}

// Mode says which keys and values a request may have. New requests are Strict; the other modes keep released requests
// accepting what they always have.
type Mode uint8

const (
	// Strict denies unknown and repeated keys at any depth, keys in another letter case, and CBOR tags.
	Strict Mode = iota
	// Tagged is like Strict, but allows tags. It is for requests that pass values to or from an agent.
	Tagged
	// AnyCase is like Tagged, but matches keys in any letter case.
	AnyCase
	// Lenient is like AnyCase, but ignores unknown keys and all but the first of a repeated key.
	Lenient
)

var decoders = [...]cbor.DecMode{
	Strict:  denyingDecoder(cbor.FieldNameMatchingCaseSensitive, cbor.TagsForbidden),
	Tagged:  denyingDecoder(cbor.FieldNameMatchingCaseSensitive, cbor.TagsAllowed),
	AnyCase: denyingDecoder(cbor.FieldNameMatchingPreferCaseSensitive, cbor.TagsAllowed),
	Lenient: must(cbor.DecOptions{}.DecMode()),
}

func denyingDecoder(matching cbor.FieldNameMatchingMode, tags cbor.TagsMode) cbor.DecMode {
	return must(cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
		FieldNameMatching: matching,
		TagsMd:            tags,
	}.DecMode())
}

// Decode decodes a body into the struct or map that fields points to. Its error is written for the client: it names
// the field, and no Go type.
func (m Mode) Decode(body []byte, fields any) error {
	err := decoders[m].Unmarshal(body, fields)
	if err == nil {
		return nil
	}
	if _, unknown := errors.AsType[*cbor.UnknownFieldError](err); unknown {
		return fmt.Errorf("unknown field %s", m.unknownKey(body, fields))
	}
	return errors.New(Explain(err))
}
