//go:build !wasm

package live

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

const (
	healthPath    = "/health"
	healthTimeout = 5 * time.Second

	diskFull = "disk-full"
)

// health is the body of GET /health.
type health struct {
	Status string `json:"status"` // "ok" or "waiting", or with the status 503 "unresponsive", "disk-full" or "damaged"

	Peers            int `json:"peers"`             // the tabs and other clients to which the node has a connection
	Beacons          int `json:"beacons"`           // of the space
	ReachableBeacons int `json:"reachable_beacons"` // with the server's own; no write is durable without a majority

	// Stall changes neither Status nor the HTTP status: a supervisor that takes the server away would prevent the cure.
	Stall *stall `json:"stall,omitempty"`

	// All the above is of the first space. Likewise, no founded space changes it.
	Founded foundedHealth `json:"founded,omitzero"`
}

// foundedHealth counts the spaces that members have founded. The route is public, so only the log names them.
type foundedHealth struct {
	Spaces  int `json:"spaces"`
	Failing int `json:"failing"` // not running, or with a full disk
	Missing int `json:"missing"` // lost, and not back yet from another server or a member
	Stalled int `json:"stalled"`
}

func (s *Server) checkFounded(ctx context.Context) (all foundedHealth) {
	all.Failing, all.Missing = len(s.idleFolders(damagedKeys)), len(s.idleFolders(lostKeys))
	all.Spaces = all.Failing + all.Missing
	for _, f := range s.foundedServers() {
		all.Spaces++
		h, working := f.checkHealth(ctx)
		if !working || !f.isReady() {
			all.Failing++
		}
		if working && f.hasLostContent() {
			all.Missing++
		}
		if h.Stall != nil {
			all.Stalled++
		}
	}
	return all
}

func (s *Server) health(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), healthTimeout)
	defer cancel()
	h, working := s.checkHealth(ctx)
	if s.damaged.Load() {
		h.Status, working = "damaged", false
	}
	h.Founded = s.checkFounded(ctx)
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	if !working {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
	json.NewEncoder(w).Encode(h) // it fails only if the client has gone
}

func (s *Server) checkHealth(ctx context.Context) (h health, working bool) {
	if !s.isReady() {
		return health{Status: "waiting"}, true
	}
	status, err := s.node.Status(ctx)
	if err != nil {
		return health{Status: "unresponsive"}, false
	}
	finality, err := s.node.Finality(ctx)
	if err != nil {
		return health{Status: "unresponsive"}, false
	}
	beacons := s.space.beacons()
	h = health{Status: "ok", Beacons: len(beacons)}
	if s.nodeIsBeacon {
		h.ReachableBeacons++
	}
	for _, peer := range status.Connected {
		if peer >= setup.FirstAssigned {
			h.Peers++
		} else if slices.Contains(beacons, peer) {
			h.ReachableBeacons++
		}
	}
	h.Stall = diagnoseStall(finality, h, s.node.LostVotes(), s.Sealed)
	if status.DiskFull {
		h.Status = diskFull
	}
	return h, !status.DiskFull
}
