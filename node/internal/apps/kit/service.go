package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// Service is an application on a server that works without a client.
type Service struct {
	module.ServiceHost
	instance *instance
}

// Space returns a space as the server sees it now, whatever its role. It keeps memos as if the space had a subscription.
func (v Service) Space(log *journal.Log) *Space { return v.instance.cachedSpace(log) }

type stateKey struct {
	log  *journal.Log
	name string
}

// State returns a value that the application keeps for a space until the node restarts. It starts as the zero T. It is for an
// index that follows the log by itself: unlike a memo, it is never dropped, not even when another user signs in.
func State[T any](s *Space, name string) *T {
	in, key := s.instance, stateKey{s.log, name}
	if in.states == nil {
		in.states = map[stateKey]any{}
	}
	if in.states[key] == nil {
		in.states[key] = new(T)
	}
	return in.states[key].(*T)
}
