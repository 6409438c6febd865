package macos

import (
	"os"
	"strings"
	"testing"
)

// TestTargets follows the README on a new Mac.
func TestTargets(t *testing.T) {
	m := newMac(t)
	m.installChrome()
	m.mustRun("make run", "setup: fetching ONNX Runtime", "lgos-sim run all-at-once")
	if got := m.read("clone/third_party/ort/libonnxruntime.dylib"); got != libraryContent {
		t.Errorf("the library holds %q, want %q", got, libraryContent)
	}
	m.mustRun("make compare", "lgos-sim compare compare-clocks.yaml")
	m.mustRun("make quick", "setup: found ONNX Runtime", "go test with Chrome --version")
	m.mustRun("make check", "eslint <a page.ts>")
	m.mustRun("make test", "lgos-sim run unlisted:12 ", "go test with Chrome --version")
	m.mustRun("make test WIDE=1", "lgos-sim run churn:", " unlisted:12 ", "lgos-sim mutants")
	m.write("clone/results/runs/latest/report.html", "")
	m.mustRun("make report", "open results/runs/latest/report.html")
	if log := m.read("npm.log"); strings.Count(log, "npm pack") != 4 {
		t.Errorf("want one download each of ONNX Runtime, playwright-core, axe-core and GUN, got:\n%s", log)
	}
}

func TestSetupAdvice(t *testing.T) {
	m := newMac(t)
	m.expect("GPU=off scripts/setup.sh", 3, "no Chromium or Google Chrome. To install it: brew install", "BROWSER=off make test")
	m.expect("MACHINE=x86_64 scripts/setup.sh", 3, "no ONNX Runtime for Darwin on x86_64", "GPU=off make test")
	m.mustRun("MACHINE=x86_64 scripts/setup.sh --soft", "continuing without it")
	m.expect("scripts/setup.sh --all", 3, "make test-all needs Linux")
	m.check(os.Remove(m.path("stubs/python3")))
	m.expect("GPU=off scripts/setup.sh", 3, "no Python. To install it: xcode-select --install")
}

func TestChecksums(t *testing.T) {
	m := newMac(t)
	m.write("stubs/sha256sum", "#!/bin/sh\n[ $# = 0 ] && shasum -a 256\n") // that of newer Macs
	m.mustRun("scripts/gun.sh")
	m.check(os.Remove(m.path("stubs/sha256sum")))

	m.write("package/bin/napi-v6/darwin/arm64/libonnxruntime.1.24.3.dylib", "another library")
	m.mustRun("cd .. && tar -czf package.tgz package")
	m.expect("scripts/setup.sh --onnx", 3, "the download has the wrong checksum")

	m.check(os.Remove(m.path("stubs/shasum")))
	m.expect("scripts/gun.sh", 3, "install sha256sum or shasum")
}
