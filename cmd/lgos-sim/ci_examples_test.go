package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
)

// TestCIExamples: the example workflows are YAML, call the commands as they are, and keep the files that those leave.
func TestCIExamples(t *testing.T) {
	dir := filepath.Join("..", "..", "scripts", "ci-examples")
	_, err := ci.ReadKnown(filepath.Join(dir, "known-failures.yaml"), nil, nil)
	if err != nil {
		t.Error(err)
	}
	wanted := map[string][]string{
		"github-actions.yml": {"ci --base", "ci --fail-slower", "ci --seed"}, "gitlab-ci.yml": {"ci --base", "ci --fail-slower", "ci --seed"},
		"other-repository.yml": {"check", "ci", "ci --fail-slower", "engine --fail-slower", "sweep --seed"},
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.yml"))
	if err != nil || len(files) != len(wanted) {
		t.Fatalf("the workflows are %q (%v)", files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if strings.Contains(string(b), "go-version-file:") {
				t.Error("setup-go would install the exact version in go.mod, without later fixes; use go-version")
			}
			if old := regexp.MustCompile(`actions/[\w/-]+@v[1-5]\b`).Find(b); old != nil {
				t.Errorf("%s may name Node.js 20, which GitHub has retired; use version 6 or later", old)
			}
			if !strings.Contains(string(b), "GOFLAGS: "+fastFlags(t)) {
				t.Errorf("it does not build with the Makefile's flags, %s", fastFlags(t))
			}
			var called []string
			for _, cmd := range commandsOf(t, b) {
				name := cmd.Name()
				for _, flag := range []string{"base", "fail-slower", "seed"} {
					if cmd.Flags().Changed(flag) {
						name += " --" + flag
					}
				}
				called = append(called, name)
				checkExampleCommand(t, cmd, string(b))
			}
			slices.Sort(called)
			if want := wanted[filepath.Base(file)]; !slices.Equal(called, want) {
				t.Errorf("want calls of %q, got %q", want, called)
			}
		})
	}
}

// TestGitLabHasABaseline checks that each push to the default branch stores an empty code quality report. GitLab shows a merge
// request's findings only if its target has a report too.
func TestGitLabHasABaseline(t *testing.T) {
	var jobs struct {
		Baseline struct {
			Rules     []struct{ If string }
			Script    []string
			Artifacts struct{ Reports struct{ Codequality string } }
		} `yaml:"lgos-sim-quality-baseline"`
	}
	err := yaml.Unmarshal([]byte(contentOf(t, filepath.Join("..", "..", "scripts", "ci-examples", "gitlab-ci.yml"))), &jobs)
	if err != nil {
		t.Fatal(err)
	}
	job := jobs.Baseline
	if len(job.Rules) != 1 || job.Rules[0].If != `$CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH` {
		t.Errorf("the rules are %+v", job.Rules)
	}
	script := exec.Command("sh", "-c", strings.Join(job.Script, "\n"))
	script.Dir = t.TempDir()
	if err := script.Run(); err != nil {
		t.Fatal(err)
	}
	if report := contentOf(t, filepath.Join(script.Dir, job.Artifacts.Reports.Codequality)); report != "[]\n" {
		t.Errorf("the report is %q", report)
	}
}

// fastFlags returns the flags with which the Makefile lets all builds share compiled packages.
func fastFlags(t *testing.T) string {
	makefile, err := os.ReadFile(filepath.Join("..", "..", "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	flags := regexp.MustCompile(`(?m)^FAST_FLAGS = (.*)$`).FindSubmatch(makefile)
	if flags == nil {
		t.Fatal("the Makefile has no FAST_FLAGS")
	}
	return string(flags[1])
}

// commandsOf returns the calls of lgos-sim in a workflow, with their flags parsed. Every variable has the value 1.
func commandsOf(t *testing.T, workflow []byte) (list []*cobra.Command) {
	var whole any
	err := yaml.Unmarshal(workflow, &whole)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(strings.Join(texts(whole), "\n")) {
		words := strings.Fields(os.Expand(strings.ReplaceAll(line, `"`, ""), func(string) string { return "1" }))
		if len(words) < 2 || filepath.Base(words[0]) != "lgos-sim" {
			continue
		}
		cmd, rest, err := newRoot().Find(words[1:])
		if err == nil {
			err = cmd.ParseFlags(rest)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		list = append(list, cmd)
	}
	return list
}

func checkExampleCommand(t *testing.T, cmd *cobra.Command, workflow string) {
	needed := map[string][]string{
		"check": {"strict"}, "ci": {"strict", "commit", "budget", "out"}, "sweep": {"strict", "for", "seed", "out"},
		"engine": {"compare", "fail-slower"},
	}
	for _, name := range needed[cmd.Name()] {
		if !cmd.Flag(name).Changed {
			t.Errorf("%s lacks --%s", cmd.Name(), name)
		}
	}
	if args := cmd.Flags().Args(); len(args) > 0 && !slices.Equal(args, []string{"scenarios"}) {
		t.Errorf("%s has the arguments %q", cmd.Name(), args)
	}
	if cmd.Flag("out") != nil && !regexp.MustCompile(`(path:|-) `+cmd.Flag("out").Value.String()+`/?\n`).MatchString(workflow) {
		t.Errorf("the folder of %s is not kept", cmd.Name())
	}
	if cmd.Name() != "ci" {
		return
	}
	gates, performance := cmd.Flag("fail-slower").Changed, ci.Performance(cmd.Flag("performance").Value.String())
	if gates != (performance == ci.PerformanceOnly) || cmd.Flag("base").Changed && performance != ci.PerformanceOff {
		t.Errorf("the gate shares its budget with a search: --performance is %s", performance)
	}
	corpus := cmd.Flag("corpus").Value.String()
	if !gates && len(cmd.Flags().Args()) == 0 && !regexp.MustCompile(`(?s)cache.*(path:|-) `+corpus+`/?\n`).MatchString(workflow) {
		t.Errorf("ci has no corpus that is cached: %q", corpus)
	}
	_, err := os.Stat(filepath.Join("..", "..", cmd.Flag("known").Value.String()))
	if err == nil && cmd.Flag("shard").Changed {
		_, err = ci.ParseShard(cmd.Flag("shard").Value.String())
	}
	if err != nil {
		t.Error(err)
	}
	for _, file := range regexp.MustCompile(`\S+/[\w-]+\.(xml|json|md)\b`).FindAllString(workflow, -1) {
		name, ok := strings.CutPrefix(file, cmd.Flag("out").Value.String()+"/")
		if !ok || !slices.Contains([]string{ci.JUnitName, ci.QualityName, ci.SummaryName}, name) {
			t.Errorf("it keeps %s, which ci does not leave", file)
		}
	}
}

// texts are all texts in what YAML holds.
func texts(v any) (all []string) {
	switch v := v.(type) {
	case string:
		all = append(all, v)
	case []any:
		for _, x := range v {
			all = append(all, texts(x)...)
		}
	case map[string]any:
		for _, x := range v {
			all = append(all, texts(x)...)
		}
	}
	return all
}
