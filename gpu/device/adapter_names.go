package device

import (
	"fmt"
	"strconv"
	"strings"
)

// FindAdapter returns the index in a list of Adapters of the one that Options.Adapter names.
func FindAdapter(list []Info, name string) (int, error) {
	if name == "" {
		return 0, nil
	}
	if number, err := strconv.Atoi(name); err == nil && number >= 1 && number <= len(list) {
		return number - 1, nil
	}
	var known []string
	for i, a := range list {
		if len(name) > 2 && strings.Contains(strings.ToLower(a.Adapter), strings.ToLower(name)) { // a digit is in most names
			return i, nil
		}
		known = append(known, fmt.Sprintf("%d (%s)", i+1, a.Adapter))
	}
	return 0, fmt.Errorf("there is no adapter %q; give the number or a part of the name of one of these: %s", name, strings.Join(known, ", "))
}
