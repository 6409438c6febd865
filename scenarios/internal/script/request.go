package script

import (
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var requests = sync.OnceValue(checkers.Requests)

var requestsByName = sync.OnceValue(func() map[string]checkers.RequestInfo {
	byName := map[string]checkers.RequestInfo{}
	for _, r := range requests() {
		byName[r.Name] = r
	}
	return byName
})

// findRequest returns the request that a name spells, among those that match. It returns their names too.
func findRequest(name string, match func(*checkers.RequestInfo) bool) (found checkers.RequestInfo, names []string) {
	for _, r := range requests() {
		if match(&r) {
			names = append(names, r.Name)
		}
	}
	name = yamlfile.Match(name, names)
	if i := slices.IndexFunc(requests(), func(r checkers.RequestInfo) bool { return r.Name == name }); i >= 0 {
		found = requests()[i]
	}
	return found, names
}

// requestNamed returns a request's description, which is empty if there is no such request.
func requestNamed(name string) checkers.RequestInfo {
	r, exact := requestsByName()[name]
	if !exact && name != "" {
		r, _ = findRequest(name, func(*checkers.RequestInfo) bool { return true })
	}
	return r
}

// fieldsOf returns the fields that a request takes. One that wraps a view also takes the fields of that view.
func fieldsOf(info checkers.RequestInfo, with map[string]any) []checkers.FieldInfo {
	inner, _ := with["view"].(string)
	if slices.ContainsFunc(info.Fields, func(f checkers.FieldInfo) bool { return f.Name == "view" }) {
		return slices.Concat(info.Fields, requestNamed(inner).Fields)
	}
	return info.Fields
}

// fields converts the fields of a request, as a user wrote them, into those that the node expects. Unless unchecked is
// set, it reports all that are unknown, missing or invalid. Each error starts with its path below "with".
func (r resolver) fields(info checkers.RequestInfo, with map[string]any, unchecked bool) (map[string]any, []error) {
	var errs []error
	var names []string
	r.request = info.Name
	r.kernel = kernelOf(with)
	r.hasOperand = fieldIn(with, "operand") != nil
	r.verbatim = r.verbatim || unchecked
	known, out := fieldsOf(info, with), map[string]any{}
	for _, f := range known {
		names = append(names, f.Name)
	}
	given := map[string]bool{}
	for _, key := range slices.Sorted(maps.Keys(with)) {
		f := checkers.FieldInfo{Name: key, Type: checkers.FieldAny}
		if i := slices.Index(names, yamlfile.Match(key, names)); i >= 0 {
			f = known[i]
		} else if !unchecked {
			given[suggest.Nearest(key, names)] = true
			errs = append(errs, fmt.Errorf("with: %s", suggest.Unknown("field", key, names)))
			continue
		}
		if given[f.Name] && out[f.Name] != nil {
			errs = append(errs, fmt.Errorf("with: %s is given twice", f.Name))
		}
		given[f.Name] = true
		v, err := r.field(f, with[key], unchecked)
		if out[f.Name] = v; err != nil && !errors.Is(err, errNotYetKnown) {
			errs = append(errs, fmt.Errorf("with.%s: %w", f.Name, err))
		}
	}
	for _, f := range known {
		if f.Required && !given[f.Name] && !unchecked {
			errs = append(errs, fmt.Errorf("with: %s needs the field %s (%s)", info.Name, f.Name, f.Type))
		}
	}
	return out, errs
}

// field converts and validates one field. If unchecked is set, a value that does not convert is sent as it is.
func (r resolver) field(f checkers.FieldInfo, written any, unchecked bool) (any, error) {
	written, err := normalize(written, 1)
	if err != nil {
		return nil, err
	}
	v, err := r.convert(f, written)
	if unchecked && err != nil {
		return r.expand(written)
	}
	if unchecked || err != nil {
		return v, err
	}
	raw, err := encodeCBOR(v)
	if err != nil {
		return nil, err
	}
	if why := f.Check(raw); why != "" {
		return nil, fmt.Errorf("%s %s; to send it all the same, add unchecked: true to a step", format(written, shortHex), why)
	}
	return v, nil
}

// convert turns a value as it was written into one of the field's type.
func (r resolver) convert(f checkers.FieldInfo, v any) (any, error) {
	text, isScalar := scalarText(v)
	_, isReference := parseReference(v)
	path, isFile := pathIn(v)
	mapping, isMapping := v.(map[string]any)
	_, isList := v.([]any)
	switch {
	case isBytesLiteral(v):
		return r.expand(v)
	case isFile && takesFile(f):
		return r.fileContent(f, path)
	case f.Name == "content" && f.Type == checkers.FieldText:
		return r.document(v)
	case f.Name == "input" && f.Type == checkers.FieldBytes && (isMapping || isList):
		input, err := r.expand(v)
		if err != nil {
			return nil, err
		}
		if r.request == runTask {
			return taskInput(r.kernel, input, r.hasOperand)
		}
		return kernelInput(r.kernel, input)
	case f.Name == "data" && r.request == addOperand && isMapping:
		return operandData(mapping)
	case f.Name == "args" && isMapping:
		return r.agentArguments(mapping)
	case f.Type == checkers.FieldIDs:
		return convertItems(v, func(item any) ([]any, error) { return r.ids(f.Name, item) })
	case f.Type == checkers.FieldIntegers:
		return convertItems(v, r.integers)
	case f.Name == "query" && isScalar:
		return r.query(text)
	case f.Name == "seed" && isScalar: // of sign_in
		h, err := r.env.host(strings.TrimPrefix(text, "$"))
		if err != nil {
			return nil, err
		}
		return h.Seed[:], nil
	case isReference || !isScalar:
	case f.Type == checkers.FieldText:
		v = text
	case f.Type == checkers.FieldBoolean:
		return quantity.Bool(text)
	case f.Type == checkers.FieldInteger:
		return r.integer(f.Name, text)
	case f.Type == checkers.FieldNumber:
		x, err := strconv.ParseFloat(text, 64) // a step may also send NaN and Inf
		if err != nil {
			x, err = quantity.Number(text)
		}
		if err != nil {
			return nil, fmt.Errorf("%q is not a number", text)
		}
		return x, nil
	case f.Type == checkers.FieldElement:
		if b, err := parseHex(text); err == nil && len(b) == elementBytes {
			return b, nil
		}
		return nil, fmt.Errorf("%q is not an element; write $name for the result of a step that has as: name", text)
	case f.NamesSpace && !isHexKey(text):
		space, err := r.env.space(text)
		if err != nil {
			return nil, err
		}
		return space.ID[:], nil
	case f.Type == checkers.FieldBytes && isUserField(f.Name):
		return r.identity(text)
	case f.Type == checkers.FieldBytes:
		return parseHex(text)
	}
	return r.expand(v)
}

// isHexKey reports whether a text is 32 bytes in hexadecimal.
func isHexKey(text string) bool {
	b, err := parseHex(text)
	return err == nil && len(b) == keyBytes
}

// convertItems converts each item of a list into any number of items.
func convertItems(v any, convert func(any) ([]any, error)) (any, error) {
	list := []any{}
	for _, item := range asList(v) {
		items, err := convert(item)
		if err != nil {
			return nil, err
		}
		list = append(list, items...)
	}
	return list, nil
}

// ids converts an item of a list of ids: a space's name in the field "spaces", a step's name for its operation, or a
// group or a host number for the identities of its users.
func (r resolver) ids(field string, item any) (list []any, err error) {
	text, _ := scalarText(item)
	if b, ok := item.([]byte); ok {
		return []any{b}, nil
	}
	if b, err := parseHex(text); err == nil && len(b) == keyBytes {
		return []any{b}, nil
	}
	if ref, ok := parseReference(item); ok && !slices.Contains(r.env.Groups, ref.name) {
		v, err := r.resolve(ref)
		if b, ok := v.([]byte); ok && len(b) == elementBytes {
			v = b[:keyBytes]
		}
		return asList(v), err
	}
	if field == "spaces" {
		s, err := r.env.space(text)
		if err != nil {
			return nil, err
		}
		return []any{s.ID[:]}, nil
	}
	hosts, err := r.env.hosts(strings.TrimPrefix(text, "$"))
	for _, h := range hosts {
		list = append(list, h.Identity[:])
	}
	return list, err
}

// integers converts an item of a list of integers, in which a group stands for the addresses of its hosts.
func (r resolver) integers(item any) (list []any, err error) {
	name, isText := item.(string)
	if _, isReference := parseReference(item); !isText || isReference {
		v, err := r.expand(item)
		return asList(v), err
	}
	hosts, err := r.env.hosts(name)
	for _, h := range hosts {
		list = append(list, int64(sim.AddrOf(h.ID)))
	}
	return list, err
}

// integer converts a whole number, the name of a role, a size, a share, a duration, or a virtual time in the field "until".
func (r resolver) integer(field, text string) (any, error) {
	if i, exact, err := quantity.Integer(text); err == nil && exact && i.IsInt64() {
		return i.Int64(), nil
	}
	switch field {
	case "role":
		if i := slices.Index(r.env.Roles, strings.ToLower(text)); i >= 0 {
			return int64(i + 1), nil
		}
		return nil, errors.New(suggest.Unknown("role", text, r.env.Roles))
	case "size":
		return quantity.Size(text)
	case "battery", "required", "share":
		return wholeParts(text, 100)
	case "audit":
		return wholeParts(text, 1000)
	case "until":
		at, err := quantity.Duration(text)
		return (r.env.Wall0 + at).Milliseconds(), err
	}
	unit := timeUnit(r.request, field)
	if unit != 0 {
		return wholeUnits(text, unit)
	}
	return nil, fmt.Errorf("%q is not a whole number", text)
}

// query resolves the names in a graph query, and checks its syntax.
func (r resolver) query(text string) (string, error) {
	text, err := r.expandQuery(text)
	if err != nil {
		return "", err
	}
	if _, err := graph.ParseQuery(text); err != nil {
		return "", errors.New(strings.TrimPrefix(err.Error(), "query: "))
	}
	return text, nil
}

func parseHex(text string) ([]byte, error) {
	b, err := hex.DecodeString(strings.TrimPrefix(text, "0x"))
	if err != nil {
		return nil, fmt.Errorf("%q is not bytes in hexadecimal", text)
	}
	return b, nil
}

// body encodes a request.
func (r resolver) body(do string, space *Space, with map[string]any, unchecked bool) ([]byte, error) {
	if r.env.External {
		return r.externalBody(do, with)
	}
	fields, errs := r.fields(requestNamed(do), with, unchecked)
	if len(errs) > 0 {
		return nil, errs[0]
	}
	all := map[string]any{"do": do, "space": space.ID[:]}
	maps.Copy(all, fields)
	return encodeCBOR(all)
}

// resultOf returns what a view is about: the field that its table names, its only field, or else the whole view.
func resultOf(info checkers.RequestInfo, view any) any {
	m, _ := view.(map[string]any)
	for key, v := range m {
		if key == info.Result || len(m) == 1 {
			return v
		}
	}
	return view
}

// withFinalKey returns an encoded write that asks for the reply final.
func withFinalKey(body []byte) ([]byte, error) {
	var fields map[string]cbor.RawMessage
	err := decodeCBOR(body, &fields)
	if err != nil {
		return nil, err
	}
	fields["final"], err = encodeCBOR(true)
	if err != nil {
		return nil, err
	}
	return encodeCBOR(fields)
}
