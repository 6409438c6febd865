package doctest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// command is one `$` line of a console block, with the exit code and the output that the page shows for it.
type command struct {
	line   int
	text   string
	exit   int
	output []string
}

var exitComment = regexp.MustCompile(`#\s*exits (\d+)`)

// parseTranscript splits a console block into commands.
func parseTranscript(b block) ([]command, error) {
	var commands []command
	continued := false
	for i, line := range strings.Split(strings.TrimRight(b.text, "\n"), "\n") {
		text, starts := strings.CutPrefix(line, "$ ")
		switch last := len(commands) - 1; {
		case continued:
			commands[last].text += "\n" + line
		case starts:
			commands = append(commands, command{line: b.line + 1 + i, text: text})
		case last < 0:
			return nil, fmt.Errorf("a console block must start with `$ `, not %q", line)
		default:
			commands[last].output = append(commands[last].output, line)
		}
		continued = (continued || starts) && strings.HasSuffix(line, `\`)
	}
	for i, c := range commands {
		if m := exitComment.FindStringSubmatch(c.text); m != nil {
			commands[i].exit, _ = strconv.Atoi(m[1])
		}
	}
	return commands, nil
}

// progressLine matches what a run prints only if the machine is slow.
var progressLine = regexp.MustCompile(`: [\d.]+ of [\d.]+ s virtual · .* real time$`)

// shows reports whether output is what the page shows. An ellipsis matches any text within its line, and a line that is only
// an ellipsis matches any lines. Blank lines, progress lines and the width of spaces do not count. A page that shows nothing accepts
// anything.
func (c command) shows(output string) bool {
	var pattern, got strings.Builder
	for _, line := range c.output {
		switch line = squeezed(line); line {
		case "":
		case "…":
			pattern.WriteString(`(?:.*\n)*`)
		default:
			pattern.WriteString(strings.ReplaceAll(regexp.QuoteMeta(line), "…", ".*") + `\n`)
		}
	}
	for line := range strings.Lines(output) {
		if line = squeezed(line); line != "" && !progressLine.MatchString(line) {
			got.WriteString(line + "\n")
		}
	}
	return pattern.Len() == 0 || regexp.MustCompile(`^`+pattern.String()+`$`).MatchString(got.String())
}

func squeezed(line string) string { return strings.Join(strings.Fields(line), " ") }

func TestTranscript(t *testing.T) {
	commands, err := parseTranscript(block{line: 10, text: "$ first \\\n  --flag  # exits 2\nfail  in … s\n…\nend.\n$ second\n"})
	if err != nil || len(commands) != 2 {
		t.Fatalf("got %+v, %v", commands, err)
	}
	first, second := commands[0], commands[1]
	if first.exit != 2 || !strings.Contains(first.text, "--flag") || second.exit != 0 || second.line != 16 {
		t.Errorf("got %+v", commands)
	}
	for output, want := range map[string]bool{
		"fail in 3 s\nend.\n":           true,
		"  fail   in 3 s\na\n\nb\nend.": true,
		"pass in 3 s\nend.\n":           false,
		"fail in 3\ns\nend.\n":          false,
		"fail in 3 s\nends\n":           false,
		"fail in 3 s\nend.\nmore\n":     false,
		"":                              false,
	} {
		if got := first.shows(output); got != want {
			t.Errorf("shows(%q) = %v, want %v", output, got, want)
		}
	}
	slow := "  churn@1: 1.0 of 115.2 s virtual · 16 events/s · 0.0229× real time\nfail in 3 s\nend.\n"
	if !first.shows(slow) {
		t.Error("a progress line counts as output")
	}
	if _, err := parseTranscript(block{text: "output without a command\n"}); err == nil {
		t.Error("a block without a command was accepted")
	}
}
