package main

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestNoRunReplacesAnother(t *testing.T) {
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	enterFolder(t, map[string]string{"a/smoke.yaml": falseClaim, "b/smoke.yaml": tinyScenario})
	code, out, errs := command(t, strings.Fields("run a/smoke.yaml b/smoke.yaml --device cpu --out o --junit j.xml")...)
	if code != exitFail || !strings.Contains(unwrapped(errs), "the runs of b/smoke.yaml are called smoke_2") {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	for folder, want := range map[string]results.Outcome{"o/smoke-1": results.Fail, "o/smoke_2-1": results.Pass} {
		r, err := results.Load(folder)
		if err != nil || r.Outcome != want {
			t.Errorf("%s: want %s, got %+v, %v", folder, want, r, err)
		}
	}
	wantAll(t, unwrapped(contentOf(t, "o/index.txt")), "fail smoke@1", "pass smoke_2@1")
	wantAll(t, contentOf(t, "j.xml"), `name="smoke@1"`, `name="smoke_2@1"`, `classname="lgos-sim.smoke_2"`)
	wantAll(t, contentOf(t, "o/report.html"), "lgos-sim replay smoke-1<", "lgos-sim replay smoke_2-1<", "smoke_2<span")

	const twoNames = "a/smoke.yaml and b/smoke.yaml are both named smoke"
	code, _, errs = command(t, strings.Fields("ci a/smoke.yaml b/smoke.yaml --commit abc1234 --seeds 1 --out ci")...)
	if code != exitUsage || !strings.Contains(errs, twoNames) {
		t.Errorf("ci: exit %d: %s", code, errs)
	}
	var warnings strings.Builder
	_, _, err := (&sweepFlags{}).options(&warnings, []string{"a/smoke.yaml", "b/smoke.yaml"})
	if err != nil || !strings.Contains(warnings.String(), "warning: "+twoNames) {
		t.Errorf("sweep: %v: %s", err, &warnings)
	}
}

func TestJobsHaveDistinctFolders(t *testing.T) {
	enterFolder(t, map[string]string{"a/x.yaml": tinyScenario, "b/x.yaml": tinyScenario, "x_2.yaml": tinyScenario})
	for args, want := range map[string]string{
		"a/x.yaml b/x.yaml x_2.yaml a/x.yaml": "x-1 x-2 x_3-1 x_3-2 x_2-1 x_2-2 x_4-1 x_4-2",
		"calm-day:10 calm-day:20":             "calm-day-1 calm-day-2 calm-day_2-1 calm-day_2-2",
		"a/x.yaml@2 b/x.yaml":                 "x-2 x_2-1 x_2-2",
		"a/x.yaml@3 b/x.yaml a@4":             "x-3 x-1 x-2 x-4",
	} {
		jobs, err := (&runFlags{seeds: "1..2"}).listJobs(io.Discard, strings.Fields(args))
		var folders []string
		for _, j := range jobs {
			folders = append(folders, j.folderName())
		}
		if err != nil || !slices.Equal(folders, strings.Fields(want)) {
			t.Errorf("%s: want %s, got %v, %v", args, want, folders, err)
		}
	}
}

func TestSeedsAndRuns(t *testing.T) {
	enterFolder(t, map[string]string{"t.yaml": tinyScenario})
	for flags, want := range map[string]string{
		"--seeds 50":                           "note: --seeds 50 is the one seed 50; for 50 seeds, write --runs 50",
		"--seed 7 --seeds 1..2 --strict":       "--strict allows no warning",
		"--runs 2 --seeds 1..2":                "remove one of them",
		"--runs 0":                             "--runs 0 is not in 1..",
		"--runs 2 --seed 18446744073709551615": "give a lower --seed",
		"--seeds ,":                            "--seeds ,:",
	} {
		wantAll(t, stderrAtStart(t, "run t.yaml "+flags), want)
	}
	wantAll(t, stderrAtStart(t, "compare t.yaml t.yaml --seeds 20"), "write --runs 20")
	wantAll(t, must(t, strings.Fields("run t.yaml --seed 7 --runs 2 --fail-fast --device cpu")...), "t@7", "t@8", "2 runs: 2 as expected")
}

func TestFailFast(t *testing.T) {
	enterFolder(t, map[string]string{"bad.yaml": falseClaim})
	code, out, errs := command(t, strings.Fields("run bad.yaml --runs 3 --fail-fast -j 1 --device cpu --out o --junit j.xml")...)
	if code != exitFail || !strings.Contains(errs, "--fail-fast: 2 of 3 runs were not started") || exists("o/bad-2") {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	wantAll(t, contentOf(t, "j.xml"), `failures="1" errors="0" time=`, `<skipped message="--fail-fast: 2 of 3`)

	must(t, "replay", "o/bad-1")
	code, out, _ = command(t, "replay", "o/bad-1", "--ignore-record")
	if code != exitFail || strings.Contains(out, "as recorded") || !strings.Contains(out, "lgos-sim replay o/bad-1 --ignore-record") {
		t.Errorf("replay --ignore-record: exit %d\n%s", code, out)
	}
}

func TestSetLatency(t *testing.T) {
	enterFolder(t, map[string]string{
		"regions.yaml": tinyScenario,
		"fixed.yaml":   tinyScenario + "network: {kind: fixed, latency: 70ms}\n",
		"sites.yaml":   "groups: [{name: a, count: 3, role: owner, site: EU}]\nwork: chat\n",
	})
	must(t, strings.Fields("run regions.yaml --set latency=70ms --device cpu --out set")...)
	must(t, strings.Fields("run fixed.yaml --device cpu --out written")...)
	set, errSet := results.Load("set")
	written, errWritten := results.Load("written")
	if errSet != nil || errWritten != nil || set.Digest != written.Digest {
		t.Errorf("want the run of a file with that latency (%v, %v)", errSet, errWritten)
	}
	must(t, "replay", "set")
	for args, want := range map[string]string{
		"regions.yaml --set latency=0":  "is not a positive duration",
		"regions.yaml --set latency=1m": "lets no connection open",
		"sites.yaml --set latency=70ms": "group a has a site",
	} {
		code, _, errs := command(t, strings.Fields("check "+args)...)
		if code != exitUsage || !strings.Contains(unwrapped(errs), want) {
			t.Errorf("%s: want exit %d and %q, got %d: %s", args, exitUsage, want, code, errs)
		}
	}
}
