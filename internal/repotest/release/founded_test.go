package release

import (
	"context"
	"crypto/ed25519"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestReleaseFoldersTakeFoundedSpaces founds a space in each release's data folder. Both spaces must then admit the founder, also
// from a backup.
func TestReleaseFoldersTakeFoundedSpaces(t *testing.T) {
	for _, r := range released.All() {
		if r.Node < wire.V4 { // it had no server
			continue
		}
		t.Run(r.Name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			serve := func(data string) *live.Server {
				server, err := live.Start(live.Options{NodeOptions: live.NodeOptions{Data: data}, Listen: "127.0.0.1:0", Spaces: live.DefaultSpaceLimits()})
				check(t, err)
				t.Cleanup(func() { server.Close() })
				return server
			}
			data, backup, restored := t.TempDir(), filepath.Join(t.TempDir(), "backup"), t.TempDir()
			check(t, os.CopyFS(data, os.DirFS(filepath.Join("testdata", r.Name, FilesDir, LiveDir))))
			keys, err := os.ReadFile(filepath.Join(data, "server.json"))
			check(t, err)
			server := serve(data)
			addressSeed := make([]byte, ed25519.SeedSize)
			user := ed25519.NewKeyFromSeed(slices.Repeat([]byte{7}, ed25519.SeedSize))
			first, err := native.Join(ctx, server.URL, server.MemberToken, op.KeyOf(user), addressSeed)
			check(t, err)
			founded, err := native.FoundAnother(ctx, server.URL, first.Space, user, addressSeed, "Notes", setup.Personal)
			check(t, err)
			keysAfter, err := os.ReadFile(filepath.Join(data, "server.json"))
			if err != nil || !slices.Equal(keys, keysAfter) {
				t.Errorf("the founding has changed the first space's keys (%v)", err)
			}
			_, err = live.Backup(data, backup)
			check(t, err)
			_, err = live.Restore(backup, restored)
			check(t, err)

			server = serve(restored)
			for _, space := range []*setup.Setup{first, founded} {
				_, err = native.Enter(ctx, server.URL, space.Space, user, addressSeed, nil)
				if err != nil {
					t.Errorf("%s does not admit the founder after a restore: %v", space.Name, err)
				}
			}
		})
	}
}
