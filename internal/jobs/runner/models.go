package runner

import (
	"crypto/sha256"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// fetchWork is the work charged per fetched byte. Models come from static hosting, which is not a simulated host and is
// unaffected by faults.
const fetchWork = 1000

// weightsFetchWork is the work charged per byte of a pretrained model's files, for which a node fetches only the manifest.
// It is small, so that a download fits into a short run: 0.9 s for 90 MB on a laptop.
const weightsFetchWork = 2

// Models returns the SHA-256 of each kernel's model, by kernel name, as a release would announce them to its nodes.
func Models() map[string][32]byte {
	sums := map[string][32]byte{}
	for _, k := range gpu.All() {
		if k.Model != nil {
			sums[k.Name] = sha256.Sum256(k.Model)
		}
	}
	for _, m := range modelstore.OfJobs() {
		sums[m.Job] = sha256.Sum256(m.Manifest())
	}
	return sums
}

// Manifest returns what a node holds in place of the pretrained model of a job.
func (r *Runner) Manifest(job string) []byte {
	if r.Manifests[job] != nil {
		return r.Manifests[job]
	}
	m, _ := modelstore.ForJob(job)
	return m.Manifest()
}

// fetch returns the model with the given hash, and the work of downloading it.
func (r *Runner) fetch(hash []byte) ([]byte, uint64, error) {
	for _, k := range gpu.All() {
		if sum := sha256.Sum256(k.Model); k.Model != nil && string(sum[:]) == string(hash) {
			return k.Model, fetchWork * uint64(len(k.Model)), nil
		}
	}
	for _, m := range modelstore.OfJobs() {
		manifest := r.Manifest(m.Job)
		sum := sha256.Sum256(manifest)
		if string(sum[:]) == string(hash) {
			return manifest, weightsFetchWork * uint64(m.Size()), nil
		}
	}
	return nil, 0, fmt.Errorf("no file with the hash %.32x is hosted", hash)
}
