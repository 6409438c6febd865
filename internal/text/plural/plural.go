// Package plural writes counts with their nouns.
package plural

import (
	"strconv"
	"strings"
)

// Count returns n followed by the noun, which is regular English and given in the singular: "1 run", "2 runs".
func Count(n int, noun string) string {
	if n != 1 {
		if stem, ok := strings.CutSuffix(noun, "ry"); ok {
			noun = stem + "rie"
		}
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}
