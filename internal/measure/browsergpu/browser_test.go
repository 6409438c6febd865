package browsergpu

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite page.html")

func TestPageIsCurrent(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: esbuild is not installed")
	}
	cmd := exec.CommandContext(t.Context(), "bash", "-c",
		`"$(scripts/web.sh install)/.bin/esbuild" --bundle --minify --format=esm --target=es2023 node/browser/jobs/bench.ts`)
	cmd.Dir = "../../.."
	cmd.Stderr = os.Stderr
	bundle, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	want := fmt.Appendf(nil, "<!doctype html>\n<!-- Generated from node/browser/jobs/bench.ts. DO NOT EDIT. -->\n"+
		"<title>lgos-sim bench gpu</title>\n<script type=\"module\">\n%s</script>\n", bundle)
	if *update {
		err = os.WriteFile("page.html", want, 0o644)
	} else if !bytes.Equal(page, want) {
		t.Error("page.html is out of date: go test ./internal/measure/browsergpu -run PageIsCurrent -update")
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestAProgramIsOnePass(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: esbuild is not installed")
	}
	script, err := os.ReadFile("testdata/passes.mjs") // the test cache sees only the files that the test itself reads
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "bash", "-c",
		`set -o pipefail; "$(../../../../scripts/web.sh install)/.bin/esbuild" --bundle --format=esm --platform=node --log-level=warning | node --input-type=module`)
	cmd.Dir = "testdata"
	cmd.Stdin = bytes.NewReader(script)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestABrowserThatDoesNotStartIsReportedAndLeavesNothing(t *testing.T) {
	folder := t.TempDir()
	broken := filepath.Join(folder, "broken")
	err := os.WriteFile(broken, []byte("#!/bin/sh\necho 'libnss3.so is missing' >&2\nexit 127\n"), 0o755)
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", folder)
	for program, want := range map[string]string{broken: "libnss3.so is missing", filepath.Join(folder, "absent"): EnvVar} {
		t.Setenv(EnvVar, program)
		_, err := Open(t.Context())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want an error with %q, got %v", program, want, err)
		}
	}
	left, _ := os.ReadDir(folder)
	if len(left) != 1 {
		t.Errorf("files were left behind: %v", left)
	}
}
