package view

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// requestPlace is where a host handled a request, or missed it because it was down.
type requestPlace struct {
	host   sim.HostID
	key    sim.Key
	missed bool
}

// RequestFragment returns the URL fragment that opens the page at a client's request. That is given by its id, or by the name
// that trace --names prints.
func (v *Viewer) RequestFragment(request string) (string, error) {
	for id, p := range v.index.requests {
		switch {
		case request != strconv.FormatUint(id, 10) && request != idname.Request(id):
		case p.missed:
			return fmt.Sprintf("#at=%v&host=%d", formatInstant(p.key.At), p.host), nil
		default:
			return stepFragment(p.host, p.key), nil
		}
	}
	return "", errors.New("the run has no such request; trace --kind request lists them")
}

// EventFragment returns the URL fragment that opens the page at the step of an event, whose id is as trace prints it.
func (v *Viewer) EventFragment(event string) (string, error) {
	key, err := ParseEvent(event)
	if err != nil {
		return "", err
	}
	h, err := v.hostOfStep(key)
	if err == nil && h == 0 {
		err = errors.New("no host handled this event; trace lists the events")
	}
	return stepFragment(h, key), err
}

func stepFragment(h sim.HostID, key sim.Key) string { return fmt.Sprintf("#host=%d&event=%v", h, key) }

func formatInstant(at time.Duration) string {
	return fmt.Sprintf("%d.%09ds", at/time.Second, at%time.Second)
}

// ParseEvent returns the key of an event's step. The event's index may be left out.
func ParseEvent(event string) (sim.Key, error) {
	if i := strings.LastIndexByte(event, '.'); i > strings.LastIndexByte(event, '/') {
		event = event[:i]
	}
	return sim.ParseKey(event)
}

// hostOfStep returns the host that handled the input with a key, or 0.
func (v *Viewer) hostOfStep(key sim.Key) (sim.HostID, error) {
	for h := sim.HostID(1); int(h) <= v.run.Nodes; h++ {
		_, err := v.locate(h, 0, &key)
		var unknown httpError
		if !errors.As(err, &unknown) {
			return h, err
		}
	}
	return 0, nil
}
