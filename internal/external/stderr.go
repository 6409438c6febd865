package external

import (
	"io"
	"os"
	"strings"
	"sync"
	"time"
	"unicode"
)

// maxStepOutput is how many bytes of standard error are kept of one step: the last ones.
const maxStepOutput = 1 << 20

// stderrPipe collects a process's standard error, so that the process never blocks on it.
type stderrPipe struct {
	file  *os.File
	copy  io.Writer     // receives everything; may be nil
	ended chan struct{} // closed once nothing more can be read

	mu      sync.Mutex
	buffer  [16 << 10]byte
	pending []byte // since the last take
}

// newStderrPipe returns a pipe and the end to which the process writes.
func newStderrPipe(copy io.Writer) (*stderrPipe, *os.File, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, nil, err
	}
	p := &stderrPipe{file: r, copy: copy, ended: make(chan struct{})}
	go func() {
		defer close(p.ended)
		p.follow()
	}()
	return p, w, nil
}

// add keeps what was read. The caller holds the lock.
func (p *stderrPipe) add(b []byte) {
	if p.copy != nil {
		_, _ = p.copy.Write(b) // a full log must not stop the process
	}
	p.pending = append(p.pending, b...)
	p.pending = p.pending[max(0, len(p.pending)-maxStepOutput):]
}

// take returns the lines that have been read since the last call, without control characters.
func (p *stderrPipe) take() []string {
	p.mu.Lock()
	text := string(p.pending)
	p.pending = p.pending[:0]
	p.mu.Unlock()
	if text == "" {
		return nil
	}
	text = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return -1
		}
		return r
	}, text)
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// close reads what a process that has ended left in the pipe.
func (p *stderrPipe) close() {
	select {
	case <-p.ended:
	case <-time.After(exitTimeout): // a process that it started holds the pipe open
	}
	p.file.Close()
}
