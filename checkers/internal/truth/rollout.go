package truth

import "time"

// Rollout is what the developer publishes for the hosts' launchers, if they have any, and what leaves old releases behind.
type Rollout struct {
	Root      [32]byte        // the developer's first public key
	Manifests []PublishedFile // in the order of time
	Artefacts []Artefact      // the bundled ones, and those that a manifest names
	Check     time.Duration   // a launcher fetches the manifest this often

	// Minimum is the oldest release that is supported at the end. From RetiredAt on, hosts below it count as gone.
	Minimum   uint8
	RetiredAt time.Duration

	// UpgradesCharters says that a client may upgrade a space. From then on its hosts without feature.Upgrades count as gone.
	UpgradesCharters bool
}

// PublishedFile is a file that the static host serves from a virtual time on.
type PublishedFile struct {
	At   time.Duration
	File []byte
}

// Artefact is a file and the code that it stands for.
type Artefact struct {
	File    []byte
	Release Release
}

// Launch is what a launcher started in one boot.
type Launch struct {
	File    []byte // the bytes that run; nil if it started nothing
	Minimum uint8  // the node refuses links to releases below this
}

// Retirement is the What of the crash that checkers are shown for a host below the minimum version. The host goes on running,
// and peers that started before the minimum was published keep their links to it.
const Retirement = "retirement"

// SkipRetired is the reason to skip a check that depends on what such a host does.
const SkipRetired = "host below the minimum version, or that of an upgrade"

// MinimumCut is the kind of the entry in Truth.Faults that stands for the partition that a minimum version causes. The
// plan has no such window.
const MinimumCut = "minimum-version"
