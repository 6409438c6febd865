package script

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A path selects a part of a value. Each of its segments is a key, an index, "count", or a filter such as [text=hello].

const filterPattern = `\[([^=\[\]]+)=\s*("(?:[^"\\]|\\.)*"|[^\]]*)\]`

var (
	anyFilter   = regexp.MustCompile(filterPattern)
	wholeFilter = regexp.MustCompile(`^` + filterPattern + `$`)
)

// filter selects the items of a list in which a field has a value.
type filter struct {
	field  string
	value  string
	quoted bool // the value is a text, even if it looks like a name
}

func parseFilter(segment string) (filter, bool) {
	m := wholeFilter.FindStringSubmatch(segment)
	if m == nil {
		return filter{}, false
	}
	f := filter{field: strings.TrimSpace(m[1]), value: strings.TrimSpace(m[2])}
	text, err := strconv.Unquote(f.value)
	if err == nil && strings.HasPrefix(f.value, `"`) {
		f.value = text
		f.quoted = true
	}
	return f, true
}

// splitPath returns the segments of a path.
func splitPath(path string) []string {
	if path == "" {
		return nil
	}
	at := anyFilter.FindStringIndex(path)
	if at == nil {
		return strings.Split(path, ".")
	}
	before := splitPath(strings.TrimSuffix(path[:at[0]], "."))
	after := splitPath(strings.TrimPrefix(path[at[1]:], "."))
	return slices.Concat(before, []string{path[at[0]:at[1]]}, after)
}

// keysInPath returns the keys that a path reads, those of its filters included.
func keysInPath(path []string) (keys []string) {
	for _, segment := range path {
		f, isFilter := parseFilter(segment)
		switch {
		case isFilter:
			keys = append(keys, keysInPath(splitPath(f.field))...)
		case !appliesToList(segment):
			keys = append(keys, segment)
		}
	}
	return keys
}

// namesInPath returns the names that a path's filters use.
func namesInPath(path []string) (names []string) {
	for _, segment := range path {
		f, isFilter := parseFilter(segment)
		if isFilter && !f.quoted {
			names = append(names, namesIn(f.value)...)
		}
	}
	return names
}

// appliesToList reports whether a segment is about a whole list, and not about each of its items.
func appliesToList(segment string) bool {
	_, err := strconv.Atoi(segment)
	return err == nil || segment == "count"
}

// absence is the error for a value that is not there, although nothing is wrong with how it was asked for.
type absence struct{ error }

func isAbsence(err error) bool { return errors.As(err, new(absence)) }

// pick returns the part of a value at a path. On a list, "count" gives its length, and a key is applied to each item.
func (r resolver) pick(v any, path []string) (any, error) {
	if len(path) == 0 {
		return v, nil
	}
	key := path[0]
	f, isFilter := parseFilter(key)
	if isFilter {
		return r.pickMatches(asList(v), f, path[1:])
	}
	switch x := v.(type) {
	case nil:
		return nil, absence{fmt.Errorf("no field %q in a value that is not set", key)}
	case map[string]any:
		if item, ok := x[key]; ok {
			return r.pick(item, path[1:])
		}
		if key == "count" {
			return r.pick(int64(len(x)), path[1:])
		}
		return nil, fmt.Errorf("no field %q among [%s]", key, strings.Join(slices.Sorted(maps.Keys(x)), ", "))
	case []any:
		return r.pickInList(x, path)
	}
	return nil, fmt.Errorf("no field %q in a single value", key)
}

func (r resolver) pickInList(items []any, path []string) (any, error) {
	if path[0] == "count" {
		return r.pick(int64(len(items)), path[1:])
	}
	index, err := strconv.Atoi(path[0])
	switch {
	case err == nil && (index < 0 || index >= len(items)):
		return nil, absence{fmt.Errorf("no item %d in a list of %d", index, len(items))}
	case err == nil:
		return r.pick(items[index], path[1:])
	}
	list := make([]any, len(items))
	for i := range items {
		list[i], err = r.pick(items[i], path[:1])
		if err != nil && !isAbsence(err) { // an item without a value must not hide the others
			return nil, err
		}
	}
	return r.pick(list, path[1:])
}

// pickMatches applies the rest of a path to the items that a filter selects. A single match stands for itself. To find
// none is an error, unless the matches are counted: otherwise any lacks would hold.
func (r resolver) pickMatches(items []any, f filter, rest []string) (any, error) {
	var want any = f.value
	if !f.quoted {
		var err error
		want, err = r.expected(f.value)
		if err != nil {
			return nil, err
		}
	}
	found := []any{}
	for _, item := range items {
		got, err := r.pick(item, splitPath(f.field))
		if err != nil && !isAbsence(err) {
			return nil, err
		}
		if equal(got, want) {
			found = append(found, item)
		}
	}
	switch {
	case len(rest) > 0 && appliesToList(rest[0]):
		return r.pick(found, rest)
	case len(found) == 0:
		return nil, absence{fmt.Errorf("no item whose %s is %s in a list of %d", f.field, f.value, len(items))}
	case len(found) == 1:
		return r.pick(found[0], rest)
	}
	return r.pick(found, rest)
}
