package device

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Memory keeps the choice of variants between processes. It is a cache: if it fails, the variants are timed again.
type Memory interface {
	// Recall returns what was remembered under a key, or nil.
	Recall(key string) []byte
	Remember(key string, text []byte)
}

// memoryKey changes with the adapter, its driver, any shader, and the shape classes.
func (s *shaders) memoryKey() string {
	h, info := sha256.New(), s.Info()
	fmt.Fprintln(h, info, info.DriverID)
	for _, k := range gpu.All() {
		fmt.Fprintln(h, k.Name, shapeClasses(k.Name))
		for _, v := range k.Variants {
			fmt.Fprintln(h, v.Name, v.Source)
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:12])
}

func (s *shaders) recall() (recalled choices) {
	if s.memory == nil || json.Unmarshal(s.memory.Recall(s.memoryKey()), &recalled) != nil {
		return nil
	}
	return recalled
}

func (s *shaders) remember() {
	if s.memory == nil || maps.EqualFunc(s.timed, s.recalled, slices.Equal) {
		return
	}
	text, _ := json.Marshal(s.timed) // it has only strings
	s.memory.Remember(s.memoryKey(), text)
}

// cacheFolder is a Memory in the user's cache folder.
type cacheFolder struct{}

func (cacheFolder) path(key string) (string, error) {
	folder, err := os.UserCacheDir()
	return filepath.Join(folder, "lgos-sim", "variants", key+".json"), err
}

func (c cacheFolder) Recall(key string) []byte {
	path, err := c.path(key)
	if err != nil {
		return nil
	}
	text, _ := os.ReadFile(path)
	return text
}

// Remember needs no lock: a process that reads half of the file cannot parse it, and times the variants itself.
func (c cacheFolder) Remember(key string, text []byte) {
	path, err := c.path(key)
	if err == nil && os.MkdirAll(filepath.Dir(path), 0o755) == nil {
		_ = os.WriteFile(path, text, 0o644)
	}
}
