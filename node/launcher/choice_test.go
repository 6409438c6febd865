package launcher

import (
	"fmt"
	"hash/crc32"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// expectReleases checks what runs and what would run next. 0 stands for nothing.
func (h *host) expectReleases(when string, running, next uint8) {
	h.Helper()
	r, runs := h.Running()
	n, starts := h.Next()
	if r.Release != running || runs != (running != 0) || n.Release != next || starts != (next != 0) {
		h.Errorf("%s: release %d runs (%v) and %d is next (%v), want %d and %d", when, r.Release, runs, n.Release, starts, running, next)
	}
}

// upgraded returns a host that has restarted with release 4.
func upgraded(t *testing.T) *host {
	h := boot(t, nil)
	file, _ := artefact(4)
	h.deliver(Sign(offering(1), nil, key(0)))
	h.answer(artefactJob, file)
	return boot(t, h.disk)
}

func TestNextFollowsTheDisk(t *testing.T) {
	h := boot(t, nil)
	file, _ := artefact(4)
	h.deliver(Sign(offering(1), nil, key(0)))
	h.expectReleases("during the download", 3, 3)
	h.answer(artefactJob, file)
	h.expectReleases("after staging", 3, 4)

	withdrawal := offering(2)
	withdrawal.Artefacts[0].Withdrawn = true
	h.full = true
	h.deliver(Sign(withdrawal, nil, key(0)))
	h.expectReleases("with a withdrawal that the disk has refused", 3, 4)
	boot(t, h.disk).expectReleases("after a boot from that disk", 4, 4)
	h.full = false
	h.deliver(Sign(withdrawal, nil, key(0)))
	h.expectReleases("after the withdrawal", 3, 3)

	stamp := fmt.Sprintf("2-2-%08x", crc32.ChecksumIEEE([]byte("2-2"))) // only readers of format 2 can open the disk
	h.inner.put = []step.Record{{Key: journal.FormatPrefix + stamp, Value: []byte(stamp)}}
	h.request("view_storage")
	h.expectReleases("after the node has changed the disk's format", 3, 0)
	boot(t, h.disk).expectReleases("after a boot from that disk", 0, 0)
}

func TestSkippedArtefactStays(t *testing.T) {
	h, halted := upgraded(t), offering(2)
	halted.Halted = true // so only its being the current one keeps release 4
	h.deliver(Sign(halted, nil, key(0)))
	_, four := artefact(4)
	h = bootWith(t, h.disk, func(c *Config) { c.Skip = []Hash{four.Hash} })
	halted.Sequence++
	h.deliver(Sign(halted, nil, key(0)))
	h.expectReleases("with release 4 skipped", 3, 4)
	if h.jobs[artefactJob] {
		t.Error("the skipped artefact is downloaded again")
	}
	boot(t, h.disk).expectReleases("at the next boot", 4, 4)

	_, three := artefact(3)
	h = bootWith(t, h.disk, func(c *Config) { c.Skip = []Hash{three.Hash, four.Hash} })
	h.expectReleases("with both skipped", 0, 4)
	if h.request("send_message") == "" {
		t.Error("a request is not denied without a node")
	}
}

func TestBundledWithoutFile(t *testing.T) {
	h := bootWith(t, nil, func(c *Config) { c.BundledFile, c.Bundled.Size = nil, 0 })
	if h.inner == nil || h.inner.release != 0 {
		t.Fatal("the bundled release was not started without a file")
	}
	_, three := artefact(3)
	stable := offering(1)
	stable.Artefacts, stable.Stable, stable.Candidate = []Artefact{three}, three.Hash, Hash{}
	h.connect(1)
	h.deliver(Sign(stable, nil, key(0)))
	h.receive(1, wantBundled())
	h.expectReleases("without a file", 3, 3)
	offers := func(s step.Send) bool {
		f, _ := DecodeFrame(s.Bytes)
		return len(f.Offers) > 0 || f.Kind == GiveChunk
	}
	if h.jobs[artefactJob] || slices.ContainsFunc(h.sent, offers) {
		t.Error("the bundled release is downloaded, advertised or served")
	}
}
