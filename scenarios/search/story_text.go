package search

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// storyText prints a scenario as a person would write it: with a line for each group, fault and step, and without the keys
// that a file may leave out. The step with the index marked, if there is one, gets a comment.
func storyText(s scenarios.Scenario, marked int) ([]byte, error) {
	steps, assertions := s.Steps, s.Assert
	s.Steps, s.Assert = nil, nil
	text, err := s.YAML()
	if err != nil {
		return nil, err
	}
	var keys yaml.MapSlice
	err = yaml.UnmarshalWithOptions(text, &keys, yaml.UseOrderedMap())
	if err != nil {
		return nil, err
	}
	var b strings.Builder
	for _, key := range keys {
		switch value := flowText(key.Value); {
		case key.Key == "name" || key.Key == "nodes" || value == `""` || value == "0s" || key.Key == "spaces" && value == "[project]":
		case strings.HasPrefix(value, "[{"):
			fmt.Fprintf(&b, "%s:\n", key.Key)
			for _, item := range key.Value.([]any) {
				fmt.Fprintf(&b, "  - %s\n", flowText(item))
			}
		default:
			fmt.Fprintf(&b, "%s: %s\n", key.Key, value)
		}
	}
	b.WriteString("steps:\n")
	for i, step := range steps {
		if len(s.Spaces) == 1 {
			step.Space = ""
		}
		line, err := step.MarshalYAML()
		if err != nil {
			return nil, err
		}
		line = singleReply.ReplaceAll(line, []byte("reply: $1$2"))
		if i == marked {
			line = append(line, "  # the violation is about this request"...)
		}
		fmt.Fprintf(&b, "  - %s\n", line)
	}
	for i, a := range assertions {
		a.Line = 0
		line, err := a.MarshalYAML()
		if err != nil {
			return nil, err
		}
		if i == 0 {
			b.WriteString("assert:\n")
		}
		fmt.Fprintf(&b, "  - %s\n", line)
	}
	return []byte(b.String()), nil
}

// singleReply matches the end of a step that expects one reply, which needs no list.
var singleReply = regexp.MustCompile(`reply: \[([\w-]+)\]((?:, unchecked: true)?\})$`)

var plainText = regexp.MustCompile(`^([A-Za-z]|[\d.]+[hmns]|\d+e-)[\w./-]*$`)

// flowText prints decoded YAML on one line.
func flowText(v any) string {
	var parts []string
	switch v := v.(type) {
	case yaml.MapSlice:
		if len(v) == 1 && v[0].Key == "least" { // a restart has a short form
			return flowText(v[0].Value)
		}
		for _, item := range v {
			parts = append(parts, fmt.Sprintf("%s: %s", item.Key, flowText(item.Value)))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case []any:
		for _, item := range v {
			parts = append(parts, flowText(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case string:
		if plainText.MatchString(v) && !slices.Contains([]string{"true", "false", "null"}, strings.ToLower(v)) {
			return v
		}
		return strconv.Quote(v)
	}
	return fmt.Sprint(v)
}
