package scenarios

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/models"
)

// namedEmbedding returns the model that a scenario names for text.embed, or nil.
func namedEmbedding(s *Scenario) *models.Embedding {
	e := s.Embedding
	if e == nil {
		return nil
	}
	named := &models.Embedding{Name: e.Model, Folder: e.Folder, FirstOnly: e.Pooling == "cls"}
	if e.Folder != "" && !filepath.IsAbs(e.Folder) {
		named.Folder = filepath.Join(s.DataFolder, e.Folder)
	}
	return named
}

// namedManifests returns what nodes fetch in place of the models that a scenario names, by job. A manifest follows from the
// scenario alone, so that a plan replays without the model's files.
func namedManifests(s *Scenario) map[string][]byte {
	e := s.Embedding
	if e == nil {
		return nil
	}
	return map[string][]byte{gpu.TextEmbed: fmt.Appendf(nil, "lgos-named-model-1 %q %q %s\n", e.Model, e.Folder, cmp.Or(e.Pooling, "mean"))}
}

// modelHashes returns the SHA-256 of the model of each job that has one.
func modelHashes(s *Scenario) map[string][32]byte {
	hashes := runner.Models()
	for job, manifest := range namedManifests(s) {
		hashes[job] = sha256.Sum256(manifest)
	}
	return hashes
}
