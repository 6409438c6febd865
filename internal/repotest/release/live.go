package release

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func readDataFolder(name string) func(dir string) (any, error) {
	return func(dir string) (any, error) { return serveDataFolder(filepath.Join(dir, name)) }
}

// readBackup restores a stored backup, and serves the result.
func readBackup(name string) func(dir string) (any, error) {
	return func(dir string) (any, error) {
		data := filepath.Join(dir, name+".restored")
		_, err := live.Restore(filepath.Join(dir, name), data)
		if err != nil {
			return nil, err
		}
		return serveDataFolder(data)
	}
}

// serveDataFolder serves a data folder on loopback. It returns the invitations, which must stay valid, the list of founded
// spaces, and the first beacon's space, which can come only from the beacon's own disk.
func serveDataFolder(data string) (any, error) {
	folder := live.NodeOptions{Data: data}
	server, err := live.Start(live.Options{NodeOptions: folder, Listen: "127.0.0.1:0", NoBeacon: true})
	if err != nil {
		return nil, err
	}
	defer server.Close()
	beacon, err := live.OpenBeacon(folder, server.LocalURL)
	if err != nil {
		return nil, err
	}
	defer beacon.Close()
	node := inspector(beacon.Inspect)
	id := node.ask(step.InspectSpaces, nil)
	if len(id) != len(op.SpaceID{}) {
		return nil, fmt.Errorf("the beacon has %d spaces, want 1", len(id)/len(op.SpaceID{}))
	}
	space, err := node.space(op.SpaceID(id))
	founded := server.FoundedSpaces()
	for i := range founded {
		founded[i].Folder = filepath.Base(founded[i].Folder)
	}
	return map[string]any{
		"name": server.Name, "member token": server.MemberToken, "admin token": server.AdminToken, "space": space, "founded": founded,
	}, err
}

// readTabRecording returns the header and the steps of a tab's recording. It runs no node, whose digests may have changed.
func readTabRecording(dir string) (any, error) {
	file, err := os.Open(filepath.Join(dir, TabFile))
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var steps []map[string]any
	header, err := recording.Scan(file, func(e *recording.Entry) {
		described := describeInput(e.Now, e.In)
		described["digest"] = e.Digest
		steps = append(steps, described)
	})
	return map[string]any{"header": header, "steps": steps}, err
}
