package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
)

// script runs one of the scripts with the stub commands first in PATH.
func script(t *testing.T, stubs map[string]string, name string, args ...string) (string, error) {
	t.Helper()
	bin := t.TempDir()
	for stub, text := range stubs {
		if err := os.WriteFile(filepath.Join(bin, stub), []byte("#!/usr/bin/env bash\n"+text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	file := filepath.Join("..", "..", "scripts", name)
	if _, err := os.Stat(file); err != nil { // so that go test's cache notices changes to the script
		t.Fatal(err)
	}
	cmd := exec.Command("bash", append([]string{file}, args...)...)
	cmd.Env = append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// TestEachScript checks each scenario's size and part, and that each.sh writes every run under the given folder.
func TestEachScript(t *testing.T) {
	tree := stubbedTree{t, t.TempDir()}
	tree.useReal("scripts/each.sh")
	tree.write("bin/lgos-sim", "#!/usr/bin/env bash\nif [ $1 = list ]; then printf 'a\\ntwo-writers\\nmisfits\\nbb\\nab\\nlong\\n';\n"+
		"elif [ $1 = describe ]; then echo nodes: $((${#2} * 40)); else echo \"$@\"; [ $2 != two-writers ]; fi\n")
	tree.write(priority.File, "# a comment\nab 12 900ms\n\tsome/property\nmisfits 20 59.5s\nlong 24 1m2s\ntwo-writers 8 6s\nruled-out 9 1s\n")
	const short = " --set trace=generated\n"
	for _, c := range []struct{ env, args, want string }{
		{"SMALL=", "run 60 --seeds 1..2 --out o", "run two-writers:8 a misfits bb ab long --nodes 60 --seeds 1..2 --out o\n"},
		{"SMALL=", "twice 60 --seed 1", "twice a misfits bb ab long --nodes 60 --seed 1\ntwice two-writers --nodes 8 --seed 1" + short},
		{"PART=0/2", "twice 60", "twice a bb long --nodes 60\ntwice two-writers --nodes 8" + short},
		{"PART=1/2", "twice 60", "twice misfits ab --nodes 60\n"},
		{"SMALL=1", "run 60 --out o", "run long:24 misfits:20 ab:12 a:40 bb:60 --out o\nrun two-writers --nodes 8 --out o/two-writers-1" + short},
		{"SMALL=1 COVERING=1", "run 60 --out o", "run ab:12 a:40 bb:60 --out o\nrun two-writers --nodes 8 --out o/two-writers-1" + short},
	} {
		out, code := tree.shell("scripts/each.sh "+c.args, strings.Fields(c.env)...)
		if out != c.want || (code != 0) != strings.HasSuffix(c.want, short) {
			t.Errorf("%s each.sh %s: exit %d\n%swant\n%s", c.env, c.args, code, out, c.want)
		}
	}
}

// TestMutantsScript checks that each mutant is in one part, with the others of its scenario.
func TestMutantsScript(t *testing.T) {
	tree := newStubbedTree(t)
	tree.useReal("scripts/mutants.sh")
	for name, text := range map[string]string{"a": "scenario: x\n", "b": "scenario: y\n", "c": "nodes: 9\nscenario: x\n", "d": "{scenario: y}\n"} {
		tree.write("checkers/mutants/"+name+".yaml", text)
	}
	for args, want := range map[string]string{
		"part 0/2": "--baseline-at-kill --only a,c,d\n",
		"part 1/2": "--baseline-at-kill --only b\n",
		"part 0/1": "models fetch speech.translate\nlgos-sim mutants",
		"part 3/4": "has no mutants",
		"part 1":   "usage:",
		"0/1":      "detections.json --shard 0/1\nlgos-sim mutants checkers/mutants/harmless",
	} {
		if out, _ := tree.shell("scripts/mutants.sh " + args); !strings.Contains(out, want) {
			t.Errorf("mutants.sh %s: want %q, got\n%s", args, want, out)
		}
	}
}

// TestMakeStamps checks that make stamps the commit into the build, whatever GOFLAGS says.
func TestMakeStamps(t *testing.T) {
	root := t.TempDir()
	b, err := os.ReadFile(filepath.Join("..", "..", "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(root, "Makefile"), b, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ git, want string }{
		{"[ $1 = status ] || echo 0123abcd", "scenarios.Commit=0123abcd'"},
		{"echo 0123abcd", "scenarios.Commit=0123abcd-dirty'"},
		{"exit 128", "scenarios.Commit='"}, // no checkout
	} {
		if err := os.WriteFile(filepath.Join(root, "git"), []byte("#!/bin/sh\n"+c.git+"\n"), 0o755); err != nil {
			t.Fatal(err)
		}
		make := exec.Command("make", "-n", "build")
		make.Dir, make.Env = root, append(os.Environ(), "PATH="+root+string(os.PathListSeparator)+os.Getenv("PATH"))
		if out, err := make.CombinedOutput(); err != nil || !strings.Contains(string(out), c.want) {
			t.Errorf("%v\n%swant %s", err, out, c.want)
		}
	}
}

// TestGunScript checks that gun.sh fails unless it gets the pinned package.
func TestGunScript(t *testing.T) {
	for npm, want := range map[string]string{
		"echo no route >&2; exit 1":                                       "no route\ngun: the download failed; run scripts/gun.sh with access to the npm registry\n",
		"mkdir package; touch package/gun.js; tar -czf gun-1.tgz package": "gun: the download has the wrong checksum\n",
	} {
		root := t.TempDir() // the script works beside its own folder
		tree := stubbedTree{t, root}
		tree.useReal("scripts/gun.sh")
		tree.useReal("scripts/checksum.sh")
		tree.write("bin/npm", "#!/usr/bin/env bash\n"+npm+"\n")
		tree.write("bin/node", "#!/bin/sh\n")
		cmd := exec.Command("bash", filepath.Join(root, "scripts", "gun.sh"))
		cmd.Env = append(os.Environ(), "PATH="+filepath.Join(root, "bin")+string(os.PathListSeparator)+os.Getenv("PATH"))
		out, _ := cmd.CombinedOutput()
		if code := cmd.ProcessState.ExitCode(); code != 3 || !strings.HasSuffix(string(out), want) {
			t.Errorf("exit %d, want 3\n%swant\n%s", code, out, want)
		}
		if _, err := os.Stat(filepath.Join(root, "third_party")); err == nil {
			t.Error("it left something")
		}
	}
}

// TestFuzzScript checks that fuzz.sh distinguishes a spurious deadline error from a crash, and builds each package
// once.
func TestFuzzScript(t *testing.T) {
	const late = `echo "--- FAIL: $4 (1.0s)"; echo "    context deadline exceeded"; echo FAIL; exit 1`
	for name, c := range map[string]struct {
		binary string // what the built tests do
		ok     bool
		fate   string
	}{
		"green":     {`echo PASS`, true, ": pass\n"},
		"late":      {late, true, ": pass (spurious deadline error)\n"},
		"crash":     {`echo "    Failing input written to testdata/fuzz/x"; ` + late, false, ": FAIL\n"},
		"failure":   {`echo "--- FAIL: seed#3"; exit 1`, false, ": FAIL\n"},
		"mentioned": {`echo "    x_test.go:9: context deadline exceeded"; exit 1`, false, ": FAIL\n"},
	} {
		t.Run(name, func(t *testing.T) {
			built := filepath.Join(t.TempDir(), "built")
			binary := "cat >\"$6\" <<'END'\n#!/usr/bin/env bash\necho 'fuzz: elapsed: 0s, execs: 7 (7/sec)'\necho 'fuzz: elapsed: 1s, execs: 4321 (9/sec)'\n" + c.binary + "\nEND\nchmod +x \"$6\"\n"
			stub := "case \"$1\" in\n env) echo /nowhere ;;\n list) echo example ;;\n test) echo >>'" + built + "'\n" + binary + " ;;\nesac\n"
			out, err := script(t, map[string]string{"go": stub}, "fuzz.sh", "1s", "^node/op ")
			if (err == nil) != c.ok {
				t.Fatalf("%v\n%s", err, out)
			}
			_, list, found := strings.Cut(out, "fuzz: executions of each target\n")
			if n := strings.Count(list, "        4321  node/op Fuzz"); !found || n < 2 || strings.Count(list, c.fate) != n {
				t.Errorf("the list at the end:\n%s", out)
			}
			if b, _ := os.ReadFile(built); len(b) != 1 {
				t.Errorf("built %d times", len(b))
			}
		})
	}
	if out, err := script(t, nil, "fuzz.sh", "1s", "no such target"); err == nil {
		t.Errorf("a filter that picks nothing is no mistake:\n%s", out)
	}
}
