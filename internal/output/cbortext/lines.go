package cbortext

import "strings"

// Lines breaks diagnostic notation into lines. A list that is wider than width gets a line for each item, indented, and so do
// the lists in it that consist of several lists or maps. Any other item stays whole, however wide it is.
func Lines(text string, width int) []string {
	if len(text) <= width {
		return []string{text}
	}
	items := itemsOf(text)
	if len(items) == 0 {
		return []string{text}
	}
	lines := []string{text[:1]}
	for i, item := range items {
		inner := []string{item}
		if isTable(item) {
			inner = Lines(item, width)
		}
		if i < len(items)-1 {
			inner[len(inner)-1] += ","
		}
		for _, line := range inner {
			lines = append(lines, "  "+line)
		}
	}
	return append(lines, text[len(text)-1:])
}

// isTable reports whether a text is a list or map whose first item is another.
func isTable(text string) bool {
	return strings.HasPrefix(text, "[[") || strings.HasPrefix(text, "[{")
}

// itemsOf returns the items of a list or the entries of a map, and nil for any other text.
func itemsOf(text string) (items []string) {
	if len(text) < 3 || !strings.ContainsAny(text[:1], "[{") {
		return nil
	}
	inner := text[1 : len(text)-1]
	depth, begin, quoted := 0, 0, false
	for i := 0; i < len(inner); i++ {
		switch c := inner[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '[' || c == '{' || c == '(':
			depth++
		case c == ']' || c == '}' || c == ')':
			depth--
		case c == ',' && depth == 0:
			items = append(items, strings.TrimSpace(inner[begin:i]))
			begin = i + 1
		}
	}
	return append(items, strings.TrimSpace(inner[begin:]))
}
