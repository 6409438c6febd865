package convergence

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// querySample keeps a bounded, evenly spaced sample of a run's query results.
type querySample struct {
	kept     []queryResult
	offered  int // results that could have been kept
	halvings int // how often every other result was dropped
}

// queryResult is the reply to a query, and the operations that its host had applied by then.
type queryResult struct {
	*model.Request
	reply   []byte
	applied model.Applied
	at      time.Duration
}

// recordQueryResult offers the reply to a query to the sample.
func (c *Checker) recordQueryResult(r *model.Request, reply []byte, at time.Duration) {
	s := &c.queries
	if s.offered++; s.offered&(1<<s.halvings-1) != 0 {
		return
	}
	s.kept = append(s.kept, queryResult{r, bytes.Clone(reply), c.History.AppliedBy(r.Host, r.Space), at})
	if len(s.kept) == views.MaxQueryResults {
		s.halvings++
		for i := range views.MaxQueryResults / 2 {
			s.kept[i] = s.kept[2*i+1]
		}
		clear(s.kept[views.MaxQueryResults/2:])
		s.kept = s.kept[:views.MaxQueryResults/2]
	}
}

// checkQueryResults evaluates each sampled query on a state that is rebuilt from the operations that its host had
// applied, with the rights and forks that follow from those (NODE-3, I8).
func (c *Checker) checkQueryResults() {
	p := c.props.queryResults
	p.SkipN(skipSampled, c.queries.offered-len(c.queries.kept))
	var last *model.OpSet // reused while the set stays the same
	for i := range c.queries.kept {
		x := &c.queries.kept[i]
		s := c.History.SpaceByID[x.Space]
		var args struct {
			Query string `cbor:"query"`
		}
		if s == nil || c.History.CBOR.Unmarshal(x.Request.Body, &args) != nil {
			p.Skip(skipUndecodable)
			continue
		}
		q, ok := views.ParseQuery(args.Query)
		if !ok {
			p.Skip(skipUndecodable) // it had to be denied: see checkRequest
			continue
		}
		graph, skip := c.graphAt(x.Request, x.Identity, x.applied, &last)
		if skip != "" {
			p.Skip(skip)
			continue
		}
		p.Check()
		c.count.queries++
		want := apps.FitResult(p, x.Kind, decode.Encode(graph.Evaluate(q)), x.reply)
		if !bytes.Equal(x.reply, want) {
			render := func(s *apps.Scene) []byte { return decode.Encode(s.Graph.Evaluate(q)) }
			missed := func() *model.Operation { return apps.NewScene(c.History, graph, x.Identity).MissedIn(x.reply, render) }
			p.Fail(apps.Blame(p, apps.OnRequest(x.at, x.Request), missed).
				Want("%s", views.FormatResult(c.History, want)).Got("%s", views.FormatResult(c.History, x.reply)),
				"host %d answered query %s of request %d with a result that does not follow from its %d operations",
				x.Host, args.Query, x.ID, len(last.Ops))
		}
	}
}

// graphAt rebuilds the graph that a request's host showed to a user when it had applied some operations, or returns the
// reason why it cannot. last holds the set of the previous call, which is reused while it stays the same.
func (c *Checker) graphAt(r *model.Request, user decode.Key, applied model.Applied, last **model.OpSet) (_ *views.Graph, skip string) {
	s := c.History.SpaceByID[r.Space]
	set := applied.OpSet()
	if set == nil {
		return nil, skipUnknownOps
	}
	if *last == nil || (*last).Space != s || !slices.Equal((*last).Members, set.Members) || !slices.Equal((*last).Lacks, set.Lacks) {
		set.Authz, *last = s.AuthorizeSet(set.Members), set
	}
	set = *last
	state := set.StateSeenBy(user, truth.ReleaseIn(c.History.Truth.Host(r.Host), r.Life), set.VoidIDs())
	graph, err := views.GraphOf(c.History, set, state)
	if err != nil {
		return nil, skipNotFolded // Checker.fold reports such sets
	}
	return graph, ""
}
