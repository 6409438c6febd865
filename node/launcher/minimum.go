package launcher

import (
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// minimum returns the oldest supported release. The wall clock has no say, so a wrong one cannot cut a grace period short.
func (l *Launcher) minimum() uint8 {
	switch m := l.manifest; {
	case m == nil:
		return 0
	case m.NextMinimum != 0 && l.earliestNow() >= m.GraceEnds:
		return m.NextMinimum
	default:
		return m.Minimum
	}
}

// applyMinimum begins or ends the denial of requests, and sets a timer for the end of a grace period.
func (l *Launcher) applyMinimum() {
	if l.node == nil || l.manifest == nil {
		return
	}
	if outdated := l.running.Release < l.minimum(); outdated != l.outdated {
		text := step.UpdateSupported
		if l.outdated = outdated; outdated {
			text = step.UpdateOutdated
		}
		l.note(text).N = int64(l.minimum())
	}
	if left := l.manifest.GraceEnds - l.earliestNow(); l.manifest.NextMinimum != 0 && left > 0 {
		l.out.SetTimer(graceTimer, left)
	}
}

// deny denies a request if the host has no supported release, and reports whether it did. An outdated node still lets its
// user sign in and take their data out.
func (l *Launcher) deny(in *step.Request) bool {
	why := "every installed release is withdrawn or cannot read this device's data"
	if len(l.cfg.Skip) > 0 {
		why = "no installed release could be started"
	}
	if l.node != nil {
		if !l.outdated || rescuesData(in.Body) {
			return false
		}
		why = fmt.Sprintf("release %d is no longer supported; the oldest supported one is %d", l.running.Release, l.minimum())
	}
	remedy := "Connect to the network to get an update, then restart"
	for _, a := range l.choices() {
		if a.Release >= l.minimum() && l.stored(a.Hash) {
			remedy = "An update is ready: restart to use it"
		}
	}
	l.out.Reply(in.ID, step.Denied, encode(step.Denial{Code: step.DenyOutdated, Why: why + ". " + remedy + ". Your data stays on this device"}))
	return true
}

func rescuesData(request []byte) bool {
	var r struct {
		Do string `cbor:"do"`
	}
	return cbor.Unmarshal(request, &r) == nil && (r.Do == "sign_in" || r.Do == "view_storage" || r.Do == "export_space")
}
