package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/results"
)

func TestVersionFlag(t *testing.T) {
	if flag, command := must(t, "--version"), must(t, "version"); flag != command || !strings.Contains(flag, "\ncommit ") {
		t.Errorf("--version prints\n%s\nversion prints\n%s", flag, command)
	}
}

// TestFallbackIsReportedOnce relies on test binaries never getting a GPU worker.
func TestFallbackIsReportedOnce(t *testing.T) {
	dir := t.TempDir()
	text := must(t, "run", "lying-workers", "--seeds", "1..2", "--nodes", "24", "--device", "auto", "--out", dir)
	if strings.Count(text, "note    no usable GPU: falling back to the CPU; lgos-sim devices shows what is missing\n") != 1 {
		t.Errorf("want one note:\n%s", text)
	}
	if r, err := results.Load(filepath.Join(dir, "lying-workers-1")); err != nil || !strings.Contains(r.Device.Note, "no WebGPU") {
		t.Errorf("the record does not keep the reason (%v)", err)
	}
}

// TestRunWithoutJobsOpensNoDevice relies on the same: an attempt would leave a note.
func TestRunWithoutJobsOpensNoDevice(t *testing.T) {
	dir := t.TempDir()
	must(t, "run", "calm-day", "--nodes", "12", "--set", "duration=8s", "--device", "auto", "--out", dir)
	r, err := results.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if r.Device.Note != "" || r.Device.Name != device.CPU {
		t.Errorf("want the CPU without a note, got %+v", r.Device)
	}
}

// writeScripts writes executable files below root.
func writeScripts(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
}

// TestONNXInstallHint runs the commands that devices prints against a stub of npm.
func TestONNXInstallHint(t *testing.T) {
	setup, err := os.ReadFile("../../scripts/setup.sh")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range onnxBuilds {
		if !strings.Contains(string(setup), "folder="+b.folder+" sum="+b.sha256) || !strings.Contains(string(setup), "\nversion="+onnxVersion+"\n") {
			t.Errorf("scripts/setup.sh pins another build than %s %+v", onnxVersion, b)
		}
	}
	missing := device.Info{Kind: device.ONNX}
	var b strings.Builder
	newPrinter(&b).devices([]device.Info{missing})
	if !strings.Contains(b.String(), "ONNX Runtime") {
		t.Errorf("devices prints no hint:\n%s", &b)
	}
	for _, c := range []struct{ goos, goarch, packed, installed string }{
		{"linux", "amd64", "linux/x64/libonnxruntime.so.1", ".cache/lgos-sim/libonnxruntime.so.1"},
		{"darwin", "arm64", "darwin/arm64/libonnxruntime.1.24.3.dylib", "Library/Caches/lgos-sim/libonnxruntime.dylib"},
	} {
		home := t.TempDir()
		writeScripts(t, home, map[string]string{"npm": `#!/bin/sh
file=package/bin/napi-v6/` + c.packed + `
mkdir -p ${file%/*} && printf library >$file && tar -czf stub.tgz package`})
		_, script, _ := strings.Cut(installHint(missing, c.goos, c.goarch), "\n")
		pinned := onnxBuilds[c.goos+"/"+c.goarch].sha256
		for _, sum := range []string{pinned, hash([]byte("library"))} {
			cmd := exec.Command("sh", "-c", strings.Replace(script, pinned, sum, 1))
			cmd.Env = []string{"HOME=" + home, "TMPDIR=" + home, "PATH=" + home + ":" + os.Getenv("PATH")}
			out, _ := cmd.CombinedOutput()
			if got, want := exists(filepath.Join(home, c.installed)), sum != pinned; got != want {
				t.Errorf("%s: installed: %v; checksum matches: %v\n%s", c.goos, got, want, out)
			}
		}
	}
}

// TestDistScript checks the archive's layout, with stubs for the compiler and the download.
func TestDistScript(t *testing.T) {
	script, err := os.ReadFile("../../scripts/dist.sh")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		gpu       string
		setupExit int
		library   bool
	}{{"", 0, true}, {"off", 0, false}, {"", 3, false}} {
		root := t.TempDir()
		writeScripts(t, root, map[string]string{
			"scripts/dist.sh": string(script), "scripts/setup.sh": fmt.Sprintf("#!/bin/sh\nexit %d", c.setupExit),
			"scripts/web.sh": "#!/bin/sh\nif [ \"$1\" = pack ]; then : >\"$2/app.js.br\"; else mkdir bin/web && : >bin/web/index.html; fi",
			"README.md":      "", "scripts/lgos.service": "",
			"scenarios/examples/chat.yaml": "", "scenarios/examples/external/dist/gun.js": "",
			"docs/guide/install.md": "", "third_party/ort/libonnxruntime.so.1": "",
			"bin/git": "#!/bin/sh\ncase $1 in rev-parse) echo 0123456789abcdef ;; describe) exit 1 ;; esac",
			"bin/go":  "#!/bin/sh\ncase $2 in *OS) echo linux ;; *ARCH) echo amd64 ;; CGO*) echo 1 ;; *) echo \"$3\" >\"$5/lgos-sim\" ;; esac",
		})
		const name = "lgos-sim-0123456789ab-linux-amd64"
		cmd := exec.Command("sh", "-c", "scripts/dist.sh && cd dist && shasum -a 256 -c *.sha256 && tar -xvzf *.tar.gz && cat */lgos-sim")
		cmd.Dir, cmd.Env = root, append(os.Environ(), "GPU="+c.gpu, "PATH="+filepath.Join(root, "bin")+":"+os.Getenv("PATH"))
		out, err := cmd.CombinedOutput()
		for text, want := range map[string]bool{
			"dist/" + name + ".tar.gz": true, name + "/docs/guide/install.md": true, "scenarios.Commit=0123456789abcdef\n": true,
			name + "/scenarios/examples/chat.yaml": true, "gun.js": false, name + "/web/app.js.br": true,
			name + "/web/index.html": true, name + "/libonnxruntime.so.1": c.library, "has no ONNX Runtime": !c.library,
		} {
			if err != nil || strings.Contains(string(out), text) != want {
				t.Errorf("%+v: %v; want %q in the output: %v\n%s", c, err, text, want, out)
			}
		}
	}
}
