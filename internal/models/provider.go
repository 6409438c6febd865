package models

// Provider is one of ONNX Runtime's execution providers, with the sessions that were opened on it. The zero value is the
// CPU with one thread. The process must have loaded the library.
type Provider struct {
	Threads int // of the CPU, for each operator. Idle threads spin for a while

	// WebGPU runs the operators on the high-performance adapter. Such sessions are not safe for concurrent use, and a
	// driver's crash ends the process.
	WebGPU bool

	releases []func() error
}

// Close releases the sessions, which must not be run again.
func (p *Provider) Close() {
	for _, release := range p.releases {
		release()
	}
	p.releases = nil
}

// newSession is the Runtime of simulations. It has one thread, since they run side by side, and never releases a session.
func newSession(file []byte, inputNames, outputNames []string) (Session, error) {
	return new(Provider).Open(file, inputNames, outputNames)
}
