// Package logtext keeps users' text from acting in the log of a CI job.
//
// CI systems read commands from a job's output. GitHub takes a line that begins with "::NAME", after any white space, and "##[NAME]"
// anywhere in a line; Azure and TeamCity have forms like the latter. A carriage return begins a line too, and is a part of GitLab's markers.
// Since output is wrapped, any word of a user's text can come to begin a line. So the guard is where output is written, not where text is read.
package logtext

import (
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

var (
	lineCommand   = regexp.MustCompile(`(?m)^([\t\v\f\x{85}\x{feff}\pZ]*)(::\pL)`)
	inlineCommand = regexp.MustCompile(`#(#[A-Za-z]*\[)`)
	loneReturn    = regexp.MustCompile(`\r+([^\r\n]|\z)`)
)

// Inert returns text with a backslash in whatever a CI system would take for a command. The text may begin a line.
func Inert(text string) string {
	if strings.Contains(text, "\r") {
		text = loneReturn.ReplaceAllString(text, `\r$1`)
	}
	if strings.Contains(text, "::") {
		text = lineCommand.ReplaceAllString(text, `$1\$2`)
	}
	if strings.Contains(text, "##") {
		text = inlineCommand.ReplaceAllString(text, `#\$1`)
	}
	return text
}

// Writer makes each write Inert.
type Writer struct{ To io.Writer }

func (w Writer) Write(b []byte) (int, error) {
	_, err := io.WriteString(w.To, Inert(string(b)))
	if err != nil {
		return 0, err
	}
	return len(b), nil
}

// IsControl reports whether a character ends a line, or controls a terminal.
func IsControl(r rune) bool { return unicode.IsControl(r) || unicode.In(r, unicode.Zl, unicode.Zp) }

// OneLine returns text with Go's escapes in place of such characters.
func OneLine(text string) string {
	var b strings.Builder
	for _, r := range text {
		if IsControl(r) {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}
