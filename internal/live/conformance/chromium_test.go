//go:build !wasm

package conformance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestChromium runs the browser driver, with one tab for each boot and one origin for each disk.
func TestChromium(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the suite does not run in Chromium")
	}
	slow.Skip(t)
	t.Parallel()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, tool := range []string{"node", "chromium"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Fatalf("%s is missing: run scripts/setup.sh, or do without it: BROWSER=off", tool)
		}
	}
	if _, err := os.Stat(filepath.Join(root, "third_party", "playwright-core", "index.js")); err != nil {
		t.Fatalf("playwright-core is missing: run scripts/setup.sh, or do without it: BROWSER=off (%v)", err)
	}
	if out, err := exec.Command(filepath.Join(root, "scripts", "web.sh"), "install").CombinedOutput(); err != nil {
		t.Fatalf("scripts/web.sh install: %v\n%s", err, out)
	}
	for _, folder := range []string{"testdata", filepath.Join("..", "browsertest", "testdata"), filepath.Join(root, "node", "browser", "src")} {
		files, _ := filepath.Glob(filepath.Join(folder, "*"))
		for _, file := range files {
			os.Stat(file) // so that the test cache notices when it changes
		}
	}
	cmd := exec.Command("node", filepath.Join(root, "internal", "live", "conformance", "testdata", "chromium.mjs"))
	cmd.Dir = t.TempDir()
	browser := startChild(t, cmd)
	runCases(t, allCases(), func(t *testing.T) target { return &chromiumTarget{t, browser} })
}

type chromiumTarget struct {
	t       *testing.T
	browser *child
}

func (c *chromiumTarget) boot(addr step.Addr, b bootSpec) process {
	tab := c.browser.boot(c.t, fmt.Sprint(c.t.Name(), "/", addr), b)
	c.t.Cleanup(tab.kill)
	return tab
}
