package main

import (
	"context"
	"strings"
	"testing"
)

// unwrapped returns a text on one line.
func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

// stderrAtStart returns what a command line prints to standard error if it is interrupted from the start.
func stderrAtStart(t *testing.T, line string) string {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	var out, errs strings.Builder
	execute(ctx, strings.Fields(line), &out, &errs)
	return unwrapped(errs.String())
}

func TestIgnoredFlagsGetAWarning(t *testing.T) {
	enterFolder(t, map[string]string{"t.yaml": tinyScenario})
	for line, flags := range map[string]string{
		"run t.yaml --seed 7 --seeds 1..2 -j 2":                                  "seed",
		"run t.yaml:5 --nodes 6 -j 2 --luck 0 --max-wall -1s --junit=":           "junit nodes jobs luck max-wall",
		"run t.yaml t.yaml:5 --nodes 6 --seed 7 --runs 2 -j 2 --luck 1":          "",
		"sweep --history --runs 3 --seed 2 --strict --out o -v":                  "seed runs strict",
		"sweep t.yaml --only 0 --seeds 3 --for 1m --repeat-share 0 --creds c":    "seeds for repeat-share creds",
		"sweep t.yaml --only 0 --seed 2 --nodes 5 --max-mem 1GB --strict":        "",
		"sweep absent.yaml --tls-ca ca.pem --runs 2":                             "tls-ca",
		"explore absent.yaml@1 --faults partition --down 1s --cut 1s":            "down",
		"explore absent.yaml@1 --faults tab-crash,power-loss --down 1s --cut 1s": "cut",
		"explore absent.yaml@1 --down 1s --cut 0s":                               "cut",
		"list faults --runnable --names -v":                                      "verbose runnable",
		"shrink absent.yaml@1 --checker=":                                        "checker",
	} {
		var warned []string
		for _, warning := range strings.Split(stderrAtStart(t, line), "warning: --")[1:] {
			name, _, _ := strings.Cut(warning, " has no effect ")
			warned = append(warned, name)
		}
		if got := strings.Join(warned, " "); got != flags {
			t.Errorf("%s: want warnings of %q, got %q", line, flags, got)
		}
	}
}

func TestSynonymsSetTheReleasedFlag(t *testing.T) {
	for name, synonyms := range flagSynonyms {
		for released, synonym := range synonyms {
			cmd, _, err := newRoot().Find([]string{name})
			if err == nil {
				err = cmd.ParseFlags([]string{"--" + synonym, "07"})
			}
			if err != nil {
				t.Fatal(err)
			}
			f := cmd.Flag(released)
			want := "7"
			if f.Value.Type() == "string" {
				want = "07"
			}
			if !f.Changed || f.Value.String() != want || nameAsGiven(cmd, released) != synonym {
				t.Errorf("%s --%s 07: want --%s given as %s, got %v, %s", name, synonym, released, want, f.Changed, f.Value)
			}
		}
	}
}

func TestMutantsRefusesFlagsUnderTheNameGiven(t *testing.T) {
	for _, flag := range []string{"--against", "--detections", "--share", "--shard"} {
		expectCommand(t, "mutants --auto node/op "+flag+" 1/2", exitUsage, flag+" cannot be combined with --auto")
	}
}
