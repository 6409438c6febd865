package browsertest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkKeystroke reports the CPU time that a letter and an Enter cost the tabs of a writer and of a reader, in documents of
// 36 and of 14,400 words, and the same for the page's editor on Yjs with y-prosemirror.
func BenchmarkKeystroke(b *testing.B) {
	prepare(b)
	top, err := filepath.Abs(root)
	if err != nil {
		b.Fatal(err)
	}
	bundle := bundleYjsEditor(b, top)
	for b.Loop() {
		_, stdout := run(b, "keystroke.mjs", bundle, filepath.Join(top, "bin", "web", "app.css"))
		var metrics map[string]float64
		err := json.Unmarshal(stdout, &metrics)
		if err != nil {
			b.Fatalf("%v in %s", err, stdout)
		}
		for unit, value := range metrics {
			b.ReportMetric(value, unit)
		}
	}
	b.ReportMetric(0, "ns/op")
}

// bundleYjsEditor returns the path of a script with the editor on Yjs.
func bundleYjsEditor(b *testing.B, top string) string {
	modules, err := exec.Command(filepath.Join(top, "scripts", "web.sh"), "install").Output()
	if err != nil {
		b.Fatalf("scripts/web.sh install: %v", err)
	}
	packages, bundle := strings.TrimSpace(string(modules)), filepath.Join(b.TempDir(), "yjs.js")
	build := exec.Command(filepath.Join(packages, ".bin", "esbuild"), filepath.Join(top, "node/browser/page/test/keystroke-yjs.mjs"),
		"--bundle", "--minify", "--outfile="+bundle)
	for _, part := range []string{"model", "state", "view", "transform"} { // y-prosemirror must use the page's copies
		build.Args = append(build.Args, "--alias:prosemirror-"+part+"="+filepath.Join(packages, "prosemirror-"+part, "dist", "index.js"))
	}
	build.Env = append(os.Environ(), "NODE_PATH="+filepath.Join(top, "third_party", "tiptap", "node_modules"))
	out, err := build.CombinedOutput()
	if err != nil {
		b.Fatalf("esbuild: %v (scripts/tiptap.sh fetches Yjs)\n%s", err, out)
	}
	return bundle
}
