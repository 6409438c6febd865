//go:build !lean

package modelstore

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const partialPrefix = ".partial-"

// partial is the start of a file that is being downloaded.
type partial struct {
	file     *os.File
	size     int64
	kept     bool             // a later process can find and continue it
	progress func(have int64) // may be nil
}

// openPartial continues what an earlier download has left, which only the holder of the folder's lock may do. Otherwise,
// or if that file belongs to another user, it starts a temporary file.
func openPartial(dir string, f File, locked bool) (*partial, error) {
	if locked {
		file, err := os.OpenFile(filepath.Join(dir, partialPrefix+f.SHA256), os.O_RDWR|os.O_CREATE, 0o644)
		if err == nil {
			size, _ := file.Seek(0, io.SeekEnd) // 0 if it fails, which starts anew
			return &partial{file: file, size: size, kept: true}, nil
		}
	}
	file, err := os.CreateTemp(dir, partialPrefix)
	return &partial{file: file}, err
}

// removeStalePartials removes what downloads have left in a folder and none can continue.
func removeStalePartials(dir string, m Model) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		hash, isPartial := strings.CutPrefix(e.Name(), partialPrefix)
		wanted := e.Type().IsRegular() && slices.ContainsFunc(m.Files, func(f File) bool { return f.SHA256 == hash })
		if isPartial && !wanted {
			os.Remove(filepath.Join(dir, e.Name()))
		}
	}
}

func (p *partial) Write(b []byte) (int, error) {
	n, err := p.file.WriteAt(b, p.size)
	p.size += int64(n)
	if p.progress != nil {
		p.progress(p.size)
	}
	return n, err
}

func (p *partial) clear() error {
	p.size = 0
	return p.file.Truncate(0)
}

func (p *partial) verify(f File) error {
	return f.copy(io.Discard, io.NewSectionReader(p.file, 0, f.Size+1))
}

// rename gives a verified file its name.
func (p *partial) rename(path string) error {
	p.file.Chmod(0o644) // for a shared folder; some file systems have no modes
	err := cmp.Or(p.file.Sync(), p.file.Close())
	if err != nil {
		return err
	}
	return os.Rename(p.file.Name(), path)
}

// close removes the file unless it is of use to a later download.
func (p *partial) close() {
	p.file.Close()
	if !p.kept || p.size == 0 {
		os.Remove(p.file.Name())
	}
}
