//go:build !wasm

package live

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestDenialNamesTheQuota(t *testing.T) {
	t.Parallel()
	bob := user("bob")
	o := withSpaces(optionsIn(t.TempDir()))
	o.Spaces.Quota = minQuota
	s := start(t, o)
	check(t, founder.present(t, s.URL, s.MemberToken))
	owner, space := founder.foundAnother(t, s.URL, s.space.id[:], "Thesis")
	channel := createChannel(t, owner)
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "welcome"})
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	member := bob.enter(t, foundedIn(t, s, space), space)
	awaitText(t, member, channel, "welcome")
	var err error
	for i := 0; err == nil && i < 10; i++ {
		_, err = member.Write(contextOf(t), "send_message", native.Fields{"channel": channel, "text": strings.Repeat("x", 3000)})
	}
	expectError(t, err, "you have used up your quota")
	_, err = member.Write(contextOf(t), "grant", native.Fields{"who": user("cy").who(), "role": op.Admin})
	expectError(t, err, "you have no right to")
}

// TestStoreLimitBindsTheOwner fills a founded space with its owner's writes, for which its beacon then has a full disk.
func TestStoreLimitBindsTheOwner(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	var log logBook
	o := withSpaces(optionsIn(t.TempDir()))
	o.Spaces.Store, o.Log = minStore, log.add
	s := start(t, o)
	member := founder.join(t, s.URL, s.MemberToken)
	owner, space := founder.foundAnother(t, s.URL, s.space.id[:], "Thesis")
	channel := createChannel(t, owner)
	var last *native.Write
	for range 2 * minStore / 4000 {
		var err error
		last, err = owner.Write(contextOf(t), "send_message", native.Fields{"channel": channel, "text": strings.Repeat("x", 4000)})
		check(t, err)
	}
	eventually(t, "the space is full", func() bool { return stateOf(t, s, space).Full })

	// It stays so for longer than the store remembers one refusal.
	waiting, cancel := context.WithTimeout(contextOf(t), 15*time.Second)
	defer cancel()
	for ; waiting.Err() == nil; time.Sleep(50 * time.Millisecond) {
		h, status := healthOf(t, s)
		if status != http.StatusOK || h.Founded.Failing != 1 {
			t.Fatalf("the health is %d, %+v, want a failing space beside a healthy first", status, h)
		}
	}
	createChannel(t, member)
	f := foundedIn(t, s, space)
	store, err := os.Stat(filepath.Join(f.options.Data, beaconStore))
	check(t, err)
	if store.Size() > minStore || store.Size() < minStore/2 || strings.Count(log.String(), "has reached its limit") != 1 {
		t.Errorf("the store has %d bytes, and the log %q", store.Size(), log.String())
	}

	// A full space still opens, and takes the writes once the limit is raised.
	o.Listen = strings.TrimPrefix(s.URL, "http://")
	for _, limit := range []int64{minStore, 10 * minStore} {
		check(t, s.Close())
		o.Spaces.Store = limit
		s = start(t, o)
		if activityOf(t, s, founder.member(space))[0].Counts == nil {
			t.Errorf("with the limit %d, the space does not run", limit)
		}
	}
	check(t, last.Durable(contextOf(t)))
}
