package external

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// CrashRule is the sim.Breach.Rule of every crash. It enters the digest, so it says nothing that depends on the machine.
const CrashRule = "the command ended"

// Crash describes the end of a process during a step.
type Crash struct {
	Signature string // the same for crashes of one cause, as in "IndexError at node.py:46"
	Message   string // one line, followed by the quoted standard error
}

// exception is what a runtime printed about an uncaught error.
type exception struct {
	name    string
	message string
	frames  []frame // the innermost first
}

type frame struct{ file, line string }

var (
	pythonFrame = regexp.MustCompile(`^\s+File "(.+)", line (\d+)`)
	// otherFrame matches a frame of JavaScript, the JVM, .NET or Go.
	otherFrame = regexp.MustCompile(`^(?:\s+at (?:.*\) in |.*\()?|\t)(?:file://)?([^()]+?):(?:line )?(\d+)(?::\d+)?(?:\)| \+0x| \{|$)`)
	thrown     = regexp.MustCompile(`^(?:Exception in thread ".*" |Unhandled exception\. |Caused by: )?([\w.$]*(?:Error|Exception)|panic|fatal error)\b`)
	rustPanic  = regexp.MustCompile(`panicked at (.+):(\d+):\d+:$`)
	library    = regexp.MustCompile(`^(<|node:)|/(node_modules|site-packages)/`)
	// values matches what differs between two messages of one cause: runs of numbers, and quoted text.
	values = regexp.MustCompile(`"[^"]*"|'[^']*'|-?\d\w*([, .]+-?\d\w*)*`)
)

// describeCrash returns the signature and the summary of a crash, from the exit status and the last step's standard error.
// folder is that of the program.
func describeCrash(status string, output []string, folder string) (signature, summary string) {
	e := lastException(output)
	if len(e.frames) > 0 {
		site := e.site(folder)
		return fmt.Sprintf("%.100s at %s", e.name, site), fmt.Sprintf("%.*s (%s, %s)", maxQuotedLine, e.message, site, status)
	}
	summary = fmt.Sprintf("%s (%s)", CrashRule, status)
	for _, line := range slices.Backward(output) {
		if line = strings.TrimSpace(line); line != "" {
			return fmt.Sprintf("%s after %.100q", status, values.ReplaceAllString(line, "_")), summary
		}
	}
	return status, summary
}

// lastException returns the last exception with a stack trace in some output, or one without frames.
func lastException(output []string) (last exception) {
	var header exception // whose frames follow it
	var python []frame   // whose exception follows them
	for i, line := range output {
		if m := pythonFrame.FindStringSubmatch(line); m != nil {
			python = append(python, frame{m[1], m[2]})
		} else if len(python) > 0 && line != "" && line[0] != ' ' {
			name, _, _ := strings.Cut(line, ":")
			slices.Reverse(python)
			last, python = exception{name, line, python}, nil
		} else if m := rustPanic.FindStringSubmatch(line); m != nil {
			last, header = exception{"panic", output[min(i+1, len(output)-1)], []frame{{m[1], m[2]}}}, exception{}
		} else if m := thrown.FindStringSubmatch(line); m != nil {
			header = exception{name: m[1], message: line}
		} else if m := otherFrame.FindStringSubmatch(line); m != nil && header.name != "" {
			header.frames = append(header.frames, frame{m[1], m[2]})
			last = header
		}
	}
	return last
}

// site returns the innermost line of the program's own code, since different bugs may fail on one line of a library. It
// leaves out the folder, which differs between checkouts.
func (e exception) site(folder string) string {
	resolved, _ := filepath.EvalSymlinks(folder)
	isOwn := func(f frame) bool {
		inFolder := !filepath.IsAbs(f.file) || contains(folder, f.file) || contains(cmp.Or(resolved, folder), f.file)
		return inFolder && !library.MatchString(filepath.ToSlash(f.file))
	}
	f := e.frames[max(0, slices.IndexFunc(e.frames, isOwn))]
	return fmt.Sprintf("%.100s:%.10s", path.Base(filepath.ToSlash(f.file)), f.line)
}

// How much of standard error a failure shows. Some runtimes name the error first, and others last.
const (
	firstQuotedLines = 20
	lastQuotedLines  = 40
	maxQuotedLine    = 300 // characters
)

// quote returns output as the lines that follow a message, in the form that results.Row does not wrap.
func quote(output []string) string {
	if omitted := len(output) - firstQuotedLines - lastQuotedLines; omitted > 1 {
		gap := []string{fmt.Sprintf("… %d more lines", omitted)}
		output = slices.Concat(output[:firstQuotedLines], gap, output[firstQuotedLines+omitted:])
	}
	var b strings.Builder
	for _, line := range output {
		b.WriteString(strings.TrimRight(fmt.Sprintf("\n  | %.*s", maxQuotedLine, line), " "))
	}
	return b.String()
}
