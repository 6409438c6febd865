// Package bounded reads the files that users name. It refuses one that is over a limit before it reads it, and a pipe as
// soon as that passes the limit.
package bounded

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Limit is the most that a kind of file may have.
type Limit struct {
	Bytes int64
	Of    string // the kind of file, with its article
	Fix   string // what to do about a larger one; by default, to check the name
}

// TooLarge is the error for a file that is over its limit.
type TooLarge struct {
	Name  string
	Limit Limit
}

func (e *TooLarge) Error() string {
	size := fmt.Sprintf("%d KiB", e.Limit.Bytes>>10)
	if e.Limit.Bytes >= 1<<20 {
		size = fmt.Sprintf("%d MiB", e.Limit.Bytes>>20)
	}
	fix := e.Limit.Fix
	if fix == "" {
		fix = "check that it is the right file"
	}
	return fmt.Sprintf("%s has over %s, the limit for %s: %s", e.Name, size, e.Limit.Of, fix)
}

// ReadFile returns the content of a file, which may be a pipe. Its other errors are those of os.ReadFile.
func ReadFile(name string, limit Limit) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return Read(name, file, limit)
}

// ReadRegular is ReadFile, but refuses folders, and pipes and devices, which may never end.
func ReadRegular(name string, limit Limit) ([]byte, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", name)
	}
	return ReadFile(name, limit)
}

// ReadArgument is ReadFile for a command's argument, in which - stands for stdin.
func ReadArgument(name string, stdin io.Reader, limit Limit) ([]byte, error) {
	if name == "-" {
		return Read("stdin", stdin, limit)
	}
	return ReadFile(name, limit)
}

// Read returns all that a reader has. The name is for errors.
func Read(name string, r io.Reader, limit Limit) ([]byte, error) {
	const firstChunk, largestChunk = 4 << 10, 16 << 20
	size := max(sizeOf(r)+1, firstChunk) // one byte more, to meet the end
	if sizeOf(r) > limit.Bytes {
		return nil, &TooLarge{name, limit}
	}
	var chunks [][]byte // one buffer that grew would need the limit twice over
	for total := int64(0); ; size = min(2*size, largestChunk) {
		chunk, err := fill(r, make([]byte, 0, min(size, limit.Bytes+1-total)))
		chunks = append(chunks, chunk)
		total += int64(len(chunk))
		switch {
		case total > limit.Bytes:
			return nil, &TooLarge{name, limit}
		case err == io.EOF && len(chunks) == 1:
			return chunk, nil
		case err == io.EOF:
			return bytes.Join(chunks, nil), nil
		case err != nil:
			return nil, err
		}
	}
}

// sizeOf returns the size of a regular file, and 0 for any other reader.
func sizeOf(r io.Reader) int64 {
	file, ok := r.(fs.File)
	if !ok {
		return 0
	}
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return 0
	}
	return info.Size()
}

// fill reads until a buffer is full. Unlike io.ReadFull, it keeps an end apart from a reader's own io.ErrUnexpectedEOF.
func fill(r io.Reader, buffer []byte) ([]byte, error) {
	for len(buffer) < cap(buffer) {
		n, err := r.Read(buffer[len(buffer):cap(buffer)])
		buffer = buffer[:len(buffer)+n]
		if err != nil {
			return buffer, err
		}
	}
	return buffer, nil
}
