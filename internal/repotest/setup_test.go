package repotest

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSetup checks that a failed installation prints the exact command and the switch that skips it, that --soft
// continues and needs no browser, and that a switch skips only what it names, and says so.
func TestSetup(t *testing.T) {
	for _, c := range []struct {
		name  string
		env   []string
		stubs map[string]string
		args  []string
		code  int
		want  []string
		not   []string
	}{
		{"all off", []string{"GPU=off", "BROWSER=off"}, nil, nil, 0, []string{"setup: GPU=off: no Vulkan driver", "setup: BROWSER=off: no Chromium"}, []string{"setup: found"}},
		{"soft", []string{"GPU=off"}, nil, []string{"--soft"}, 0, []string{"setup: GPU=off"}, []string{"hromium", "playwright"}},
		{"no root", []string{"GPU=off"}, map[string]string{"id": "echo 1000"}, nil, 3,
			[]string{"setup: no Chromium. To install it: apt-get update && apt-get install -y --no-install-recommends chromium", "(as root)", "or do without it: BROWSER=off make test"}, nil},
		{"apt fails", []string{"GPU=off"}, map[string]string{"id": "echo 0", "apt-get": "echo no route; exit 100"}, nil, 3, []string{"setup: installing Chromium", "no route", "setup: no Chromium"}, nil},
		{"no emulator", []string{"GPU=off", "BROWSER=off"}, map[string]string{"id": "echo 1000"}, []string{"--all"}, 3,
			[]string{"setup: no qemu-user. To install it: apt-get update && apt-get install -y --no-install-recommends qemu-user"}, []string{"do without it"}},
		{"no npm", []string{"GPU=off"}, map[string]string{"chromium": ""}, nil, 3, []string{"setup: no playwright-core (npm is not installed)", "BROWSER=off make test"}, nil},
		{"another package", []string{"GPU=off"}, map[string]string{"chromium": "", "npm": "mkdir package; touch package/index.js; tar -czf playwright-core-1.tgz package"}, nil, 3,
			[]string{"setup: no playwright-core (the download has the wrong checksum)"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := t.TempDir() // the script works beside its own folder, with these commands alone
			bin := filepath.Join(root, "bin")
			tree := stubbedTree{t, root}
			tree.useReal("scripts/setup.sh")
			tree.useReal("scripts/checksum.sh")
			if err := os.Mkdir(bin, 0o755); err != nil {
				t.Fatal(err)
			}
			for _, tool := range []string{"bash", "cp", "dirname", "find", "grep", "gzip", "mkdir", "mktemp", "mv", "rm", "shasum", "tail", "tar", "touch"} {
				path, err := exec.LookPath(tool)
				if err != nil {
					t.Fatal(err)
				}
				if err := os.Symlink(path, filepath.Join(bin, tool)); err != nil {
					t.Fatal(err)
				}
			}
			stubs := map[string]string{"python3": "", "uname": "echo Linux"} // internal/repotest/macos tests the other system
			maps.Copy(stubs, c.stubs)
			for stub, text := range stubs {
				if err := os.WriteFile(filepath.Join(bin, stub), []byte("#!"+filepath.Join(bin, "bash")+"\n"+text+"\n"), 0o755); err != nil {
					t.Fatal(err)
				}
			}
			script := filepath.Join(root, "scripts", "setup.sh")
			cmd := exec.Command(filepath.Join(bin, "bash"), append([]string{script}, c.args...)...)
			cmd.Env = append(c.env, "PATH="+bin, "TMPDIR="+root)
			out, _ := cmd.CombinedOutput()
			if got := cmd.ProcessState.ExitCode(); got != c.code {
				t.Errorf("exit %d, want %d", got, c.code)
			}
			for _, want := range c.want {
				if !strings.Contains(string(out), want) {
					t.Errorf("it does not say %q:\n%s", want, out)
				}
			}
			for _, not := range c.not {
				if strings.Contains(string(out), not) {
					t.Errorf("it says %q:\n%s", not, out)
				}
			}
		})
	}
}
