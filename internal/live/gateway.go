//go:build !wasm

package live

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/gun"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// gatewayWait limits how long a start waits for the gateway's node to learn of its role.
const gatewayWait = 20 * time.Second

// gunOrigins checks the origins from which pages may use the gateway, and returns them as browsers send them.
func (o *Options) gunOrigins() (origins []string, err error) {
	if !o.Gun && len(o.GunOrigins) > 0 {
		return nil, errors.New("--gun-origin needs --gun")
	}
	for _, origin := range o.GunOrigins {
		u, err := parseServerURL(origin)
		if err != nil {
			return nil, fmt.Errorf("--gun-origin %w", err)
		}
		origins = append(origins, u.Scheme+"://"+u.Host)
	}
	return origins, nil
}

// startGateway runs the GUN gateway on a node of its own. Its identity becomes a member, unless an admin has removed it.
func (s *Server) startGateway() error {
	o := s.options.NodeOptions
	s.GunIdentity = s.keys.publicKey("gun identity")
	err := s.grant(context.Background(), s.GunIdentity, op.Member)
	if _, removed := errors.AsType[*server.Refusal](err); removed {
		o.log("the GUN gateway was removed from the space, and refuses its clients until an admin gives it a role")
	} else if err != nil {
		return err
	}
	n, err := o.open(s.keys.ownSetup(gatewayAddress, o.ICEServers), gatewayStore, s.LocalURL, s.Loopback)
	if err != nil {
		return err
	}
	s.closers = append(s.closers, n.Close)
	go func() { s.failed <- n.Err() }()
	if err := n.SignIn(context.Background(), s.keys.derive("gun identity")); err != nil {
		return err
	}
	key := base64.RawURLEncoding.EncodeToString(s.keys.derive(fmt.Sprint("gun key ", s.keys.Links))[:18])
	g, err := gun.New(gun.Options{Node: n, Identity: s.GunIdentity, Genesis: s.keys.Genesis, Key: key})
	if err != nil {
		return err
	}
	s.closers = append(s.closers, g.Close)
	ctx, cancel := context.WithTimeout(context.Background(), gatewayWait)
	defer cancel()
	// Its own disk may lack the latest change of its role. It would then acknowledge writes that the others discard.
	knowsRole := func() bool { return n.Role(s.GunIdentity) == s.owner.Role(s.GunIdentity) }
	if !s.options.NoBeacon && n.Await(ctx, knowsRole) != nil {
		o.log("the GUN gateway has not reached the beacon yet, and does not know its current role until it does")
	}
	s.Handle(gun.Path, g)
	s.GunURL = s.URL + gun.Path + "?key=" + key
	return nil
}
