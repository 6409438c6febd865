package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// citeSources gives a hint or a message that an agent proposes its sources: all that the run has read.
func (n *Node) citeSources(l *journal.Log, d *op.Draft, request uint64) error {
	sources := n.agents.SourcesRead(request)
	switch {
	case len(sources) == 0 || !op.CitesSources(d.Kind) || !feature.AgentSources.InCharter(l.Charter().Version):
	case len(sources) > op.MaxSources:
		return step.DenyLimit.Errorf("the agent has read %d elements, and what it posts can name at most %d: let it read less",
			len(sources), op.MaxSources)
	default:
		d.Args = op.SourcesArgs(sources)
	}
	return nil
}

// quotesSecretHistory reports whether an agent proposes a draft after reading something that a newcomer may not read. A lasting
// draft is work for the whole space, such as a course, which the user has asked for.
func (n *Node) quotesSecretHistory(l *journal.Log, d *op.Draft, request uint64) bool {
	read := n.agents.OperationsRead(request)
	if len(read) == 0 || !feature.AgentSources.InCharter(l.Charter().Version) || d.Lasting(func(id op.ID) string { return n.plaintext(l, id).Kind }) {
		return false
	}
	return n.keyring(l).HidesFromNewcomers(read, n.journal.Pending(l), n.out)
}
