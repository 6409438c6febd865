package release

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The files of a server on which a member has founded a project space and a personal one.
const (
	foundedData   = "founded/data"
	foundedBackup = "founded/data.backup"
	founderFile   = "founded/founder.json"
)

// storedFounder is the content of founderFile: the member's key, and what the member has written in each space.
type storedFounder struct {
	Seed   []byte // of the identity key
	Spaces []foundedSpace
}

type foundedSpace struct {
	Name    string
	Kind    setup.Kind
	ID      []byte
	Channel []byte
	Message string // the only one in that channel
}

func (f *storedFounder) key() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(f.Seed) }

// founderAddress returns the seed of the address key of the founder's nodes.
func founderAddress() []byte { return make([]byte, ed25519.SeedSize) }

// open starts a node of the founder on an empty disk, in the given folder.
func (f *storedFounder) open(ctx context.Context, server *live.Server, own *setup.Setup, scratch string) (*native.Node, error) {
	store := filepath.Join(scratch, fmt.Sprintf("%.8x.db", own.Space))
	n, err := native.Open(native.Options{Setup: own, Store: store, Server: server.LocalURL, Loopback: true})
	if err != nil {
		return nil, err
	}
	err = n.SignIn(ctx, f.Seed)
	if err == nil {
		err = n.AwaitRole(ctx, op.KeyOf(f.key()))
	}
	if err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

// serveSpaces serves a data folder on loopback, and lets members found spaces.
func serveSpaces(data string) (*live.Server, error) {
	folder := live.NodeOptions{Data: data, UDP: "127.0.0.1:0"}
	return live.Start(live.Options{NodeOptions: folder, Listen: "127.0.0.1:0", Spaces: live.DefaultSpaceLimits()})
}

// writeFounded stores a data folder with founded spaces, its backup, and their founder.
func writeFounded(dir, binary, scratch string) error {
	data := filepath.Join(dir, foundedData)
	server, err := serveSpaces(data)
	if err != nil {
		return err
	}
	founder := &storedFounder{
		Seed: slices.Repeat([]byte{8}, ed25519.SeedSize),
		Spaces: []foundedSpace{
			{Name: "Thesis", Kind: setup.Project, Message: "Stored in a project space"},
			{Name: "Notes", Kind: setup.Personal, Message: "Stored in a personal space"},
		},
	}
	err = founder.foundSpaces(server, scratch)
	if err == nil {
		err = runCommand(binary, dir, 0, "backup", foundedBackup, "--data", foundedData)
	}
	err = errors.Join(err, server.Close())
	if err != nil {
		return err
	}
	text, err := json.Marshal(founder)
	if err != nil {
		return err
	}
	return errors.Join(os.WriteFile(filepath.Join(dir, founderFile), text, 0o644), removeLocks(data))
}

// foundSpaces joins the server's first space, founds each of Spaces, and writes its message.
func (f *storedFounder) foundSpaces(server *live.Server, scratch string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	first, err := native.Join(ctx, server.LocalURL, server.MemberToken, op.KeyOf(f.key()), founderAddress())
	if err != nil {
		return err
	}
	for i := range f.Spaces {
		space := &f.Spaces[i]
		own, err := native.FoundAnother(ctx, server.LocalURL, first.Space, f.key(), founderAddress(), space.Name, space.Kind)
		if err != nil {
			return err
		}
		space.ID = own.Space
		n, err := f.open(ctx, server, own, scratch)
		if err != nil {
			return err
		}
		err = errors.Join(space.writeMessage(ctx, n), n.Close())
		if err != nil {
			return fmt.Errorf("space %s: %w", space.Name, err)
		}
	}
	return nil
}

func (s *foundedSpace) writeMessage(ctx context.Context, n *native.Node) error {
	created, err := n.Write(ctx, "create_channel", native.Fields{"name": "general"})
	if err != nil {
		return err
	}
	channel := op.ElementOf(created.Op, 0)
	s.Channel = channel[:]
	return n.WriteFinal(ctx, "send_message", native.Fields{"channel": s.Channel, "text": s.Message})
}

// removeLocks removes what only a running server needs.
func removeLocks(data string) error {
	return filepath.WalkDir(data, func(path string, _ fs.DirEntry, err error) error {
		if err == nil && (strings.HasSuffix(path, ".lock") || strings.HasSuffix(path, ".sock")) {
			return os.Remove(path)
		}
		return err
	})
}
