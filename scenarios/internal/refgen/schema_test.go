package refgen

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// validator returns a function that validates YAML against the schema, with a standard validator.
func validator(t *testing.T) func(text []byte) error {
	schema, err := jsonschema.UnmarshalJSON(bytes.NewReader(extract(t).Schema()))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	if err := c.AddResource("scenario.schema.json", schema); err != nil {
		t.Fatal(err)
	}
	compiled, err := c.Compile("scenario.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	return func(text []byte) error {
		asJSON, err := yaml.YAMLToJSON(text)
		if err != nil {
			t.Fatal(err)
		}
		value, err := jsonschema.UnmarshalJSON(bytes.NewReader(asJSON))
		if err != nil {
			t.Fatal(err)
		}
		return compiled.Validate(value)
	}
}

func TestSchemaAcceptsScenarios(t *testing.T) {
	validate := validator(t)
	for _, s := range scenarios.All() {
		text, err := s.YAML()
		if err == nil {
			err = validate(text)
		}
		if err != nil {
			t.Errorf("%s: %v", s.Name, err)
		}
	}
	files, err := filepath.Glob(filepath.Join(root, "scenarios", "examples", "*.yaml"))
	if len(files) == 0 {
		t.Fatalf("found no examples: %v", err)
	}
	builtin, _ := filepath.Glob(filepath.Join(root, "scenarios", "builtin", "*", "*.yaml"))
	files = append(files, builtin...)
	for _, file := range append(files, filepath.Join(root, "cmd", "lgos-sim", "starter.yaml")) {
		text, err := os.ReadFile(file)
		if err == nil {
			err = validate(text)
		}
		if err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}

func TestSchemaRejectsMistakes(t *testing.T) {
	validate := validator(t)
	for right, wrong := range map[string]string{
		"duration: 30 s":                                   "duraton: 30 s",
		"sample: 1m30s":                                    "sample: 90",
		"node: {shelf: 16 kB}":                             "node: {shelf: much}",
		"network: {jitter: 10ms}":                          "network: {loss: 10ms}",
		"x-base: {count: 1}":                               "base: {count: 1}",
		"node: {kernel: newest}":                           "node: {kernel: latest}",
		"nodes: 20":                                        "nodes: many",
		"network: {loss: 5%}":                              "network: {loss: some}",
		"network: {nat: {symmetric: 0.1}}":                 "network: {nat: {symetric: 0.1}}",
		"steps: [{by: 1, do: find, with: {type: Note}}]":   "steps: [{by: 1, do: find, with: {typ: Note}}]",
		"steps: [{by: a, do: fly, unchecked: true}]":       "steps: [{by: a, do: fly}]",
		"assert: [{view: view_chat, with: {channel: $c}}]": "assert: [{view: view_chat, with: {last: 1}}]",
		"work: chat":                                       "work: chatt",
		"work: [{kind: chat, channels: 2}]":                "work: [{kind: graph, channels: 2}]",
		"work: [{kind: chat, groups: staff}]":              "work: [{groups: staff}]",
		"faults: [{kind: partition, begin: 0}]":            "faults: [{kind: partiton, begin: 0}]",
		"faults: {kind: tab-crash, restart: {least: 1s}}":  "faults: {kind: tab-crash, restart: {lest: 1s}}",
		"groups: [{name: a, role: member}]":                "groups: [{name: a, role: membr}]",
		"groups: [{name: a, liar: {kind: sybil, of: b}}]":  "groups: [{name: a, liar: {kind: sybil}}]",

		"{groups: [{name: a, command: [x], later_commands: [[x, new]]}], steps: [{by: a, do: fly}]}": "{groups: [{name: a}], steps: [{by: a, do: fly}]}",
	} {
		if err := validate([]byte(right)); err != nil {
			t.Errorf("%s: %v", right, err)
		}
		if validate([]byte(wrong)) == nil {
			t.Errorf("%s is accepted", wrong)
		}
	}
}
