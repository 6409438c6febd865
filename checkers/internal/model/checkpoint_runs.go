package model

import "github.com/lifegraph-os/lgos-sim/checkers/internal/container"

// Admission asks for the chain in the causal past of every operation. So that this does not cost the length of the chain, the tree of
// checkpoints is walked by runs. A run is a path of checkpoints with consecutive numbers, of which only the first may be forced or have a
// sibling. A space without conflicts and forced checkpoints has one.

// appendCheckpoint numbers a new checkpoint, and links it to its parent, if any.
func (s *Space) appendCheckpoint(c *Checkpoint) {
	c.Number = len(s.Checkpoints)
	c.pathStart, c.termStart = c, c
	s.Checkpoints = append(s.Checkpoints, c)
	s.checkpointByID[c.ID] = c
	parent := c.Parent
	if parent == nil {
		return
	}
	parent.Children = append(parent.Children, c)
	s.continuesRun.Remove(parent.Children[0].Number)
	if c.Term != 0 {
		s.forced = append(s.forced, c)
		return
	}
	c.termStart = parent.termStart
	if parent.Number == c.Number-1 {
		c.pathStart = parent.pathStart
		s.continuesRun.Add(c.Number)
	}
}

// nextRun returns the number at which the run after that of a checkpoint begins.
func (s *Space) nextRun(number int) int { return s.continuesRun.NextMissing(number + 1) }

// followRun returns the last checkpoint to which a run leads from one, through some checkpoints.
func (s *Space) followRun(from *Checkpoint, through container.Bitset) *Checkpoint {
	return s.Checkpoints[min(s.nextRun(from.Number), through.NextMissing(from.Number+1))-1]
}
