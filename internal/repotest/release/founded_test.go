package release

import (
	"context"
	"crypto/ed25519"
	"path/filepath"
	"reflect"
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

func serve(t *testing.T, data string) *live.Server {
	t.Helper()
	server, err := serveSpaces(data)
	check(t, err)
	t.Cleanup(func() { server.Close() })
	return server
}

// TestReleaseFoundedSpaces has the founder fetch each stored founded space onto an empty disk, from the data folder and from its
// backup. The founder must be shown the stored message, and the beacon must take a new one.
func TestReleaseFoundedSpaces(t *testing.T) {
	opened := 0
	for _, r := range released.All() {
		files := copyFiles(t, r.Name)
		if !Has(files, founderFile) {
			continue
		}
		opened++
		var founder storedFounder
		check(t, readJSON(filepath.Join(files, founderFile), &founder))
		restored := t.TempDir()
		_, err := live.Restore(filepath.Join(files, foundedBackup), restored)
		check(t, err)
		for source, data := range map[string]string{"folder": filepath.Join(files, foundedData), "backup": restored} {
			server := serve(t, data)
			for _, space := range founder.Spaces {
				t.Run(r.Name+"/"+source+"/"+space.Name, func(t *testing.T) {
					t.Parallel()
					checkFoundedSpace(t, server, &founder, space, data == restored)
				})
			}
		}
	}
	if opened == 0 {
		t.Error("no release has stored founded spaces")
	}
}

func checkFoundedSpace(t *testing.T, server *live.Server, founder *storedFounder, space foundedSpace, isRestored bool) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	own, err := native.Enter(ctx, server.LocalURL, space.ID, founder.key(), founderAddress(), nil)
	check(t, err)
	if own.Name != space.Name || own.Kind != space.Kind {
		t.Errorf("want the %s space %s, got the %s space %s", space.Kind, space.Name, own.Kind, own.Name)
	}
	n, err := founder.open(ctx, server, own, t.TempDir())
	check(t, err)
	defer n.Close()

	var chat struct{ Messages []struct{ Text string } }
	var denial error // until the channel has arrived
	err = n.Await(ctx, func() bool {
		denial = n.Read(ctx, "view_chat", native.Fields{"channel": space.Channel}, &chat)
		return len(chat.Messages) > 0
	})
	if err != nil || len(chat.Messages) != 1 || chat.Messages[0].Text != space.Message {
		t.Fatalf("want the message %q, got %+v (%v, %v)", space.Message, chat.Messages, err, denial)
	}
	message := native.Fields{"channel": space.Channel, "text": "Written by a later build"}
	if isRestored { // the only voter has forgotten its votes, so nothing becomes final until the owner forces a checkpoint
		written, err := n.Write(ctx, "send_message", message)
		check(t, err)
		check(t, written.Durable(ctx))
		return
	}
	err = n.WriteFinal(ctx, "send_message", message)
	if err != nil {
		t.Errorf("the stored beacon certifies no checkpoint: %v", err)
	}
}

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
			data, backup, restored := filepath.Join(copyFiles(t, r.Name), LiveDir), filepath.Join(t.TempDir(), "backup"), t.TempDir()
			var keys, keysAfter map[string]any
			check(t, readJSON(filepath.Join(data, "server.json"), &keys))
			server := serve(t, data)
			addressSeed := make([]byte, ed25519.SeedSize)
			user := ed25519.NewKeyFromSeed(slices.Repeat([]byte{7}, ed25519.SeedSize))
			first, err := native.Join(ctx, server.URL, server.MemberToken, op.KeyOf(user), addressSeed)
			check(t, err)
			founded, err := native.FoundAnother(ctx, server.URL, first.Space, user, addressSeed, "Notes", setup.Personal)
			check(t, err)
			check(t, readJSON(filepath.Join(data, "server.json"), &keysAfter))
			keys["founded"] = []any{op.SpaceID(founded.Space).String()[:16]} // which older releases ignore
			if !reflect.DeepEqual(keys, keysAfter) {
				t.Error("the founding has changed more of the first space's keys than its list of founded spaces")
			}
			_, err = live.Backup(data, backup)
			check(t, err)
			_, err = live.Restore(backup, restored)
			check(t, err)

			server = serve(t, restored)
			for _, space := range []*setup.Setup{first, founded} {
				_, err = native.Enter(ctx, server.URL, space.Space, user, addressSeed, nil)
				if err != nil {
					t.Errorf("%s does not admit the founder after a restore: %v", space.Name, err)
				}
			}
		})
	}
}
