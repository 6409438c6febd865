package results

import (
	"strings"
	"unicode/utf8"
)

// Columns is the maximum width of terminal output. Only a single long word may exceed it.
const Columns = 100

// Width counts the runes of a line, excluding colour escapes.
func Width(s string) int {
	n := utf8.RuneCountInString(s)
	for {
		i := strings.Index(s, "\x1b[")
		if i < 0 {
			return n
		}
		j := strings.IndexByte(s[i:], 'm')
		n -= j + 1
		s = s[i+j+1:]
	}
}

// Wrap breaks text at spaces into lines of at most columns. The first line starts with head, and the others with
// margin.
func Wrap(head, margin, text string, columns int) []string {
	var lines []string
	line := head
	for i, word := range strings.Fields(text) {
		switch {
		case i > 0 && Width(line)+1+Width(word) > columns:
			lines = append(lines, line)
			line = margin
		case i > 0:
			line += " "
		}
		line += word
	}
	return append(lines, strings.TrimRight(line, " "))
}

// Row wraps text to Columns after head. Later lines are indented to match head, or by margin if it is given. Every line
// ends in a newline. A stack trace at the end of text keeps its lines, and so does output that is quoted with "  |".
func Row(head, text string, margin ...string) string {
	indent := strings.Repeat(" ", Width(head))
	if len(margin) > 0 {
		indent = margin[0]
	}
	stack := ""
	for _, start := range []string{"\n  at ", "\n  |"} {
		if at := strings.Index(text, start); at >= 0 {
			text, stack = text[:at], strings.ReplaceAll(text[at:], "\n", "\n"+indent)+stack
		}
	}
	return strings.Join(Wrap(head, indent, text, Columns), "\n") + stack + "\n"
}
