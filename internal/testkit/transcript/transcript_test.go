package transcript

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// childVariable names the transcript that TestStaleTranscript plays in a process of its own, since that is to fail.
const childVariable = "LGOS_TEST_TRANSCRIPT"

// TestStaleTranscript checks that a stale transcript fails and names the target, and that it passes once it is rewritten.
func TestStaleTranscript(t *testing.T) {
	if path := os.Getenv(childVariable); path != "" {
		Run(t, path, func(_ *testing.T, d *datadriven.TestData) string { return d.Input })
		return
	}
	path := filepath.Join(t.TempDir(), "echo")
	if err := os.WriteFile(path, []byte("echo\nnew\n----\nold\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	play := func(flags ...string) (string, error) {
		child := exec.Command(os.Args[0], append(flags, "-test.v", "-test.run=^TestStaleTranscript$")...)
		child.Env = append(os.Environ(), childVariable+"="+path)
		out, err := child.CombinedOutput()
		return string(out), err
	}
	const advice = "run make transcripts"
	if out, err := play(); err == nil || !strings.Contains(out, advice) {
		t.Errorf("want a failure that says %q, got %v:\n%s", advice, err, out)
	}
	for _, flags := range [][]string{{"-rewrite"}, nil} {
		if out, err := play(flags...); err != nil || strings.Contains(out, advice) {
			t.Errorf("with the flags %v, want a pass without advice, got %v:\n%s", flags, err, out)
		}
	}
}
