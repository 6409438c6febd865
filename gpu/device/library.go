package device

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
)

// libraryName returns the file name of ONNX Runtime's shared library on an operating system.
func libraryName(goos string) string {
	if goos == "darwin" {
		return "libonnxruntime.dylib"
	}
	return "libonnxruntime.so.1"
}

// libraryPath finds ONNX Runtime: the file or folder that Options.Library or $LGOS_ORT names, or else the first of
// libraryFolders that holds it.
func libraryPath(opts Options) (string, error) {
	name := libraryName(runtime.GOOS)
	if named := cmp.Or(opts.Library, os.Getenv("LGOS_ORT")); named != "" {
		if s, err := os.Stat(named); err == nil && s.IsDir() {
			named = filepath.Join(named, name)
		}
		if _, err := os.Stat(named); err != nil {
			return "", fmt.Errorf("the library given by LGOS_ORT or Options.Library is missing: %w", err)
		}
		return filepath.Abs(named)
	}
	for _, dir := range libraryFolders() {
		if path := filepath.Join(dir, name); exists(path) {
			return path, nil
		}
	}
	return "", fmt.Errorf("%s is not beside the binary, in third_party/ort or in the user's cache folder, and LGOS_ORT is not set", name)
}

// libraryFolders lists where ONNX Runtime may be: beside the executable, as in a release archive; in third_party/ort of
// a checkout, found from the executable or the working directory; and in the user's cache folder.
func libraryFolders() (dirs []string) {
	checkout := func(root string) string { return filepath.Join(root, "third_party", "ort") }
	if self, err := os.Executable(); err == nil {
		dir := filepath.Dir(self)
		dirs = append(dirs, dir, checkout(dir), checkout(filepath.Dir(dir)))
	}
	if dir, err := os.Getwd(); err == nil {
		for !exists(filepath.Join(dir, "go.mod")) && dir != filepath.Dir(dir) {
			dir = filepath.Dir(dir)
		}
		dirs = append(dirs, checkout(dir))
	}
	if cache, err := os.UserCacheDir(); err == nil {
		dirs = append(dirs, filepath.Join(cache, "lgos-sim"))
	}
	return dirs
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
