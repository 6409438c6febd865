//go:build !wasm

package live

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/gun"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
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
	return parseOrigins("--gun-origin", o.GunOrigins)
}

// startGateway runs the GUN gateway on a node of its own. Its identity becomes a member, unless an admin has removed it.
func (s *Server) startGateway() error {
	o := s.options.NodeOptions
	s.GunIdentity = s.keys.Secret.publicKey("gun identity")
	err := s.grant(context.Background(), s.GunIdentity, op.Member)
	if _, removed := errors.AsType[*server.Refusal](err); removed {
		o.log("the GUN gateway was removed from the space, and refuses its clients until an admin gives it a role")
	} else if err != nil {
		return err
	}
	n, err := s.openGatewayNode()
	if err != nil {
		return err
	}
	s.onClose(n.Close)
	go func() { s.fail(n.Err()) }()
	if err := n.SignIn(context.Background(), s.keys.Secret.derive("gun identity")); err != nil {
		return err
	}
	key := base64.RawURLEncoding.EncodeToString(s.keys.Secret.derive(fmt.Sprint("gun key ", s.keys.Links))[:18])
	g, err := gun.New(gun.Options{Node: n, Identity: s.GunIdentity, Genesis: s.keys.Genesis, Key: key})
	if err != nil {
		return err
	}
	s.onClose(g.Close)
	ctx, cancel := context.WithTimeout(context.Background(), gatewayWait)
	defer cancel()
	// Its own disk may lack the latest change of its role. It would then acknowledge writes that the others discard.
	knowsRole := func() bool { return n.Role(s.GunIdentity) == s.node.Role(s.GunIdentity) }
	if !s.options.NoBeacon && n.Await(ctx, knowsRole) != nil {
		o.log("the GUN gateway has not reached the beacon yet, and does not know its current role until it does")
	}
	s.Handle(gun.Path, g)
	s.GunURL = s.URL + gun.Path + "?key=" + key
	return nil
}

func (s *Server) openGatewayNode() (*native.Node, error) {
	o, err := s.options.nodeOptions(s.Loopback)
	if err != nil {
		return nil, err
	}
	o.UDP = netip.AddrPortFrom(o.UDP.Addr(), 0) // the beacon has the fixed port
	o.Setup = s.keys.ownSetup(s.space, gatewayAddress, s.options.ICEServers)
	o.Store, o.Server = filepath.Join(s.options.Data, gatewayStore), s.LocalURL
	return native.Open(o)
}
