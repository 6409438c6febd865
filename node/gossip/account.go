package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// account is what a peer has drawn and how it has behaved in one space. All its links share it, and it outlasts them: a new
// connection brings no new quota and no good name (I11, I16).
type account struct {
	peer   step.Addr
	linked time.Duration // when it was last seen to have a link

	spell  time.Duration // when the present one ends
	served int           // pulls in it
	drawn  int           // operations that were supplied in it

	suspect bool          // the last pull from it did not bring what it had claimed
	rest    time.Duration // until when it is not pulled from
}

// account finds that of a peer, or opens it.
func (s *reconciling) account(peer step.Addr) *account {
	i := slices.IndexFunc(s.accounts, func(a *account) bool { return a.peer == peer })
	if i < 0 {
		i, s.accounts = len(s.accounts), append(s.accounts, &account{peer: peer})
	}
	s.accounts[i].linked = s.now
	return s.accounts[i]
}

// renew begins a spell where the last has ended.
func (a *account) renew(now time.Duration) {
	if now >= a.spell {
		a.spell, a.served, a.drawn = now+syncWait, 0, 0
	}
}

// closeAccounts drops those of peers who have left and whose spell is over, but keeps some of suspects for a while.
func (s *reconciling) closeAccounts() {
	for _, p := range s.partners {
		p.linked = s.now
	}
	retained := 0
	s.accounts = slices.DeleteFunc(s.accounts, func(a *account) bool {
		if a.linked == s.now || s.now < a.spell {
			return false
		}
		if !a.suspect || s.now >= a.linked+doubtFor {
			return true
		}
		retained++
		return retained > maxRetained
	})
}
