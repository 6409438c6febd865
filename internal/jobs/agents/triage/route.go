//go:build wasip1

package main

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

const (
	maxRoutes = 3
	related   = 0.3  // the least cosine between a message and the name of a channel that it may belong in
	margin    = 0.15 // by which that must exceed the cosine with the name of its own channel
)

// route posts which of the latest questions, tasks and problems are closer in meaning to another channel's name. It must come
// last: view_inbox may show a closed room, after which only the user sees the run's hints.
func (c *conversation) route(models *assist.Models, about []byte, name string) (routes []any) {
	inbox, err := guest.Query("view_inbox", nil)
	if err != nil || len(inbox.Maps("channels")) < 2 {
		return nil
	}
	channels, names := inbox.Maps("channels"), []string{name}
	for _, channel := range channels {
		names = append(names, channel.Text("name"))
	}
	places := models.Embed(names)
	if places == nil {
		return nil
	}
	for i, m := range slices.Backward(c.messages) {
		if c.labels[i] >= actionable || len(routes) == maxRoutes {
			continue
		}
		best, bestScore := -1, max(related, meaning.Dot(c.vectors[i], places[0])+margin)
		for k := range channels {
			score := meaning.Dot(c.vectors[i], places[k+1])
			if score > bestScore {
				best, bestScore = k, score
			}
		}
		if best >= 0 {
			routes = append(routes, guest.Map{
				"message": m.Bytes("message"), "text": excerpt(c.texts[i], maxTopic),
				"channel": channels[best].Bytes("channel"), "name": channels[best].Text("name"),
			})
		}
	}
	if routes != nil {
		post(about, "route", guest.Map{"routes": routes, "method": assist.EmbeddingName})
	}
	return routes
}
