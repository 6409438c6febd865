package migration

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// refusal is a boot on a disk that demands a later reader.
type refusal struct {
	format int  // that the disk states
	noted  bool // the node has said so
	served bool // it has handled a request, so its boot is over
}

// checkUnreadable checks an event of a host that must not open its disk.
func (c *Checker) checkUnreadable(e *sim.Event, h *host) {
	r, did := h.unreadable, ""
	launcher := c.History.Truth.Host(h.id).Launched != nil // it keeps its own records, and may still fetch the release that is needed
	switch x := e.Effect.(type) {
	case *step.Note:
		if r.noted = r.noted || x.Kind == step.NoteDisk && x.Text == step.DiskUnreadable; x.Kind == step.NoteAuthored {
			did = "signed an operation"
		}
	case *step.Commit:
		own := func(key string) bool { return launcher && strings.HasPrefix(key, "update/") }
		if slices.ContainsFunc(x.Put, func(r step.Record) bool { return !own(r.Key) }) || slices.ContainsFunc(x.Delete, func(key string) bool { return !own(key) }) {
			did = "wrote to it"
		}
	case *step.Send, *step.Dial:
		if !launcher {
			did = "contacted a peer"
		}
	case *step.Reply:
		var denial step.Denial
		if r.served = true; x.Status != step.Denied || c.History.CBOR.Unmarshal(x.Body, &denial) != nil || denial.Code != step.DenyDiskFormat {
			did = "answered a request otherwise than with the denial " + string(step.DenyDiskFormat)
		}
	default:
		if e.Kind == sim.OnCrash {
			c.checkAnnounced(h)
		}
		return
	}
	if c.props.unreadableIntact.Check(); did != "" {
		c.props.unreadableIntact.Fail(report.On(e, h.id), "host %d found a disk of format %d, which it cannot read, and %s", h.id, r.format, did)
	}
}

// checkAnnounced checks, when a boot ends, that the node has said that it cannot read its disk.
func (c *Checker) checkAnnounced(h *host) {
	r := h.unreadable
	if r == nil {
		return
	}
	if !r.noted && !r.served {
		c.props.unreadableIntact.Skip("boot cut short")
	} else if c.props.unreadableIntact.Check(); !r.noted {
		c.props.unreadableIntact.Fail(report.At(h.bootedAt, h.id).Event(h.boot), "host %d found a disk of format %d, which it cannot read, and did not say so", h.id, r.format)
	}
}
