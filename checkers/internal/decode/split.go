package decode

import (
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"
)

// The functions in this file read the plain CBOR that nodes write, without reflection and without copying. They report false for
// all else, such as tags, indefinite lengths, long heads and malformed input, which the caller leaves to the CBOR library.

const (
	majorUint   = 0
	majorBytes  = 2
	majorText   = 3
	majorArray  = 4
	majorMap    = 5
	majorTag    = 6
	majorSimple = 7

	maxSplitItems = 1 << 17 // of one array or map, as in the library
)

// plainLen returns the length of the first item of b, or 0 if that is not plain or nests deeper than depth.
func plainLen(b []byte, depth int) int {
	major, arg, n, err := readHead(b)
	switch {
	case err != nil, major == majorTag, major == majorSimple && n == 2:
		return 0
	case major == majorBytes, major == majorText:
		if arg > uint64(len(b)-n) {
			return 0
		}
		return n + int(arg)
	case major != majorArray && major != majorMap:
		return n
	case depth == 0, arg > maxSplitItems:
		return 0
	case major == majorMap:
		arg *= 2
	}
	for range arg {
		size := plainLen(b[n:], depth-1)
		if size == 0 {
			return 0
		}
		n += size
	}
	return n
}

// contentOf returns the number of items of an array or pairs of a map, and their encoding.
func contentOf(b []byte, wanted byte) (count int, content []byte, ok bool) {
	major, arg, n, err := readHead(b)
	if err != nil || major != wanted || arg > uint64(min(len(b), maxSplitItems)) {
		return 0, nil, false
	}
	return int(arg), b[n:], true
}

// cutItem returns the first item in the content of an array or a map, or nil, and what follows it.
func cutItem(b []byte) (item, rest []byte) {
	size := plainLen(b, MaxDepth-1)
	if size == 0 {
		return nil, b
	}
	return b[:size:size], b[size:]
}

// SplitArray returns the items of an array. They share its bytes.
func SplitArray(b []byte) (items []cbor.RawMessage, ok bool) {
	count, rest, ok := contentOf(b, majorArray)
	if !ok {
		return nil, false
	}
	items = make([]cbor.RawMessage, count)
	for i := range items {
		items[i], rest = cutItem(rest)
		if items[i] == nil {
			return nil, false
		}
	}
	return items, len(rest) == 0
}

// SplitMap returns the values of a map whose keys are distinct texts. They share its bytes.
func SplitMap(b []byte) (values map[string]cbor.RawMessage, ok bool) {
	count, rest, ok := contentOf(b, majorMap)
	if !ok {
		return nil, false
	}
	values = make(map[string]cbor.RawMessage, count)
	for range count {
		var key, value []byte
		key, rest = cutItem(rest)
		value, rest = cutItem(rest)
		name, isText := PlainText(key)
		if !isText || value == nil {
			return nil, false
		}
		values[name] = value
	}
	return values, len(rest) == 0 && len(values) == count
}

func plainString(b []byte, wanted byte) (content []byte, ok bool) {
	major, arg, n, err := readHead(b)
	if err != nil || major != wanted || arg != uint64(len(b)-n) {
		return nil, false
	}
	return b[n:], true
}

// PlainBytes returns the content of a byte string, without copying it.
func PlainBytes(b []byte) (content []byte, ok bool) { return plainString(b, majorBytes) }

// PlainText returns the content of a text string.
func PlainText(b []byte) (text string, ok bool) {
	content, ok := plainString(b, majorText)
	if !ok || !utf8.Valid(content) {
		return "", false
	}
	return string(content), true
}

// PlainUint returns the value of an unsigned integer.
func PlainUint(b []byte) (value uint64, ok bool) {
	major, arg, n, err := readHead(b)
	return arg, err == nil && major == majorUint && n == len(b)
}

// Fields returns the values of a map with text keys, as mode would decode them. The mode must allow a nesting of MaxDepth.
func Fields(mode cbor.DecMode, b []byte) (map[string]cbor.RawMessage, error) {
	values, isPlain := SplitMap(b)
	if isPlain {
		return values, nil
	}
	var decoded map[string]cbor.RawMessage
	err := mode.Unmarshal(b, &decoded)
	if err != nil {
		return nil, err
	}
	return decoded, nil
}
