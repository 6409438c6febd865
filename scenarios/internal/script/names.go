package script

import (
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// reference is a use of a name: $name, or $name.path for a part of the result.
type reference struct {
	name string
	path []string
}

const namePattern = `[\pL_][\pL\pN_]*(?:-[\pL\pN_]+)*`

var (
	validName      = regexp.MustCompile(`^` + namePattern + `$`)
	wholeReference = regexp.MustCompile(`^\$(` + namePattern + `)((?:\.[\w-]+|` + filterPattern + `)*)$`)
	// queryToken matches a quoted text, which is left alone, or a reference.
	queryToken = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\$` + namePattern + `(?:(?:` + filterPattern + `)*\.\w+)*`)
)

// parseReference reports whether a value is a reference. Text that only contains one is not.
func parseReference(v any) (r reference, ok bool) {
	text, _ := v.(string)
	m := wholeReference.FindStringSubmatch(text)
	if m == nil {
		return r, false
	}
	return reference{m[1], splitPath(strings.TrimPrefix(m[2], "."))}, true
}

// namesIn returns the names that some values use.
func namesIn(values ...any) (names []string) {
	v, _ := normalize(values, -1)
	_, _ = mapLeaves(v, func(leaf any) (any, error) {
		if r, ok := parseReference(leaf); ok {
			names = append(append(names, r.name), namesInPath(r.path)...)
		}
		return leaf, nil
	})
	return names
}

// namesInQuery returns the names that a graph query uses.
func namesInQuery(query string) []string { return namesIn(queryToken.FindAllString(query, -1)) }

// result is what a name stands for: the operation that a step wrote, the view that it read, or both for submit_task.
type result struct {
	op   []byte
	view any
	late error // why a write that will also get a view has none yet
}

// noValue is the error for a name whose step has no result, or none yet.
type noValue struct{ error }

// errNotYetKnown is the error for a value that depends on a view, before the run.
var errNotYetKnown = errors.New("the value is known only in the run")

// resolver replaces names with what they stand for.
type resolver struct {
	env    *Env
	lookup func(name string) (result, error)

	// These describe the request whose fields are being converted.
	request    string
	kernel     string // the compute kernel that it names
	hasOperand bool
	verbatim   bool // it is meant to be invalid, so no text is reinterpreted
}

// userName is an expected value that names a group of one host. It equals that text, and the identity of the host's user.
type userName struct {
	name     string
	identity []byte
}

// expected converts an expected value as it was written.
func (r resolver) expected(written any) (any, error) {
	v, err := normalize(written, 0)
	if err != nil {
		return nil, err
	}
	v, _ = mapLeaves(v, func(leaf any) (any, error) {
		name, _ := leaf.(string)
		if !slices.Contains(r.env.Groups, name) {
			return leaf, nil
		}
		h, err := r.env.host(name)
		if err != nil {
			return leaf, nil
		}
		return userName{name, h.Identity[:]}, nil
	})
	return r.expand(v)
}

// resolve returns the value of a reference. That of a write is an element that it created, by default the first.
func (r resolver) resolve(ref reference) (any, error) {
	if slices.Contains(r.env.Groups, ref.name) && len(ref.path) == 0 {
		h, err := r.env.host(ref.name)
		if err != nil {
			return nil, err
		}
		if r.env.External {
			return int64(h.ID), nil
		}
		return h.Identity[:], nil
	}
	res, err := r.lookup(ref.name)
	switch {
	case err != nil:
		return nil, err
	case res.late != nil && len(ref.path) > 0 && !appliesToList(ref.path[0]):
		return nil, res.late
	case res.op == nil || res.view != nil && len(ref.path) > 0 && !appliesToList(ref.path[0]):
		v, err := r.pick(res.view, ref.path)
		if isAbsence(err) { // never excuses what a host lacks, but not what the assertion itself lacks
			err = noValue{err}
		}
		if err != nil {
			return nil, fmt.Errorf("$%s has %w", ref.name, err)
		}
		return v, nil
	case len(ref.path) == 0:
		return append(slices.Clone(res.op), 0), nil
	}
	index, err := strconv.ParseUint(strings.Join(ref.path, "."), 10, 8)
	if err != nil {
		return nil, fmt.Errorf("$%s names a write, so only the number of a mutation may follow it, as in $%[1]s.2", ref.name)
	}
	return append(slices.Clone(res.op), byte(index)), nil
}

// bytesPrefix begins bytes in hexadecimal, in a place that could also hold a text.
const bytesPrefix = "$0x"

func isBytesLiteral(v any) bool {
	text, _ := v.(string)
	return strings.HasPrefix(text, bytesPrefix)
}

// expand resolves all references and bytes in a value. Two dollar signs at the start of a text stand for one.
func (r resolver) expand(v any) (any, error) {
	return mapLeaves(v, func(leaf any) (any, error) {
		if ref, ok := parseReference(leaf); ok {
			return r.resolve(ref)
		}
		if isBytesLiteral(leaf) {
			return parseHex(leaf.(string)[1:])
		}
		if text, ok := leaf.(string); ok && strings.HasPrefix(text, "$$") {
			return text[1:], nil
		}
		return leaf, nil
	})
}

// expandQuery replaces each reference in a graph query with the selector of its element.
func (r resolver) expandQuery(query string) (expanded string, failed error) {
	expanded = queryToken.ReplaceAllStringFunc(query, func(token string) string {
		ref, ok := parseReference(token)
		if !ok {
			return token
		}
		v, err := r.resolve(ref)
		id, _ := v.([]byte)
		switch {
		case errors.Is(err, errNotYetKnown):
			id = make([]byte, elementBytes)
		case failed != nil:
		case err != nil:
			failed = err
		case len(id) != elementBytes:
			failed = fmt.Errorf("%s is not an element", token)
		}
		return "#" + hex.EncodeToString(id)
	})
	return expanded, failed
}

// The sizes of ids.
const (
	keyBytes     = 32           // of an operation, an identity or a space
	elementBytes = keyBytes + 1 // an operation and the number of one of its mutations
)
