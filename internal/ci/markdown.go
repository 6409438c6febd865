package ci

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
)

// This file makes Markdown that shows a text as it is. It uses code spans rather than backslashes, because GitHub and GitLab look for
// links, mentions and emoji after they have removed those.

var (
	// markup matches what may be markup in a word: Markdown's own characters, an address, a mention or an emoji.
	markup = regexp.MustCompile("[\\\\`*_\\[\\]<>&~$#{}]" + `|://|(?i:www\.|mailto:|xmpp:)|(^|\W)@\w|@[\w-]*\.\w|:[\w+-]+:`)
	// blockStart matches a word that makes a list, a rule or a table of the line that it begins.
	blockStart = regexp.MustCompile(`^([-+=:]+|\d+[.)])$`)
)

// cell formats text for a paragraph, a heading, an item of a list or a cell of a table.
func cell(text string) string {
	lines := strings.Split(strings.TrimRight(strings.ReplaceAll(text, "\r\n", "\n"), "\n"), "\n")
	for i, line := range lines {
		// Only outside a code span does a bar have the same escape in a table and elsewhere.
		parts := strings.Split(line, "|")
		for j, part := range parts {
			parts[j] = literalWords(logtext.OneLine(part), j == 0)
		}
		lines[i] = strings.Join(parts, `\|`)
	}
	return strings.Join(lines, "<br>")
}

// literalWords puts into code spans the words that could be markup, and the spaces that HTML would collapse.
func literalWords(text string, beginsLine bool) string {
	words := strings.Split(text, " ")
	last := len(words) - 1
	needsCode := func(i int) bool {
		isIndent := i == 0 && beginsLine && last > 0
		switch {
		case i < 0 || i > last:
			return false
		case words[i] == "":
			return isIndent || i > 0 && i < last
		}
		return markup.MatchString(words[i]) || i == 0 && beginsLine && blockStart.MatchString(words[i])
	}
	isExtraSpace := func(i int) bool { return needsCode(i) && words[i] == "" }
	inCode := func(i int) bool { return i <= last && (needsCode(i) || isExtraSpace(i-1) || isExtraSpace(i+1)) }
	var out []string
	for i := 0; i <= last; i++ {
		first := i
		if !inCode(i) {
			out = append(out, words[i])
			continue
		}
		for inCode(i + 1) {
			i++
		}
		run := strings.Join(words[first:i+1], " ")
		code := cmp.Or(strings.TrimRight(run, ".,"), run) // the sentence's punctuation stays outside
		out = append(out, codeSpan(code)+run[len(code):])
	}
	return strings.Join(out, " ")
}

// codeSpan formats text as inline code. In a table, its bars still need a backslash.
func codeSpan(text string) string {
	if text == "" {
		return ""
	}
	text = logtext.OneLine(text)
	fence := fenceFor(text, "`")
	touchesFence := strings.HasPrefix(text, "`") || strings.HasSuffix(text, "`")
	looksPadded := strings.HasPrefix(text, " ") && strings.HasSuffix(text, " ") && strings.Trim(text, " ") != ""
	if touchesFence || looksPadded { // Markdown removes one space at each end
		text = " " + text + " "
	}
	return fence + text + fence
}

// codeBlock formats lines of text as a block of code.
func codeBlock(text string) string {
	fence := fenceFor(text, "```")
	return fence + "text\n" + strings.TrimSuffix(text, "\n") + "\n" + fence + "\n"
}

// fenceFor lengthens a fence until it has more backticks than text has in a row.
func fenceFor(text, fence string) string {
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fence
}
