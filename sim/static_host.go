package sim

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// StaticHost is a web server whose files change during the run. Hosts reach it by Fetch jobs, outside the simulated
// network. It must be a pure function, because the parallel engine calls it concurrently.
type StaticHost interface {
	// Serve returns the file at a path, or nil if there is none. It returns false for a path that is not its own; the
	// job then goes to the host's runner.
	Serve(path string, at time.Duration, fault HostingFault) (file []byte, own bool)
}

// HostingFault says how the static host misbehaves towards a host. The zero value means that it is honest.
type HostingFault struct {
	Serves string        // what it serves instead of its files; the StaticHost gives that its meaning
	Since  time.Duration // when the fault began
}

// Timing of a download from the static host.
const (
	downloadLatency = 150 * time.Millisecond
	downloadPerByte = time.Microsecond
)

// DownloadTime returns how long a host takes to fetch a file of this size from the static host.
func DownloadTime(size int) time.Duration {
	return downloadLatency + time.Duration(size)*downloadPerByte
}

// hostingWindow is an open fault window of the static host.
type hostingWindow struct {
	HostingFault
	cause int
}

// BreakHosting makes the static host misbehave towards a host until the fault window ends. Of several open windows, the
// oldest one that changes a file applies to it.
func (w *World) BreakHosting(h HostID, serves string) {
	d := &w.hosts[h].ensureExtra().device
	w.markAffected(h)
	d.hosting = append(d.hosting, hostingWindow{HostingFault{serves, w.now}, w.cause})
}

// download executes a Fetch job, and reports whether its file belongs to the static host.
func (w *World) download(id HostID, h *host, r *step.Run) bool {
	path := string(r.Input)
	file, own := w.cfg.Static.Serve(path, w.now, HostingFault{})
	if !own {
		return false
	}
	for _, f := range h.extra.device.hosting {
		if served, _ := w.cfg.Static.Serve(path, w.now, f.HostingFault); !bytes.Equal(served, file) {
			what := "downloads altered"
			if file = served; file == nil {
				what = "downloads failed"
			}
			w.count(f.cause, what, 1)
			break
		}
	}
	done := attachment{id: r.ID, body: w.poisonIfFaulty(h.extra, file)}
	if file == nil {
		done.text = "the static host did not deliver the file"
	}
	w.jobDone(id, h, w.now+DownloadTime(len(file)), done)
	return true
}
