package view

import (
	"bytes"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// TestViewerInChromium drives the page in Chromium with testdata/page.mjs: it goes from violations of convergence, policy and compute
// to their operations' signing, steps, searches, follows links, reads the accessibility tree, opens the applications, and
// checks for external requests and console errors. The same browser then checks the layout of the report.
func TestViewerInChromium(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the page is not opened in Chromium")
	}
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	library := filepath.Join(root, "third_party", "playwright-core", "index.js")
	if _, err := os.Stat(library); err != nil {
		t.Fatalf("playwright-core is missing: run scripts/setup.sh, or do without it: BROWSER=off (%v)", err)
	}
	for _, tool := range []string{"node", "chromium"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Fatalf("%s is missing: run scripts/setup.sh, or do without it: BROWSER=off", tool)
		}
	}
	explained(t, canary(t), "") // so that the page need not wait
	s := httptest.NewServer(canary(t).Handler())
	defer s.Close()
	script := filepath.Join("testdata", "page.mjs")
	for _, file := range []string{script, filepath.Join("testdata", "apps.mjs"), filepath.Join("testdata", "cause.mjs"), filepath.Join("testdata", "recording.mjs")} {
		if _, err := os.Stat(file); err != nil { // so that the test cache notices when a script changes
			t.Fatal(err)
		}
	}
	apps := httptest.NewServer(withApps(t).Handler())
	defer apps.Close()
	life := httptest.NewServer(recorded(t, recordingtest.Life(t, "")).Handler())
	defer life.Close()
	cmd := exec.Command("node", script, library, s.URL, failingReport(t), apps.URL, life.URL, serve(t, deaf(t)), serve(t, misdirected(t)))
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	if err := cmd.Run(); err != nil {
		t.Fatalf("%v\n%s", err, out.Bytes())
	}
	t.Logf("%s", out.Bytes())
}

// withApps opens a short run in which three users chat and link messages.
func withApps(t *testing.T) *Viewer {
	s, _ := scenarios.Find("links-day")
	s.Nodes, s.Faults, s.Groups = 3, nil, s.Groups[:2]
	s.Work = []scenarios.Work{{Spec: &workload.Apps{Groups: []string{"owners", "people"}, Apps: []string{"chat", "links"}, Operations: 60}}}
	run := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	v, err := Open("apps@1", run, scenarios.Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(v.Close)
	return v
}

// failingReport writes the report of a crowded failing run, with three long failures and twelve kinds of fault.
func failingReport(t *testing.T) string {
	r := openedRecord
	r.Expect, r.Verdicts = nil, slices.Clone(r.Verdicts)
	for i := range 2 {
		v := &r.Verdicts[i]
		v.Outcome, v.At, v.Event = results.Fail, results.Seconds(20*time.Second), "20.000000000s/17/4411.2"
		v.Why = strings.Repeat("hosts 17 and 603 have the same operations and different states; ", 4)
	}
	for i := range 12 {
		begin := results.Seconds(time.Duration(i) * time.Second)
		r.Faults = append(r.Faults, results.Fault{Kind: "fault-" + string(rune('a'+i)), Begin: begin, End: 2 * begin})
	}
	var b bytes.Buffer
	if err := results.WriteBatchReport(&b, []*results.Record{&r}, results.Decide(r.Result())); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), results.ReportName)
	if err := os.WriteFile(file, b.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
