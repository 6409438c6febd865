package modelstore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// MaxNamedFile limits a file of a model that the user names. An ONNX file cannot be larger.
const MaxNamedFile = 1<<31 - 1

// pinsFile holds the commit, sizes and hashes that the hub gave for a named model, as a Model in JSON.
const pinsFile = "pins.json"

// IsName reports whether a text is OWNER/REPOSITORY, perhaps followed by @REVISION.
func IsName(text string) bool {
	ok, _ := regexp.MatchString(`^\w[\w.-]{0,95}/\w[\w.-]{0,95}(@\w[\w.-]{0,95})?$`, text)
	return ok
}

// LoadNamed is Load for some files of any repository. The first use of a name pins what the hub has then. Later uses check
// the files against those pins, and need no hub.
func (s *Store) LoadNamed(ctx context.Context, name string, paths []string) (map[string][]byte, error) {
	if !IsName(name) {
		return nil, fmt.Errorf("%.80q is not OWNER/REPOSITORY or OWNER/REPOSITORY@REVISION", name)
	}
	repository, revision, _ := strings.Cut(name, "@")
	m := Model{Name: repository, Revision: cmp.Or(revision, "main")}
	own := *s
	own.Folder = filepath.Join(s.Folder, "named", m.Revision)
	pins := own.Path(m, File{Path: pinsFile})
	pinned, err := readPins(pins, m.Name, paths)
	if errors.Is(err, fs.ErrNotExist) {
		pinned, err = own.pin(ctx, m, paths, pins)
	}
	if err != nil {
		return nil, err
	}
	return own.Load(ctx, pinned)
}

func readPins(path, name string, paths []string) (m Model, _ error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return m, err
	}
	err = json.Unmarshal(content, &m)
	fits := func(f File, path string) bool { return f.Path == path && f.Size >= 0 && f.Size <= MaxNamedFile }
	if err != nil || m.Name != name || !slices.EqualFunc(m.Files, paths, fits) {
		return m, fmt.Errorf("%s is damaged: delete its folder", path)
	}
	return m, nil
}

func (s *Store) pin(ctx context.Context, m Model, paths []string, pins string) (Model, error) {
	if s.Offline {
		return m, fmt.Errorf("cannot download %s: HF_HUB_OFFLINE is set", m.Name)
	}
	for _, path := range paths {
		f, commit, err := s.describe(ctx, m, path)
		if err != nil {
			return m, fmt.Errorf("cannot download %s of %s: %s", path, m.Name, s.redact(err.Error()))
		}
		m.Files = append(m.Files, f)
		m.Revision = cmp.Or(commit, m.Revision)
	}
	content, _ := json.Marshal(m) // a Model always encodes
	err := os.MkdirAll(filepath.Dir(pins), 0o755)
	if err != nil {
		return m, err
	}
	temporary := fmt.Sprintf("%s.%d", pins, os.Getpid())
	err = os.WriteFile(temporary, content, 0o644)
	if err != nil {
		return m, err
	}
	return m, os.Rename(temporary, pins)
}

// LoadFolder returns the contents of some files of a model in a folder of the user's, by path.
func LoadFolder(folder string, paths []string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, path := range paths {
		name := filepath.Join(folder, filepath.FromSlash(path))
		info, err := os.Stat(name)
		if err != nil {
			return nil, err
		}
		if !info.Mode().IsRegular() || info.Size() > MaxNamedFile {
			return nil, fmt.Errorf("%s is not a regular file of at most 2 GiB", name)
		}
		files[path], err = os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		if strings.HasPrefix(string(files[path][:min(len(files[path]), 64)]), "version https://git-lfs") {
			return nil, fmt.Errorf("%s is only a pointer of Git LFS: run git lfs pull in %s", name, folder)
		}
	}
	return files, nil
}

// redact removes the token from a text that may quote the server.
func (s *Store) redact(text string) string {
	if s.token == "" {
		return text
	}
	return strings.ReplaceAll(text, s.token, "[HF_TOKEN]")
}
