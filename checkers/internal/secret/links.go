package secret

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A link shows only the beginning of its target's title or text, which may have no mark. So what it shows is also compared with the
// texts that users wrote into that very element.

// shownLink is a link into another space, as a host showed it to a user.
type shownLink struct {
	host         sim.HostID
	user         decode.Key
	space        decode.Key
	target       decode.ElementID
	title, label string
}

// linkShow is the first time that a link was shown.
type linkShow struct {
	shownLink
	at  time.Duration
	how string // the request
}

func (c *Checker) noteLinks(h sim.HostID, user decode.Key, at time.Duration, how string, body []byte) {
	for _, link := range apps.FarLinksIn(body) {
		key := shownLink{h, user, link.Identity("space"), link.Element("element"), link.Text("title"), link.Text("label")}
		if !c.linksShown[key] {
			c.linksShown[key] = true
			c.linkShows = append(c.linkShows, linkShow{key, at, how})
		}
	}
}

// checkLinks counts a case for each text of the space whose element a link has shown to a user outside the text's audience.
func (a *audit) checkLinks() {
	links := map[decode.ElementID][]linkShow{}
	for _, link := range a.linkShows {
		if link.space == a.space.ID {
			links[link.target] = append(links[link.target], link)
		}
	}
	for _, t := range a.texts {
		if !t.isPromised() {
			continue
		}
		var leaks []leak
		hasOutsider := false
		for _, link := range links[t.Element] {
			if t.circle.Has(link.user) {
				continue
			}
			hasOutsider = true
			if a.givesAway(link.title, t, link.user) || a.givesAway(link.label, t, link.user) && !a.isTypedLabel(link.label) {
				what := fmt.Sprintf("showed its beginning to %s in a link, in %s at %v", decode.ShortID(link.user), link.how, link.at)
				leaks = append(leaks, leak{host: link.host, users: []decode.Key{link.user}, what: what})
			}
		}
		if hasOutsider {
			a.decide(a.props.notLinked, t, leaks)
		}
	}
}

// givesAway reports whether a part of a link is the beginning of a text, and of none in the same element that a user may read.
func (a *audit) givesAway(shown string, t *text, user decode.Key) bool {
	isReadable := func(other *text) bool {
		return other.Element == t.Element && strings.HasPrefix(other.Text, shown) && (!other.isPromised() || other.circle.Has(user))
	}
	return shown != "" && strings.HasPrefix(t.Text, shown) && !slices.ContainsFunc(a.texts, isReadable)
}

// isTypedLabel reports whether a user has asked for a link with a label. Users may quote what they like.
func (c *Checker) isTypedLabel(label string) bool {
	return slices.ContainsFunc(c.history.Requests, func(r *model.Request) bool {
		return r.Kind == "add_link" && apps.As[apps.Values](r.Body).Text("label") == label
	})
}
