// Package gobuild has the environment in which lgos-sim runs the Go compiler on its own sources.
package gobuild

import (
	"cmp"
	"os"
	"os/exec"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

// Env returns the environment of gitrepo.Env for the go command. It adds the flags with which this program was built, since they
// are part of the keys of Go's build cache: with other flags, every dependency would be compiled again.
func Env() []string { return append(gitrepo.Env(), additions()...) }

// compilerGCPercent makes the compiler collect less garbage, as in the Makefile.
const compilerGCPercent = "400"

var additions = sync.OnceValue(func() []string {
	// The variable would hide what go env -w has stored. If Go is missing, the caller's own command reports that.
	configured, _ := exec.Command("go", "env", "GOFLAGS").Output()
	var settings []debug.BuildSetting
	info, ok := debug.ReadBuildInfo()
	if ok {
		settings = info.Settings
	}
	env := []string{"GOFLAGS=" + withCacheFlags(string(configured), settings), "GOGC=" + cmp.Or(os.Getenv("GOGC"), compilerGCPercent)}
	if slices.Contains(settings, debug.BuildSetting{Key: "CGO_ENABLED", Value: "0"}) {
		env = append(env, "CGO_ENABLED=0")
	}
	return env
})

// withCacheFlags puts the flags of a build before the user's own, which therefore win.
func withCacheFlags(configured string, settings []debug.BuildSetting) string {
	var flags []string
	for _, s := range settings {
		flag := s.Key + "=" + s.Value
		if strings.Contains(flag, " ") {
			flag = "'" + flag + "'"
		}
		if s.Key == "-trimpath" || s.Key == "-gcflags" {
			flags = append(flags, flag)
		}
	}
	return strings.TrimSpace(strings.Join(append(flags, configured), " "))
}
