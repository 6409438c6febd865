package module

import "github.com/lifegraph-os/lgos-sim/node/op"

// Sequels lets a module write something public and something private for one request. A node's host has it.
type Sequels interface {
	// AuthorWithSequel is Writer.Author for a draft and a private one that follows it, and may name its elements. The replies
	// name the first operation, and hold for both. After a denial for storage or quota, the first may exist alone.
	AuthorWithSequel(r Request, d op.Draft, sequel func(first op.ID) op.Draft) error
}
