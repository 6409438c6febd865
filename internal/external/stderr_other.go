//go:build !unix

package external

// follow reads until the pipe ends.
func (p *stderrPipe) follow() {
	for {
		n, err := p.file.Read(p.buffer[:])
		p.mu.Lock()
		p.add(p.buffer[:n])
		p.mu.Unlock()
		if err != nil {
			return
		}
	}
}

// catchUp does nothing, since a read of an empty pipe would block. A line may so be taken for part of a later step.
func (*stderrPipe) catchUp() {}
