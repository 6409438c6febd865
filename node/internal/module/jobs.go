package module

import "github.com/lifegraph-os/lgos-sim/node/op"

// Worker lets a module do long work for a request. Each method calls back in a later step, unless the node restarts first.
type Worker interface {
	// RunJob computes a job on the host's own device. It first fetches the job's model, if that has one and the node lacks it.
	RunJob(name string, input []byte, done func(output []byte, err error))
	// AuthorPart is Writer.Author for a request that signs several operations, one after the other. The node sends no reply,
	// but calls saved once the operation is applied, or its commit has failed.
	AuthorPart(r Request, d op.Draft, saved func(id op.ID, err error)) error
	// OnDurable calls a function once such an operation and its content are durable, or its content is purged before
	// that. Call it from saved.
	OnDurable(id op.ID, then func(durable bool))
}
