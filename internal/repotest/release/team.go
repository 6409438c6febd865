package release

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The files of the team, which internal/live/browsertest/testdata/store-sealed.mjs writes. Its sealed space was founded by
// v0.3, and has been through all that charter version 3 adds.
const (
	teamFile    = "team/team.json"
	teamData    = "team/data"
	teamProfile = "team/ann.json" // the founder's
	teamExport  = "team/team.space"
)

// storedTeam is the content of teamFile: what a node needs to open the space as its founder.
type storedTeam struct {
	Genesis []byte
	Seed    []byte // of the founder's identity key
	Channel []byte

	dir string // a copy of the release's files
}

func loadTeam(dir string) (*storedTeam, error) {
	team := &storedTeam{dir: dir}
	return team, readJSON(filepath.Join(dir, teamFile), team)
}

func readJSON(file string, v any) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

func (team *storedTeam) boot(records []step.Record) (*loneNode, error) {
	d := storedDisk{Release: wire.Newest, Identity: team.Seed, Genesis: map[string][]byte{sealedSpace: team.Genesis}}
	return d.boot(records)
}

// openExport returns a node that has only imported the exported space.
func (team *storedTeam) openExport() (*loneNode, error) {
	bundle, err := os.ReadFile(filepath.Join(team.dir, teamExport))
	if err != nil {
		return nil, err
	}
	return team.openBundle(bundle)
}

func (team *storedTeam) openBundle(bundle []byte) (*loneNode, error) {
	n, err := team.boot(nil)
	if err != nil {
		return nil, err
	}
	return n, n.importSpace(sealedSpace, bundle)
}

// exportedProfile is the part of a stored browser profile that holds the nodes' disks.
type exportedProfile struct {
	Databases []struct {
		Name   string
		Stores struct {
			Records [][2]struct { // a key and its value
				Key   []byte `json:"$buffer"`
				Value []byte `json:"$bytes"`
			}
		}
	}
}

// openProfile boots a node on the disk of the founder's tab, without the device key, which only the page can unwrap.
func (team *storedTeam) openProfile() (*loneNode, error) {
	var profile exportedProfile
	err := readJSON(filepath.Join(team.dir, teamProfile), &profile)
	if err != nil {
		return nil, err
	}
	var records []step.Record
	for _, database := range profile.Databases {
		for _, pair := range database.Stores.Records {
			key := string(pair[0].Key)
			if strings.HasPrefix(database.Name, "lgos-node-") && key != "device" {
				records = append(records, step.Record{Key: key, Value: pair[1].Value})
			}
		}
	}
	return team.boot(records)
}

// teamViews is what the founder is shown.
type teamViews struct {
	Charter struct {
		Version, Founded int
		RetentionMS      int64 `cbor:"retention_ms"`
	}
	Finality struct {
		Height, Time uint64
		Quorum       int
		Conflict     bool
	}
	Storage struct{ Erased, Withheld, Damaged, Missing int }
	Chat    struct{ Messages []struct{ Text string } }
	Trash   struct {
		Items []struct {
			Element []byte
			Title   string
			Until   int64
		}
	}
	Members struct{ Members []struct{ Name, Role string } }
	Devices struct {
		Delegates []struct {
			User, Issuer op.Key
			Link         string
		}
	}
}

func (team *storedTeam) views(n *loneNode) (*teamViews, error) {
	v := new(teamViews)
	results := map[string]any{
		"view_charter": &v.Charter, "view_finality": &v.Finality, "view_storage": &v.Storage, "view_chat": &v.Chat,
		"view_trash": &v.Trash, "view_members": &v.Members, "view_delegates": &v.Devices,
	}
	for name, result := range sorted(results) {
		fields := map[string]any{}
		if name == "view_chat" {
			fields["channel"] = team.Channel
		}
		reply, err := n.ask(name, sealedSpace, fields)
		if err != nil {
			return nil, err
		}
		body, err := cbor.Marshal(reply)
		if err != nil {
			return nil, err
		}
		err = replycbor.Unmarshal(body, result)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return v, nil
}

// teamCopy is what a node has read from one copy of the team's space.
type teamCopy struct {
	Views  *teamViews
	Space  map[string]any
	Erased []byte // the payloads that operations lack; see step.InspectLacks
}

func (team *storedTeam) read(n *loneNode) (c teamCopy, err error) {
	c.Views, err = team.views(n)
	if err != nil {
		return c, err
	}
	id := n.spaces[sealedSpace]
	c.Erased = inspector(n.Inspect).ask(step.InspectLacks, id[:])
	c.Space, err = inspector(n.Inspect).space(id)
	return c, err
}

func readTeam(open func(*storedTeam) (*loneNode, error)) func(dir string) (any, error) {
	return func(dir string) (any, error) {
		team, err := loadTeam(dir)
		if err != nil {
			return nil, err
		}
		n, err := open(team)
		if err != nil {
			return nil, err
		}
		return team.read(n)
	}
}
