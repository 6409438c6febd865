//go:build unix

package external

import "syscall"

// follow reads until the pipe ends.
func (p *stderrPipe) follow() {
	conn, err := p.file.SyscallConn()
	if err == nil {
		_ = conn.Read(p.drain) // it fails once the pipe is closed
	}
}

// catchUp reads all that the process has written so far, so that no line is taken for part of a later step.
func (p *stderrPipe) catchUp() {
	conn, err := p.file.SyscallConn()
	if err == nil {
		_ = conn.Control(func(fd uintptr) { p.drain(fd) })
	}
}

// drain empties the pipe, whose reads do not block, and reports whether it has ended.
func (p *stderrPipe) drain(fd uintptr) (ended bool) {
	for {
		p.mu.Lock()
		n, err := syscall.Read(int(fd), p.buffer[:])
		if n > 0 {
			p.add(p.buffer[:n])
		}
		p.mu.Unlock()
		if n <= 0 && err != syscall.EINTR {
			return err != syscall.EAGAIN
		}
	}
}
