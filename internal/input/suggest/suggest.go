// Package suggest words the errors for a name that is not among the valid ones.
package suggest

import (
	"fmt"
	"strings"

	"github.com/agnivade/levenshtein"
)

// maxName bounds the cost of a comparison. No valid name is nearly as long.
const maxName = 200

// Nearest returns the choice that name most likely misspells or abbreviates, or "" if none is close.
func Nearest(name string, choices []string) string {
	if name == "" || len(name) > maxName {
		return ""
	}
	name = strings.ToLower(name)
	best, least := "", 1+min(3, (len(name)+2)/3)
	for _, choice := range choices {
		c := strings.ToLower(choice)
		d := levenshtein.ComputeDistance(name, c)
		if len(name) >= 3 && len(c) >= 3 && (strings.HasPrefix(c, name) || strings.HasSuffix(c, name) || strings.HasPrefix(name, c)) {
			d = min(d, 1+min(1, d/3))
		}
		if d < least && d < len(name) {
			best, least = choice, d
		}
	}
	return best
}

// Hint returns " (did you mean X?)" for the nearest choice, or "" if none is close.
func Hint(name string, choices []string) string {
	if near := Nearest(name, choices); near != "" {
		return " (did you mean " + near + "?)"
	}
	return ""
}

// Unknown says that name is not a valid thing, such as a "field" or a "group", with the nearest choice and all choices.
func Unknown(thing, name string, choices []string) string {
	if len(choices) == 0 {
		return fmt.Sprintf("unknown %s %q; there is none to choose from", thing, name)
	}
	return fmt.Sprintf("unknown %s %q%s; the choices are %s", thing, name, Hint(name, choices), strings.Join(choices, ", "))
}
