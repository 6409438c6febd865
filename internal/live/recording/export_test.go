package recording

import "io"

// Record starts to record any process.
func (n *Node) Record(h Header, w io.Writer) error { return n.record(h, w) }
