package sim

import (
	"errors"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Lasts reports whether the fault never ends.
func (f Window) Lasts() bool { return !f.Lasting.IsZero() }

// endOf returns when a window ends at the latest.
func (p *Plan) endOf(f Window) time.Duration {
	if f.Lasts() {
		return p.End
	}
	return f.End
}

func (f Window) checkLasting(hosts int) error {
	switch {
	case int(f.Lasting.Max()) > hosts:
		return fmt.Errorf("there is no host %d", f.Lasting.Max())
	case f.Lasts() && f.Trigger != nil:
		return errors.New("cannot be combined with a trigger")
	}
	return nil
}

// formatLasting formats the end of a lasting fault's line, as in " lasting on=2-3".
func formatLasting(hosts netsim.HostSet) string {
	if hosts.IsZero() {
		return ""
	}
	return " lasting" + formatArgs([]Arg{{"on", hosts.String()}})
}

// cutLasting splits what formatLasting writes, if it is there, off the words of a fault's line.
func cutLasting(words []token) (rest []token, hosts netsim.HostSet, err error) {
	at := len(words) - 2
	if at < 1 || words[at].name != "lasting" || words[at].value != nil {
		return words, hosts, nil
	}
	on := words[at+1]
	if on.name != "on" || on.value == nil || *on.value == "" {
		return nil, hosts, errors.New("fault: lasting: name the hosts, as in lasting on=2-3")
	}
	hosts, err = netsim.ParseHosts(*on.value)
	if err != nil {
		return nil, hosts, fmt.Errorf("fault: lasting: on: %w", err)
	}
	return words[:at], hosts, nil
}

// keepDownIfLasting keeps a host from booting again if the current fault window lasts, whichever fault took the host down.
func (w *World) keepDownIfLasting(h *host) {
	if w.cause > 0 && w.windows[w.cause-1].Lasts() && !h.staysDown() {
		h.ensureExtra().keptDown = true
		w.Count("hosts kept down", 1)
	}
}

func (h *host) staysDown() bool { return h.extra != nil && h.extra.keptDown }
