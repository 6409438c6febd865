package purity

import (
	"go/types"
	"slices"
	"strings"
)

// This file describes the functions of Go's library that the analysis knows. All others may have side effects.

// access is what a function does to memory.
type access int

const (
	unknown     access = iota
	reads              // and writes nothing
	allocates          // it reads, and its result is owned
	writesFirst        // it writes to its first parameter, and its result is owned if that is
	writesSelf         // it writes to its receiver
)

func libraryAllows(c call) bool {
	switch accessOf(c.function) {
	case reads, allocates:
		return true
	case writesFirst:
		return c.ownsFirstParameter()
	case writesSelf:
		return c.owned&1 == 1
	}
	return false
}

func libraryReturnsOwned(c call) bool {
	how := accessOf(c.function)
	return how == allocates || how == writesFirst && c.ownsFirstParameter()
}

func (c call) ownsFirstParameter() bool {
	if c.function.Signature().Recv() != nil {
		return c.owned&2 == 2
	}
	return c.owned&1 == 1
}

func accessOf(function *types.Func) access {
	if function.Pkg() == nil {
		return unknown
	}
	name := function.Name()
	is := func(names string) bool { return slices.Contains(strings.Fields(names), name) }
	receiver := receiverName(function)
	switch function.Pkg().Path() + receiver {
	case "cmp", "math", "math/bits", "unicode", "time.Duration":
		return reads
	case "strings", "bytes":
		return choose(is("Clone Fields Join Repeat Split"), allocates, reads)
	case "strings.Builder":
		return writesSelf
	case "strconv", "unicode/utf8":
		return choose(strings.HasPrefix(name, "Append") || is("EncodeRune"), writesFirst, reads)
	case "encoding/binary", "encoding/binary.bigEndian", "encoding/binary.littleEndian":
		writes := strings.HasPrefix(name, "Put") || strings.HasPrefix(name, "AppendU") || is("AppendVarint")
		return choose(writes, writesFirst, choose(is("Uint16 Uint32 Uint64 Uvarint Varint"), reads, unknown))
	case "encoding/hex":
		return choose(is("DecodeString EncodeToString"), reads, unknown)
	case "crypto/sha256", "crypto/sha512", "hash/crc32", "crypto/subtle", "crypto/hmac", "crypto/ed25519":
		return choose(is("Sum256 Sum512 Checksum ChecksumIEEE ConstantTimeCompare Equal Verify"), reads, unknown)
	case "errors":
		return choose(is("Is New"), reads, unknown)
	case "fmt": // which trusts the methods String and Error of the operands
		return choose(is("Errorf Sprint Sprintf"), reads, unknown)
	case "sort":
		return choose(is("Search SearchInts SearchStrings"), reads, unknown)
	case "maps":
		return choose(is("Clone Collect"), allocates, choose(is("All Equal EqualFunc Keys Values"), reads, choose(is("Copy DeleteFunc"), writesFirst, unknown)))
	case "slices":
		switch {
		case is("Clone Collect Concat Repeat Sorted SortedFunc SortedStableFunc"):
			return allocates
		case is("AppendSeq Compact CompactFunc Delete DeleteFunc Grow Insert Replace Reverse Sort SortFunc SortStableFunc"):
			return writesFirst
		case is("All Backward BinarySearch BinarySearchFunc Clip Compare CompareFunc Contains ContainsFunc Equal EqualFunc Index IndexFunc"),
			is("IsSorted IsSortedFunc Max MaxFunc Min MinFunc Values"):
			return reads
		}
	}
	return unknown
}

func choose(condition bool, yes, no access) access {
	if condition {
		return yes
	}
	return no
}

// receiverName returns the name of a method's type after a dot, or "" for a function.
func receiverName(function *types.Func) string {
	receiver := function.Signature().Recv()
	if receiver == nil {
		return ""
	}
	t := receiver.Type()
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if named, ok := t.(*types.Named); ok {
		return "." + named.Obj().Name()
	}
	return ".interface"
}
