package truth

import "time"

// Rollout is what the developer publishes for the hosts' launchers, if they have any, and what leaves old releases behind.
type Rollout struct {
	Root      [32]byte        // the developer's first public key
	Manifests []PublishedFile // in the order of time
	Artefacts []Artefact      // the bundled ones, and those that a manifest names
	Check     time.Duration   // a launcher fetches the manifest this often

	// Minimum is the oldest release that is supported at the end. From RetiredAt on, hosts below it are retired.
	Minimum   uint8
	RetiredAt time.Duration

	// UpgradesCharters says that a client may upgrade a space. From then on its hosts without feature.Upgrades are retired.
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

// IsBlockedIn reports whether a host's launcher started no node in a boot.
func IsBlockedIn(h *Host, life uint32) bool { return h.Launched != nil && h.Launched(life).File == nil }

// MinimumCut is the kind of the entry in Truth.Faults that stands for the partition that a minimum version causes. The
// plan has no such window.
const MinimumCut = "minimum-version"
