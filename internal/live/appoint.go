//go:build !wasm

package live

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// appointee returns the identity that Options.Appoint names.
func (o *Options) appointee() (op.Key, error) {
	key, err := hex.DecodeString(o.Appoint)
	if err != nil || len(key) != len(op.Key{}) {
		return op.Key{}, errors.New("--appoint: give the user's key, which Settings shows as 64 hexadecimal digits")
	}
	return op.Key(key), nil
}

// appointOwner makes a user an owner beside the server, unless it is one already.
func (s *Server) appointOwner() error {
	user, err := s.options.appointee()
	if err != nil || s.node.Role(user) == op.Owner {
		return err
	}
	if s.node.Role(user) == op.None {
		return errors.New("--appoint: that key has no role in the space: let its user join first")
	}
	_, err = s.node.Write(context.Background(), "grant", native.Fields{"who": [][]byte{user[:]}, "role": op.Owner})
	if err != nil {
		return fmt.Errorf("--appoint: %w. It needs a user who has a role without an end, and a charter of version 3", err)
	}
	s.roles.forget()
	return nil
}
