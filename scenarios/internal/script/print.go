package script

import (
	"encoding/hex"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// MarshalYAML prints the step on one line.
func (s Step) MarshalYAML() ([]byte, error) { return printFields(&s) }

// MarshalYAML prints the assertion on one line.
func (a Assertion) MarshalYAML() ([]byte, error) { return printFields(&a) }

// printFields prints the fields of a struct that are set. The YAML library's own output does not read back for every
// text, and an assertion in a plan must expect exactly what it did in the file.
func printFields(item any) ([]byte, error) {
	var parts []string
	for _, f := range yamlfile.Fields(reflect.ValueOf(item).Elem()) {
		if f.Value.IsZero() && (f.Key != "at" || f.Value.Kind() == reflect.String) { // a step at 0 is not one without a time
			continue
		}
		v, err := normalize(f.Value.Interface(), 0)
		if err != nil {
			return nil, err
		}
		parts = append(parts, f.Key+": "+printValue(v))
	}
	return []byte("{" + strings.Join(parts, ", ") + "}"), nil
}

var (
	plainWord   = regexp.MustCompile(`^(\$?[A-Za-z]|[\d.]+[hms])[\w.-]*$`)
	specialWord = regexp.MustCompile(`(?i)^(true|false|null|yes|no|on|off|y|n)$`)
)

func printValue(v any) string {
	var parts []string
	switch x := v.(type) {
	case nil:
		return "null"
	case string:
		if plainWord.MatchString(x) && !specialWord.MatchString(x) {
			return x
		}
		return strconv.Quote(x)
	case []byte:
		return strconv.Quote(hex.EncodeToString(x))
	case []any:
		for _, item := range x {
			parts = append(parts, printValue(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(x)) {
			parts = append(parts, printValue(key)+": "+printValue(x[key]))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	text, _ := scalarText(v)
	return text
}
