package gobuild

import (
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"testing"
)

// TestCacheKeysAreThoseOfTheBuild has Go compile a small package with the flags of a build, and with those derived from it.
func TestCacheKeysAreThoseOfTheBuild(t *testing.T) {
	buildID := func(goFlags string, flags ...string) string {
		cmd := exec.Command("go", append(append([]string{"list", "-export", "-f", "{{.BuildID}}"}, flags...), "../released")...)
		cmd.Env = append(os.Environ(), "GOFLAGS="+goFlags)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("GOFLAGS=%s: %v\n%s", goFlags, err, out)
		}
		return string(out)
	}
	const own = "-buildvcs=false"
	for _, gcflags := range []string{"all=-dwarf=false", "all=-N -l"} {
		derived := withCacheFlags(own+"\n", []debug.BuildSetting{
			{Key: "-gcflags", Value: gcflags}, {Key: "-trimpath", Value: "true"}, {Key: "GOOS", Value: "linux"},
		})
		want := buildID(own, "-trimpath", "-gcflags="+gcflags)
		if buildID(own) == want {
			t.Fatalf("%s does not change the key", gcflags)
		}
		if buildID(derived) != want || !strings.HasSuffix(derived, own) {
			t.Errorf("GOFLAGS=%s misses the cache of a build with %s, or drops %s", derived, gcflags, own)
		}
	}
}
