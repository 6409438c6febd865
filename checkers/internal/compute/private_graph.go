package compute

import "github.com/lifegraph-os/lgos-sim/checkers/internal/model"

// graphReference returns the output of a graph job with a pinned input, if the checker can derive it.
func (c *Checker) graphReference(*model.Space, string, []byte) (out []byte, known bool) {
	return nil, false
}
