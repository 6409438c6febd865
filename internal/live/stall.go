//go:build !wasm

package live

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const (
	stallPath = "/stall"
	stallPoll = 5 * time.Second

	stallEffects = "nothing becomes final, and invitations and erasures wait"
)

// stall says why a space gets no checkpoints.
type stall struct {
	Cause string `json:"cause"` // for programs
	Why   string `json:"why"`
	Cure  string `json:"cure"`
}

// forceAdvice says how to force a checkpoint.
func forceAdvice(sealed bool) string {
	if sealed {
		return `have everyone open the space, and then an owner press "Resume confirming" at the top of the page`
	}
	return "have everyone open the space, and start `lgos-sim live` once with --force-checkpoint"
}

// diagnoseStall returns nil unless checkpoints have stalled. If every quorum needs a beacon that has lost its votes, that is
// certain before any work has waited.
func diagnoseStall(f native.Finality, h health, lostVotes, sealed bool) *stall {
	force := forceAdvice(sealed)
	switch {
	case !f.Checkpoints:
		return nil
	case f.Conflict:
		return &stall{"conflict", "the beacons have certified two histories", force}
	case lostVotes && f.Quorum == h.Beacons:
		return &stall{"lost-votes", "this beacon was restored or wiped, and has forgotten its votes", force}
	case !f.Stalled:
		return nil
	case h.ReachableBeacons < f.Quorum:
		why := fmt.Sprintf("this server reaches %d of %d beacons, and a quorum is %d", h.ReachableBeacons, h.Beacons, f.Quorum)
		return &stall{"beacons-down", why, "start the beacons that are down"}
	}
	return &stall{"too-few-votes", "too few beacons vote", "check that all run and have disk space; if most were restored or wiped, " + force}
}

// spaceState is the body of GET /stall.
type spaceState struct {
	Stalled bool       `json:"stalled"`
	Full    bool       `json:"full,omitempty"` // the server has no room for the space's writes
	Loss    setup.Loss `json:"loss,omitempty"`
}

// serveStall tells a page what is wrong with the founded space that the query names, or else with the first.
// A newcomer has no node to ask, and a member's knows of a stall only once work has waited.
// Unlike the rest of the health, the space's pages on other origins may read this.
func (s *Server) serveStall(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), healthTimeout)
	defer cancel()
	var state spaceState
	asked := s
	id, err := hex.DecodeString(r.URL.Query().Get("space"))
	if err == nil && len(id) == len(op.SpaceID{}) {
		asked = cmp.Or(s.foundedWith(op.SpaceID(id)), s)
		state.Loss = members{asked}.Loss(op.SpaceID(id))
	}
	h, _ := asked.checkHealth(ctx)
	if state.Loss == "" || state.Loss == setup.LostContent { // otherwise that health is another space's
		state.Stalled, state.Full = h.Stall != nil, h.Status == diskFull
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	json.NewEncoder(w).Encode(state) // it fails only if the client has gone
}

// watchStalls logs each stall and its end, until the node stops.
func (s *Server) watchStalls() {
	logged := ""
	for {
		select {
		case <-s.node.Done():
			return
		case <-time.After(stallPoll):
		}
		h, working := s.checkHealth(context.Background())
		switch {
		case h.Stall != nil && h.Stall.Cause != logged:
			logged = h.Stall.Cause
			s.options.log(fmt.Sprintf("checkpoints have stalled, so %s: %s. To resume them, %s", stallEffects, h.Stall.Why, h.Stall.Cure))
		case h.Stall == nil && logged != "" && working:
			logged = ""
			s.options.log("checkpoints have resumed")
		}
	}
}

// StallAfterRestore describes the stall that awaits a restored data folder, and its cure. Both are empty if it has no beacon.
func StallAfterRestore(data string) (warning, cure string) {
	k, err := readBeaconKeys(data)
	if err != nil || !exists(filepath.Join(data, beaconStore)) {
		return "", ""
	}
	space, err := k.space(k.Servers)
	if err != nil {
		return "", ""
	}
	condition := ""
	if space.Voters.IsZero() {
		condition = " if the space was upgraded to have them"
	}
	othersAreQuorum := len(space.beacons()) > 2
	if othersAreQuorum {
		condition += " unless most beacons run and have kept their disks"
	}
	warning = fmt.Sprintf("a restored beacon has forgotten its votes, so checkpoints will stall%s: %s", condition, stallEffects)
	cure = forceAdvice(space.Secrecy != op.Plain)
	founded, _ := FoundedFolders(data)
	if len(founded) > 0 {
		cure += ". For each space that a member has founded, " + forceAdvice(true)
	}
	return warning, cure
}
