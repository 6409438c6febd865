//go:build !wasm

package live

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestBeaconEndsTemporaryAccess(t *testing.T) {
	t.Parallel()
	for name, o := range map[string]Options{"plain": optionsIn(t.TempDir()), "sealed": sealedIn(t.TempDir())} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := start(t, o)
			var admin *native.Node
			if o.Sealed {
				admin, _ = user("ann").found(t, s)
			} else {
				admin = user("ann").join(t, s.URL, s.AdminToken)
			}
			grant := func(u user, d time.Duration) {
				write(t, admin, "grant", native.Fields{"who": u.who(), "role": op.Member, "until": time.Now().Add(d).UnixMilli()})
			}
			grant("stays", time.Hour)
			grant("leaves", time.Second)
			eventually(t, "the short access has ended", func() bool { return admin.Role(user("leaves").identity()) == op.None })
			if admin.Role(user("stays").identity()) != op.Member {
				t.Error("the long access has ended too")
			}
		})
	}
}

func TestQuotaIsEnforcedAndRenewed(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	o.Quota = minQuota
	s := start(t, o)
	ann := user("ann").join(t, s.URL, s.MemberToken)
	message := native.Fields{"channel": createChannel(t, ann), "text": strings.Repeat("x", minQuota*2/5)}
	writeAll := func(n *native.Node) (written int) {
		for ; written < 10; written++ {
			w, err := n.Write(contextOf(t), "send_message", message)
			denial, denied := errors.AsType[*step.Denial](err)
			if denied && denial.Code == step.DenyRights {
				break
			}
			check(t, err)
			check(t, w.Durable(contextOf(t)))
		}
		return written
	}
	if written := writeAll(ann); written != 3 { // the allowance plus one operation
		t.Errorf("%d messages of two fifths of the quota were written, want 3", written)
	}
	check(t, errors.Join(ann.Close(), s.Close()))
	o.RenewQuota = true
	s = start(t, o)
	ann = user("ann").join(t, s.URL, s.MemberToken)
	awaitSameState(t, ann, s.node)
	if written := writeAll(ann); written != 2 {
		t.Errorf("%d more were written after a renewal, want 2", written)
	}
}

func TestBeaconAggregatesHubEvents(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	ann := user("ann").join(t, s.URL, s.MemberToken)
	write(t, ann, "create_feed", native.Fields{"name": "All", "scope": "guild", "digest_seconds": 1})
	createChannel(t, ann)
	eventually(t, "the server has signed a digest", func() bool {
		var view struct {
			Digests []struct {
				Author op.Key `cbor:"author"`
				Exact  bool   `cbor:"exact"`
			} `cbor:"digests"`
		}
		check(t, ann.Read(contextOf(t), "view_hub", nil, &view))
		return len(view.Digests) > 0 && view.Digests[0].Exact && ann.Role(view.Digests[0].Author) == op.Owner
	})
}
