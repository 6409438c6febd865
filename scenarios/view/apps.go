package view

import (
	"net/url"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/appview"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// apps returns the HTML of a host's applications at a moment: their tabs, and the page that the request names, if any.
func (v *Viewer) apps(q url.Values, h *hostResponse, at time.Duration) (string, error) {
	place := appview.Place{App: q.Get("app"), Element: q.Get("element")}
	if place.App != "" && place.App != appview.Overview {
		if err := appview.CheckApp(place.App); err != nil {
			return "", badRequest("app: %v", err)
		}
	}
	if place.Element != "" && !appview.IsElementID(place.Element) {
		return "", badRequest("element: %q is not an id of 33 bytes in hexadecimal", place.Element)
	}
	s, err := v.replay(sim.HostID(h.Host), h.N)
	if err != nil {
		return "", err
	}
	moment := url.Values{"at": {at.String()}, "host": {q.Get("host")}}
	if q.Has("event") || q.Has("n") {
		moment.Set("event", h.Event.Key)
	}
	if q.Has("space") {
		moment.Set("space", q.Get("space"))
	}
	host := appview.NewHost(v.stage, sim.HostID(h.Host), s.player.Up() && h.Down == "", s.player.Inspect)
	var b strings.Builder
	err = appview.WriteHTML(&b, host, place, moment)
	return b.String(), err
}
