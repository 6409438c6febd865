package sim

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// MarshalText formats a plan with one item per line: calm, end, and then the samples, scripts and faults in order.
func (p Plan) MarshalText() ([]byte, error) {
	var b bytes.Buffer
	fmt.Fprintf(&b, "calm %v\nend %v\n", p.Calm, p.End)
	for _, at := range p.Samples {
		fmt.Fprintf(&b, "sample %v\n", at)
	}
	for _, s := range p.Scripts {
		fmt.Fprintf(&b, "script %d %s%s\n", s.Host, quote(s.Kind), formatArgs(s.Args))
	}
	for _, f := range p.Faults {
		fmt.Fprintln(&b, f.line())
	}
	return b.Bytes(), nil
}

// line formats a fault window as a line of a plan.
func (f Window) line() string {
	return fmt.Sprintf("fault %s %v %v%s%s", quote(f.Kind), f.Begin, f.End, formatArgs(f.Args), formatTrigger(f.Trigger)) + formatLasting(f.Lasting)
}

// formatTrigger formats the end of a fault's line, as in " after send of=receipt nth=3 on=2 for=1s".
func formatTrigger(t *Trigger) string {
	if t == nil {
		return ""
	}
	args := []Arg{{"of", t.Of}, {"nth", strconv.Itoa(t.Nth)}, {"on", t.Hosts.String()}, {"for", t.Length.String()}}
	if t.Of == "" {
		args = args[1:]
	}
	return " " + t.side() + " " + quote(t.Event) + formatArgs(args)
}

// cutTrigger splits the trigger, if there is one, off the words of a fault's line.
func cutTrigger(words []token) (rest []token, t *Trigger, err error) {
	const fixed = 4 // "fault", the kind and two times
	at := slices.IndexFunc(words[min(fixed, len(words)):], func(w token) bool {
		return w.value == nil && (w.name == "after" || w.name == "before")
	})
	if at < 0 {
		return words, nil, nil
	}
	rest, words = words[:fixed+at], words[fixed+at:]
	if len(words) < 2 || words[1].value != nil {
		return nil, nil, fmt.Errorf("fault: an event must follow %q", words[0].name)
	}
	t = &Trigger{Event: words[1].name, Before: words[0].name == "before"}
	given := map[string]bool{}
	for _, w := range words[2:] {
		if w.value == nil || given[w.name] {
			return nil, nil, fmt.Errorf("fault: unexpected %q in the trigger", w.name)
		}
		given[w.name] = true
		err = t.set(w.name, *w.value)
		if err != nil {
			return nil, nil, fmt.Errorf("fault: trigger: %s: %w", w.name, err)
		}
	}
	if !given["nth"] || !given["on"] || !given["for"] {
		return nil, nil, errors.New("fault: a trigger needs nth, on and for")
	}
	return rest, t, nil
}

// set parses one argument of a trigger.
func (t *Trigger) set(name, value string) (err error) {
	switch name {
	case "of":
		t.Of = value
	case "nth":
		t.Nth, err = strconv.Atoi(value)
	case "on":
		t.Hosts, err = netsim.ParseHosts(value)
	case "for":
		t.Length, err = time.ParseDuration(value)
	default:
		err = errors.New("a trigger has only of, nth, on and for")
	}
	return err
}

func formatArgs(args []Arg) string {
	var b strings.Builder
	for _, a := range args {
		b.WriteString(" " + quote(a.Name) + "=" + quote(a.Value))
	}
	return b.String()
}

// quote quotes s unless it is a plain word.
func quote(s string) string {
	plain := s != ""
	for _, r := range s {
		plain = plain && (r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("-_.,:/+", r))
	}
	if plain {
		return s
	}
	return strconv.Quote(s)
}

// UnmarshalText parses the output of MarshalText, skipping blank lines and lines that start with #. Errors give the
// line number.
func (p *Plan) UnmarshalText(text []byte) error {
	*p = Plan{}
	lines := bufio.NewScanner(bytes.NewReader(text))
	lines.Buffer(nil, 1<<26)
	n := 0
	for lines.Scan() {
		n++
		line := strings.TrimSpace(lines.Text())
		if line == "" || line[0] == '#' {
			continue
		}
		if err := p.parseLine(line); err != nil {
			return fmt.Errorf("sim: plan, line %d: %w", n, err)
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("sim: plan, line %d: %w", n+1, err)
	}
	return nil
}

func (p *Plan) parseLine(line string) error {
	words, err := tokenize(line)
	if err != nil {
		return err
	}
	at := func(i int) (time.Duration, error) {
		if i >= len(words) {
			return 0, fmt.Errorf("%s: a time is missing", words[0].name)
		}
		return time.ParseDuration(words[i].name)
	}
	plain := func(n int) error {
		for i, w := range words {
			if i < n && w.value != nil || i >= n && w.value == nil {
				return fmt.Errorf("%s: unexpected %q", words[0].name, w.name)
			}
		}
		if len(words) < n {
			return fmt.Errorf("%s: too few words", words[0].name)
		}
		return nil
	}
	args := func(from int) (out []Arg) {
		for _, w := range words[from:] {
			out = append(out, Arg{w.name, *w.value})
		}
		return out
	}
	switch words[0].name {
	case "calm", "end", "sample":
		if err := plain(2); err != nil {
			return err
		}
		if len(words) > 2 {
			return fmt.Errorf("%s takes exactly one time", words[0].name)
		}
		d, err := at(1)
		if err != nil {
			return err
		}
		switch words[0].name {
		case "calm":
			p.Calm = d
		case "end":
			p.End = d
		default:
			p.Samples = append(p.Samples, d)
		}
	case "script":
		if err := plain(3); err != nil {
			return err
		}
		host, err := strconv.ParseUint(words[1].name, 10, 32)
		if err != nil {
			return fmt.Errorf("script: host %q is not a number", words[1].name)
		}
		p.Scripts = append(p.Scripts, Script{HostID(host), words[2].name, args(3)})
	case "fault":
		var lasting netsim.HostSet
		words, lasting, err = cutLasting(words)
		if err != nil {
			return err
		}
		var trigger *Trigger
		words, trigger, err = cutTrigger(words)
		if err != nil {
			return err
		}
		if err := plain(4); err != nil {
			return err
		}
		begin, err := at(2)
		if err != nil {
			return err
		}
		end, err := at(3)
		if err != nil {
			return err
		}
		p.Faults = append(p.Faults, Window{Kind: words[1].name, Begin: begin, End: end, Args: args(4), Trigger: trigger, Lasting: lasting})
	default:
		return fmt.Errorf("%q is not one of calm, end, sample, script, fault", words[0].name)
	}
	return nil
}

// token is a word or a name=value pair.
type token struct {
	name  string
	value *string
}

func tokenize(line string) (out []token, err error) {
	for rest := strings.TrimLeft(line, " \t"); rest != ""; rest = strings.TrimLeft(rest, " \t") {
		var w token
		if w.name, rest, err = unquote(rest); err != nil {
			return nil, err
		}
		if strings.HasPrefix(rest, "=") {
			var v string
			if v, rest, err = unquote(rest[1:]); err != nil {
				return nil, err
			}
			w.value = &v
		}
		if rest != "" && rest[0] != ' ' && rest[0] != '\t' {
			return nil, fmt.Errorf("a space is missing before %q", rest)
		}
		out = append(out, w)
	}
	return out, nil
}

// unquote parses one word, quoted or not, from the start of s.
func unquote(s string) (word, rest string, err error) {
	if strings.HasPrefix(s, `"`) {
		q, err := strconv.QuotedPrefix(s)
		if err != nil {
			return "", "", fmt.Errorf("unterminated quoted string: %s", s)
		}
		word, err = strconv.Unquote(q)
		return word, s[len(q):], err
	}
	n := strings.IndexAny(s, "= \t\"")
	if n < 0 {
		n = len(s)
	}
	if n == 0 {
		return "", "", fmt.Errorf("a word is missing before %q", s)
	}
	return s[:n], s[n:], nil
}
