package scenarios

import (
	"cmp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/mod/module"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Build describes the running binary. Its commit is the one that the linker stamped, or else the one that Go recorded.
func Build() results.Build {
	out := results.Build{Version: "(devel)", Go: runtime.Version(), Target: runtime.GOOS + "/" + runtime.GOARCH, Commit: Commit, Tested: Mutant}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return out
	}
	return withBuildInfo(out, info)
}

func withBuildInfo(out results.Build, info *debug.BuildInfo) results.Build {
	out.Version = info.Main.Version
	if module.IsPseudoVersion(out.Version) && out.Commit == "" { // all that `go install MODULE@COMMIT` records: 12 digits
		out.Commit, _ = module.PseudoVersionRev(out.Version)
	}
	var tags []string
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			out.Commit = cmp.Or(Commit, s.Value)
		case "vcs.modified":
			out.Dirty = Commit == "" && s.Value == "true"
		case "CGO_ENABLED":
			out.Cgo = s.Value == "1"
		case "-race":
			out.Race = s.Value == "true"
		case "-tags":
			tags = strings.Split(s.Value, ",")
		}
	}
	out.Cgo = out.Cgo && !slices.Contains(tags, "nogpu") // the tag leaves out all our uses of cgo
	if base, dirty := strings.CutSuffix(out.Commit, "-dirty"); dirty {
		out.Commit, out.Dirty = base, true
	}
	return out
}

// Commit and Mutant are set by the linker (-ldflags -X). Commit ends in -dirty if there were uncommitted changes.
var Commit, Mutant string
