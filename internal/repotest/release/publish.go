package release

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/publish"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// publishOptions names the stored page and both stored keys.
func publishOptions(dir string) publish.Options {
	dir = filepath.Join(dir, publishDir)
	return publish.Options{
		To: filepath.Join(dir, "web"), Key: filepath.Join(dir, "signing-key.json"), RootKey: filepath.Join(dir, "root-key.json"),
		Percent: 100, Now: time.Unix(1_800_000_000, 0), Lifetime: time.Hour,
	}
}

// writePublished publishes a release with a new offline key. Publishing only hashes the node, so a few bytes stand for it.
func writePublished(dir string) error {
	o := publishOptions(dir)
	node := []byte("the file of a node")
	described, err := json.Marshal(setup.ThisRelease(sha256.Sum256(node)))
	err = cmp.Or(err, os.MkdirAll(o.To, 0o755),
		os.WriteFile(filepath.Join(o.To, "node.wasm.gz"), node, 0o644),
		os.WriteFile(filepath.Join(o.To, "node.json"), described, 0o644))
	if err != nil {
		return err
	}
	_, err = publish.Run(o)
	return err
}

// readPublished signs again with the stored signing key, has the stored offline key replace it, and verifies the stored
// manifest as a launcher does.
func readPublished(dir string) (any, error) {
	var found struct {
		Renewed, Appointed *publish.Result
		Manifest           launcher.Manifest
		Rotations          []launcher.Rotation
	}
	appoint := publishOptions(dir)
	appoint.Action = publish.Renew
	manifest, err := os.ReadFile(filepath.Join(appoint.To, step.UpdateManifestKey))
	if err != nil {
		return nil, err
	}
	renew := appoint
	renew.RootKey = ""
	found.Renewed, err = publish.Run(renew)
	if err != nil {
		return nil, err
	}
	found.Appointed, err = publish.Run(appoint)
	if err != nil {
		return nil, err
	}
	found.Manifest, found.Rotations, err = launcher.Open(manifest, found.Renewed.Root)
	return found, err
}
