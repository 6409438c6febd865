package scenarios

import (
	"runtime/debug"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestCommitFromBuildInfo(t *testing.T) {
	const pseudo, full = "v0.0.0-20260102030405-0123456789ab", "0123456789abcdef0123456789abcdef01234567"
	for _, c := range []struct{ name, version, revision, want string }{
		{"go install of a commit", pseudo, "", "0123456789ab"},
		{"go install of a tag", "v1.2.3", "", ""},
		{"go build in a checkout", pseudo, full, full},
	} {
		info := &debug.BuildInfo{Main: debug.Module{Version: c.version}}
		if c.revision != "" {
			info.Settings = []debug.BuildSetting{{Key: "vcs.revision", Value: c.revision}}
		}
		if got := withBuildInfo(results.Build{}, info); got.Commit != c.want || got.Version != c.version {
			t.Errorf("%s: got %+v, want version %s and commit %q", c.name, got, c.version, c.want)
		}
	}
}
