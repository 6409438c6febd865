//go:build !wasm

package live

import (
	"context"
	"fmt"
	"time"
)

// forceDelay lets open tabs reconnect and bring the certificates that the beacons have lost. A forced checkpoint overrides those
// that its author lacks.
const forceDelay = 30 * time.Second

// scheduleForcedCheckpoint has the owner's node force a checkpoint after forceDelay.
func (s *Server) scheduleForcedCheckpoint() error {
	finality, err := s.node.Finality(context.Background())
	if err != nil {
		return fmt.Errorf("--force-checkpoint: %w", err)
	}
	if !finality.Checkpoints && s.keys.VoterKey == "" { // a restored server may have yet to get the upgrade
		return fmt.Errorf("--force-checkpoint: the space in %s has charter version %d, which has no checkpoints", s.options.Data, s.space.Version.Number())
	}
	s.options.log(fmt.Sprintf("forcing a checkpoint in %v: have the users open the page until then", forceDelay))
	timer := time.AfterFunc(forceDelay, s.forceCheckpoint)
	s.onClose(func() error {
		timer.Stop()
		return nil
	})
	return nil
}

func (s *Server) forceCheckpoint() {
	var reply struct {
		Unknown bool `cbor:"unknown"`
	}
	err := s.node.Read(context.Background(), "force_checkpoint", nil, &reply)
	switch {
	case err != nil:
		s.options.log("--force-checkpoint: " + err.Error())
	case reply.Unknown:
		s.options.log("--force-checkpoint: too few beacons answered, or this server has yet to catch up: start them, and try again")
	default:
		s.options.log("forced a checkpoint: leave out --force-checkpoint at the next start")
	}
}
