package gobuild

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// NoGPU is the build tag that leaves out WebGPU and ONNX Runtime. Turning cgo off does too, but then all that imports package
// net misses the cache of the full build.
const NoGPU = "nogpu"

// Builder compiles the working folder's module with edits, which leave its files alone.
type Builder struct {
	Ctx     context.Context
	Root    string // of the module
	Temp    string // an empty folder for binaries, which the caller removes
	Cgo     bool   // link ONNX Runtime, which takes several times as long
	Discard bool   // remove what a build compiled from edited files from Go's build cache
}

// New returns a builder for the module of the working folder.
func New(ctx context.Context) (Builder, error) {
	out, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return Builder{}, fmt.Errorf("the go command is needed: %w", err)
	}
	mod := strings.TrimSpace(string(out))
	if mod == "" || mod == os.DevNull {
		return Builder{}, errors.New("run this within the module")
	}
	temp, err := os.MkdirTemp("", "lgos-build-")
	return Builder{Ctx: ctx, Root: filepath.Dir(mod), Temp: temp}, err
}

// Compile runs the go command on a package, with some files of the module replaced or added.
func (w *Builder) Compile(binary string, files map[string][]byte, verb, pkg string, flags ...string) (why string, err error) {
	args := append([]string{"-buildvcs=false"}, flags...)
	unedited := slices.Concat(args, []string{pkg})
	if len(files) > 0 {
		edited := binary + ".edited"
		defer os.RemoveAll(edited)
		replace := map[string]string{}
		err := os.Mkdir(edited, 0o755)
		for name, source := range files {
			file := filepath.Join(edited, strings.ReplaceAll(name, "/", "-"))
			replace[filepath.Join(w.Root, filepath.FromSlash(name))] = file
			err = errors.Join(err, os.WriteFile(file, source, 0o644))
		}
		b, errJSON := json.Marshal(map[string]any{"Replace": replace})
		overlay := filepath.Join(edited, "overlay.json")
		if err := errors.Join(err, errJSON, os.WriteFile(overlay, b, 0o644)); err != nil {
			return "", err
		}
		args = append(args, "-overlay", overlay)
	}
	args = append(args, pkg)
	buildCache.RLock()
	out, err := w.GoCommand(slices.Concat(strings.Fields(verb), []string{"-o", binary}, args)...).CombinedOutput()
	buildCache.RUnlock()
	if err == nil && w.Discard {
		return "", w.discardCompiled(args, unedited)
	}
	var failed *exec.ExitError
	if errors.As(err, &failed) && w.Ctx.Err() == nil {
		return strings.TrimSpace(string(out)), nil
	}
	return "", err
}

// GoCommand returns the go command, as it runs for this builder's binaries.
func (w *Builder) GoCommand(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(w.Ctx, "go", args...)
	cmd.Dir, cmd.Env = w.Root, Env()
	if w.Cgo {
		cmd.Env = append(cmd.Env, "CGO_ENABLED=1")
	}
	return cmd
}

// FirstError returns the first line of the go command's output that is not the name of a package.
func FirstError(output string) string {
	for line := range strings.Lines(output) {
		if !strings.HasPrefix(line, "#") {
			return strings.TrimSpace(line)
		}
	}
	return output
}
