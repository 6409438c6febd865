package browsertest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// lgosSim runs the command, and returns its exit code and its output with single spaces.
func lgosSim(t testing.TB, args ...string) (int, string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), filepath.Join(root, "bin", "lgos-sim"), args...)
	out, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), strings.Join(strings.Fields(string(out)), " ")
}

// mustVerify applies the checkers to recordings. Those that every run of real nodes exercises must have had cases.
func mustVerify(t testing.TB, paths ...string) (output string) {
	t.Helper()
	code, out := lgosSim(t, append([]string{"verify"}, paths...)...)
	for _, checker := range []string{"driver", "convergence", "policy", "durability"} {
		if code != 0 || !strings.Contains(out, "pass "+checker) {
			t.Fatalf("verify: exit %d, want a pass of %s: %s", code, checker, out)
		}
	}
	return out
}

// checkToolsReadRecordings reads the recordings of three-profiles.mjs, and checks parts of them.
func checkToolsReadRecordings(t *testing.T, folder string) {
	t.Helper()
	for want, args := range map[string][]string{
		"From Bob, cut off": {"query", folder, `Message[text~"cut off"]`},
		"Back again":        {"show", folder, "--app", "chat", "--host", "2"},
		"host 3.2 <- boot":  {"trace", folder, "--kind", "boot"},
	} {
		code, out := lgosSim(t, args...)
		if code != 0 || !strings.Contains(out, want) {
			t.Errorf("%v: exit %d, want %q: %s", args, code, want, out)
		}
	}
	mustVerify(t, filepath.Join(folder, "cy.01.running.lgoslife")) // without its first boot, its peers or the beacon
}

// TestAFaultOfTheDriverShowsInRecordings builds the page with a driver that reports strict commits as done without writing them.
// Its user sees nothing wrong, since the beacon has the data, and every recording replays.
func TestAFaultOfTheDriverShowsInRecordings(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	assets := pageWith(t, "src/disk.ts", "store.put(unshared(value), key);", "if (!commit.strict) store.put(unshared(value), key);")
	folder, _ := run(t, "reload.mjs", assets)
	code, out := lgosSim(t, "verify", folder)
	if code != 1 || !strings.Contains(out, "driver/saved-writes-survive: host 1 booted without operation") {
		t.Errorf("exit %d, want the lost write: %s", code, out)
	}
}

// pageWith returns a copy of bin/web whose page is built with one edit of node/browser.
func pageWith(t *testing.T, file, find, replace string) (assets string) {
	t.Helper()
	installed, err := exec.Command(filepath.Join(root, "scripts", "web.sh"), "install").Output()
	if err != nil {
		t.Fatal(err)
	}
	modules, source, assets := strings.TrimSpace(string(installed)), t.TempDir(), t.TempDir()
	browser := filepath.Join(root, "node", "browser")
	config, err := os.ReadFile(filepath.Join(browser, "tsconfig.json"))
	errs := []error{
		err, os.WriteFile(filepath.Join(source, "tsconfig.json"), config, 0o600), os.Symlink(modules, filepath.Join(source, "node_modules")),
		os.CopyFS(assets, os.DirFS(filepath.Join(root, "bin", "web"))),
		os.Remove(filepath.Join(assets, "app.js.gz")), os.Remove(filepath.Join(assets, "app.js.br")),
	}
	for _, folder := range []string{"src", "page", "jobs"} {
		errs = append(errs, os.CopyFS(filepath.Join(source, folder), os.DirFS(filepath.Join(browser, folder))))
	}
	text, err := os.ReadFile(filepath.Join(source, file))
	errs = append(errs, err, os.WriteFile(filepath.Join(source, file), []byte(strings.Replace(string(text), find, replace, 1)), 0o600))
	err = errors.Join(errs...)
	if err != nil || strings.Count(string(text), find) != 1 {
		t.Fatalf("%s must have %q once: %v", file, find, err)
	}
	out, err := exec.Command(filepath.Join(modules, ".bin", "esbuild"), "--bundle", "--format=esm", "--target=es2023", `--define:LGOS_COMMIT=""`, "--define:LGOS_NODE=null",
		"--outdir="+assets, "app="+filepath.Join(source, "page", "main.ts")).CombinedOutput()
	if err != nil {
		t.Fatalf("esbuild: %v\n%s", err, out)
	}
	return assets
}
