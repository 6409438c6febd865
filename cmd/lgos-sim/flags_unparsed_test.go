package main

import (
	"os"
	"strings"
	"testing"
)

func TestBadFlagLeavesNoOlderVerdict(t *testing.T) {
	const (
		green      = `<?xml version="1.0"?><testsuites><testsuite tests="1"></testsuite></testsuites>`
		report     = `{"killed": 1}`
		stays      = "stays"
		removed    = "removed"
		unfinished = "<error "
	)
	for _, c := range []struct{ line, file, want string }{
		{"run t.yaml --junit j.xml --nodes ten", "j.xml", unfinished},
		{"run t.yaml --nodes ten --all --junit=j.xml", "j.xml", unfinished},
		{"run --nodez 3 t.yaml --junit j.xml", "j.xml", unfinished},
		{"run t.yaml --junit j.xml --nodes", "j.xml", unfinished},
		{"run t.yaml --junit j.xml --nodes ten --help", "j.xml", stays},
		{"run t.yaml --junit t.yaml --nodes ten", "t.yaml", stays},
		{"ci --budget soon --out ci", "ci/junit.xml", unfinished},
		{"ci --budget soon --out ci --shard 2/4 --commit abc1234", "ci/junit.xml", unfinished},
		{"ci --budget soon --out ci", "ci/finds/a/plan.yaml", stays},
		{"ci --budget soon --out mine", "mine/junit.xml", stays},
		{"ci --budget soon", ciDir + "/junit.xml", unfinished},
		{"mutants . --jobs many --json r.json", "r.json", removed},
		{"mutants . --jobs -1 --json r.json", "r.json", removed},
		{"bench gossip --nodes ten --json r.json", "r.json", removed},
		{"bench gossip --nodes ten --json=r.json --compar=./r.json", "r.json", stays},
		{"shrink run --tries few --json run/record.json", "run/record.json", stays},
		{"shrink run --tries few --json t.yaml", "t.yaml", stays},
		{"ingest --json r.json --pages 2", "r.json", stays},
	} {
		files := map[string]string{
			"t.yaml": tinyScenario, "j.xml": green, "r.json": report, "run/record.json": report,
			"ci/junit.xml": green, "ci/summary.md": "# lgos-sim ci: pass", "ci/finds/a/plan.yaml": "lgos-sim-plan: 1",
			ciDir + "/junit.xml": green, ciDir + "/summary.md": "# lgos-sim ci: pass", "mine/junit.xml": green, "mine/summary.md": "# Mine",
		}
		t.Run(c.line, func(t *testing.T) {
			enterFolder(t, files)
			code, _, errs := command(t, strings.Fields(c.line)...)
			b, err := os.ReadFile(c.file)
			got := string(b)
			switch {
			case err != nil:
				got = removed
			case got == files[c.file]:
				got = stays
			}
			if code != exitUsage || !strings.Contains(got, c.want) {
				t.Errorf("want exit %d and %q of %s, got %d and %q: %s", exitUsage, c.want, c.file, code, got, errs)
			}
		})
	}
}
