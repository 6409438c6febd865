package setup

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// updateCheck is the interval at which a running tab fetches the manifest. It also does so at every boot.
const updateCheck = 10 * time.Minute

// Update configures the launcher of a tab whose page has published releases.
type Update struct {
	Root    []byte   `json:"root"` // the publisher's offline key
	Bundled Release  `json:"bundled"`
	Skip    [][]byte `json:"skip,omitempty"` // the hashes of releases that have failed to start in this tab
}

// Release describes a build of the node for a browser. It is the content of node.json.
type Release struct {
	Hash       []byte `json:"hash"` // the SHA-256 of node.wasm.gz
	Release    uint8  `json:"release"`
	DiskFormat uint8  `json:"disk_format"`
}

// ThisRelease describes this checkout's node, whose node.wasm.gz has a hash.
func ThisRelease(hash launcher.Hash) Release {
	return Release{Hash: hash[:], Release: wire.Newest, DiskFormat: kernel.Release(wire.Newest).DiskFormat()}
}

// Launcher is a launcher whose node is that of this build. A tab runs the build that Choose names, so the two agree.
type Launcher struct {
	*launcher.Launcher
	firstPage step.Page
}

// FirstPage returns the node's limit, which a launcher knows only once it has read its own records.
func (l *Launcher) FirstPage() step.Page { return l.firstPage }

// Launch returns a launcher around the node with a configuration.
func (u *Update) Launch(cfg node.Config) (*Launcher, error) {
	c, err := u.config()
	if err != nil {
		return nil, err
	}
	c.Start = func(_ []byte, minimum uint8) launcher.Node {
		cfg.Kernel.Min = max(cfg.Kernel.Min, minimum)
		return node.New(cfg)
	}
	return &Launcher{Launcher: launcher.New(c), firstPage: node.New(cfg).FirstPage()}, nil
}

// Choose returns the verified artefact that a launcher starts from a disk with these records. It returns nil if that is the
// bundled release, or none.
func (u *Update) Choose(records []step.Record) (artefact []byte, err error) {
	c, err := u.config()
	if err != nil {
		return nil, err
	}
	c.Start = func(file []byte, _ uint8) launcher.Node {
		artefact = file
		return nil
	}
	launcher.New(c).Load(records)
	return artefact, nil
}

func (u *Update) config() (launcher.Config, error) {
	fields := []field{{"update.root", u.Root}, {"update.bundled.hash", u.Bundled.Hash}}
	for _, hash := range u.Skip {
		fields = append(fields, field{"update.skip", hash})
	}
	err := checkKeys(fields...)
	if err != nil {
		return launcher.Config{}, err
	}
	bundled := launcher.Artefact{Hash: launcher.Hash(u.Bundled.Hash), Release: u.Bundled.Release, DiskFormat: u.Bundled.DiskFormat}
	c := launcher.Config{Root: [32]byte(u.Root), Check: updateCheck, Bundled: bundled}
	for _, hash := range u.Skip {
		c.Skip = append(c.Skip, launcher.Hash(hash))
	}
	return c, nil
}
