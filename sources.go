// Package lgossim lets the command lgos-sim know which node it was built from. It stands at the top of the module because go:embed
// reaches only the files below a package. To use the simulator from Go, see the package scenarios.
package lgossim

import (
	"embed"
	"io/fs"
)

// The patterns leave out what could not be embedded: names that Go ignores, such as an editor's lock files, and node_modules.
//
//go:embed go.mod internal/fold/[^._]*.go
//go:embed node/[^._]*.go node/*/[^._]*.go node/*/*/[^._]*.go
//go:embed node/internal/*/*/[^._]*.go node/journal/*/*/[^._]*.go
var nodeSources embed.FS

// NodeSources returns at least the files from which this program's node was compiled, by their paths in the module.
//
// The stamp of a commit cannot stand in for them. A build may have none, may have had uncommitted changes or an overlay, and may be
// of a commit that a clone lacks. The compiler embeds what it reads, whichever command runs it.
func NodeSources() fs.FS { return nodeSources }
