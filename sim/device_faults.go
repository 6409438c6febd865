package sim

import "slices"

// deviceFaults is the state of the faults on a host's compute jobs.
type deviceFaults struct {
	lost, poisoned []int // causes of the active windows
	hosting        []hostingWindow
	started        uint64 // jobs given to the device so far, in all boots
	failedThrough  uint64 // the jobs up to this number fail, if they have not finished yet
	failedBy       int    // the cause of that
}

// LoseDevice makes a host's compute jobs fail: those that are running, and those that start before the fault window
// ends. The node learns of a failure when the job would have finished. Downloads are not affected.
func (w *World) LoseDevice(h HostID) {
	d := &w.hosts[h].ensureExtra().device
	w.markAffected(h)
	d.lost = append(d.lost, w.cause)
	d.failedThrough, d.failedBy = d.started, w.cause
}

// PoisonModels alters one bit of each file that a host starts to download before the fault window ends.
func (w *World) PoisonModels(h HostID) {
	d := &w.hosts[h].ensureExtra().device
	w.markAffected(h)
	d.poisoned = append(d.poisoned, w.cause)
}

func (d *deviceFaults) endWindow(cause int) {
	ended := func(c int) bool { return c == cause }
	d.lost, d.poisoned = slices.DeleteFunc(d.lost, ended), slices.DeleteFunc(d.poisoned, ended)
	d.hosting = slices.DeleteFunc(d.hosting, func(f hostingWindow) bool { return ended(f.cause) })
}

// start returns the number of a new job.
func (d *deviceFaults) start() uint64 {
	if d.started++; len(d.lost) > 0 {
		d.failedThrough, d.failedBy = d.started, d.lost[0]
	}
	return d.started
}

// failIfDeviceLost replaces a job's result by an error if the device was lost at any time since the job started.
func (w *World) failIfDeviceLost(h *host, done *attachment) {
	if d := &h.ensureExtra().device; done.seq != 0 && done.seq <= d.failedThrough && done.text == "" {
		done.body, done.work, done.text = nil, 0, "the compute device was lost"
		w.count(d.failedBy, "jobs failed", 1)
	}
}

// poisonIfFaulty returns a downloaded file as the host receives it.
func (w *World) poisonIfFaulty(x *hostExtra, file []byte) []byte {
	if len(x.device.poisoned) == 0 || len(file) == 0 {
		return file
	}
	file = slices.Clone(file) // the bytes are shared with other hosts
	file[len(file)/2] ^= 1
	w.count(x.device.poisoned[0], "models altered", 1)
	return file
}
