package launcher

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Node is the process that an artefact contains.
type Node interface {
	Step(now step.Now, in step.Input, out *step.Effects)
	Inspect(query string) []byte
}

// Config is what ships with a launcher.
type Config struct {
	Root  [32]byte      // the developer's first public key, from which all rotations begin
	Check time.Duration // the interval between two fetches of the manifest

	Bundled     Artefact // the release that was installed with the launcher, and needs no manifest
	BundledFile []byte   // may be nil, and Bundled.Size then 0: that release is then not offered to peers

	Skip []Hash // artefacts that the host has just failed to start. Load passes over them, and they stay on the disk

	// Start returns the node in an artefact, which must refuse links to releases below minimum. For the bundled release it
	// gets BundledFile, even if that is nil.
	Start func(artefact []byte, minimum uint8) Node

	// Verify, if it is not nil, replaces ed25519.Verify, so that the launchers of a simulation can share their results.
	Verify VerifyFunc
}

// Ids of the launcher's timers, commits and jobs.
const (
	checkTimer = step.TimerID(step.UpdateID + iota)
	graceTimer
	manifestTimer
	chunkTimer
	serveTimer

	recordsCommit = step.UpdateID + iota
	artefactCommit
	estimateCommit
	manifestJob
	artefactJob
)

// IDName returns the name of one of the launcher's timers, commits or jobs, or "" for another id.
func IDName(id uint64) string {
	names := [...]string{"check", "grace", "manifest-timeout", "chunk-timeout", "serve", "records", "artefact", "estimate", "manifest", "artefact"}
	if i := id - step.UpdateID; i < uint64(len(names)) {
		return "update-" + names[i]
	}
	return ""
}

// Launcher is the process of one boot.
type Launcher struct {
	cfg Config
	now step.Now      // of the current step
	out *step.Effects // of the current step

	opening  *opening // nil unless a paged boot is under way
	loaded   bool
	node     Node     // nil if no artefact may run
	running  Artefact // what node was started from
	outdated bool     // running is below the minimum

	manifest    *signed       // the newest one; nil if there is none
	acceptedAt  time.Duration // the uptime at which it arrived
	expiryNoted bool

	records
	downloads
	peers
}

// New returns a launcher that has not booted.
func New(cfg Config) *Launcher { return &Launcher{cfg: cfg} }

// Load reads the launcher's records and starts the best artefact among them. The Boot calls it, unless the caller has.
func (l *Launcher) Load(disk []step.Record) {
	if l.loaded {
		return
	}
	l.loaded = true
	l.read(disk)
	keepCurrent := false // it may be the only reason to keep an artefact that is skipped
	for _, a := range l.choices() {
		if !l.stored(a.Hash) {
			continue
		}
		if slices.Contains(l.cfg.Skip, a.Hash) {
			keepCurrent = keepCurrent || a.Hash == l.current
			continue
		}
		minimum := l.minimum()
		if minimum > a.Release {
			minimum = 0 // an outdated node keeps the peers that still accept it, and may get its update from them
		}
		l.node, l.running = l.cfg.Start(l.file(a.Hash), minimum), a
		l.declareRecords(disk)
		if !keepCurrent && l.current != a.Hash {
			l.current = a.Hash
			l.dirty = true
		}
		return
	}
}

// declareRecords reports the size of the launcher's records to a node that keeps a storage budget, since its boot omits them.
func (l *Launcher) declareRecords(disk []step.Record) {
	node, keepsBudget := l.node.(interface{ ShareDisk(bytes int64) })
	if !keepsBudget {
		return
	}
	var size int64
	for _, r := range disk {
		if isOwn(r) {
			size += int64(len(r.Key) + len(r.Value))
		}
	}
	node.ShareDisk(size)
}

// Running returns the artefact that Load has started. It reports false if there is none.
func (l *Launcher) Running() (Artefact, bool) { return l.running, l.running != Artefact{} }

// Next returns the artefact that the next boot would start from what is on the disk now, whatever Config.Skip says. It
// reports false if there is none, or before Load.
func (l *Launcher) Next() (Artefact, bool) {
	if !l.loaded {
		return Artefact{}, false
	}
	next := Launcher{cfg: l.cfg, manifest: l.saved.manifest}
	next.device = l.saved.device
	next.current = l.saved.current
	next.diskNeeds = journal.OldestReader(l.stamps)
	for _, a := range next.choices() {
		if l.stored(a.Hash) || slices.Contains(l.dropped, a.Hash) {
			return a, true
		}
	}
	return Artefact{}, false
}

// Step handles the launcher's own inputs, and passes all others to the node.
func (l *Launcher) Step(now step.Now, in step.Input, out *step.Effects) {
	if boot, ok := in.(*step.Boot); ok && boot.More {
		l.beginOpening(boot)
	} else if ok {
		l.Load(boot.Disk)
	}
	l.now, l.out = now, out
	if l.opening != nil {
		l.open(in)
	} else if l.take(in) {
		l.advance()
	} else {
		l.relay(in)
	}
	l.out = nil
}

// take handles an input that is meant for the launcher, and reports whether it was.
func (l *Launcher) take(in step.Input) bool {
	switch in := in.(type) {
	case *step.Boot:
		l.boot(in)
		return true
	case *step.Timer:
		return l.onTimer(in.ID)
	case *step.Committed:
		return l.onCommitted(in)
	case *step.JobDone:
		return l.onDownloaded(in)
	case *step.Packet:
		if step.IsUpdateFrame(in.Bytes) {
			l.onFrame(in)
			return true
		}
	}
	return false
}

func (l *Launcher) boot(in *step.Boot) {
	inner := *in
	inner.Disk = withoutOwn(in.Disk)
	l.pass(&inner)
	l.finishBoot(in)
}

// finishBoot starts the launcher's own work, once the node has booted.
func (l *Launcher) finishBoot(in *step.Boot) {
	if l.storage = in.Storage; l.manifest != nil {
		l.out.Cost += l.manifest.cost()
	}
	if l.node == nil {
		l.note(step.UpdateBlocked)
	} else {
		n := l.note(step.UpdateStarted)
		n.Op, n.N = l.running.Hash, int64(l.running.Release)
	}
	if l.device == nil {
		sum := sha256.Sum256(slices.Concat([]byte("lgos-device-1"), in.Entropy[:]))
		l.device = sum[:deviceBytes] // saved with the first manifest
	}
	l.applyMinimum()
	l.check()
}

func (l *Launcher) onTimer(id step.TimerID) bool {
	switch id {
	case checkTimer:
		l.check()
	case graceTimer:
		l.applyMinimum()
	case manifestTimer:
		l.giveUp(&l.manifestFrom)
	case chunkTimer:
		l.giveUp(&l.transfer.from)
	case serveTimer:
		l.serving = false
	default:
		return false
	}
	return true
}

// advance starts whatever work has become possible.
func (l *Launcher) advance() {
	l.save()
	l.askForManifest()
	l.fetchArtefact()
	l.serve()
}

// Inspect answers for the node.
func (l *Launcher) Inspect(query string) []byte {
	if l.node == nil {
		return nil
	}
	return l.node.Inspect(query)
}

func (l *Launcher) note(text string) *step.Note {
	n := l.out.Note(step.NoteUpdate)
	n.Text = text
	return n
}
