package messenger

import (
	"crypto/ecdh"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// host is what the media module needs from the node.
type host interface {
	module.Host
	module.Clock
	module.Network
	module.Worker
	content.Provider
	Rights() *rights.Rights
	IsModel(job string) bool
	// SetCall tells the node whether it speaks or listens to another host. Files then yield its link.
	SetCall(hasCall bool)
	// AuthorUnasked is Author without a request or replies.
	AuthorUnasked(*journal.Log, op.Draft) error
}

// media holds one node's calls, which are lost at a restart. Its files are in the content store.
type media struct {
	host   host
	crypto *crypto

	renewing map[callID]bool // the calls with a renewal timer, and whether the user has joined since it was set
	sessions []*session
	others   []endpoint // the last result of participants
	spoken   uint32     // frames of all sessions; a new one counts on from here, in case it resumes a stream

	captions   captions
	utterances []utterance // the first is being translated
}

// MediaModule returns the module of the requests that need the node's keys or direct frames.
func MediaModule() module.Module {
	room, call, file := kit.Element(roomType), kit.Element(callType), kit.Element(fileType)
	m := module.StatefulOn("media", newMedia, module.Handlers[*media]{
		"register_device": write(kit.Fields{"name": titleField()}, (*media).registerDevice),
		"join_call":       write(kit.Fields{"call": call}, (*media).joinCall),
		"offer_file":      write(kit.Fields{"room": room, "name": titleField(), "data": kit.Bytes(1, maxLargeSize)}, (*media).offerFile),
		"keep_file":       write(kit.Fields{"file": file}, (*media).keepFile),
		"fetch_file":      handler(kit.Fields{"file": file}, (*media).fetchFile),
		"speak":           handler(kit.Fields{"call": call, "audio": kit.Bytes(1, maxQueuedFrames*frameBytes)}, (*media).speak),
		"listen":          handler(kit.Fields{"call": call}, (*media).listen),

		"play_call":    sinceRelease5(handler(kit.Fields{"call": call}, (*media).playCall)),
		"send_caption": sinceRelease5(handler(kit.Fields{"call": call, "text": kit.Text(1, maxCaptionBytes)}, (*media).sendCaption)),
		"translate_speech": sinceRelease5(handler(
			kit.Fields{"call": call, "speech": speechField(), "job": kit.OneOf(speechJobs()...).Optional()}, (*media).translateSpeech)),
	})
	m = m.WithWrites(module.OnApplication, "register_device", "join_call", "offer_file", "keep_file")
	m.Extends = appName
	m.MinProtocol = wire.V4
	m.WakesOn = fileTopic // a restarted node serves its files before any request
	return m
}

func newMedia(h host) *media {
	m := &media{host: h, renewing: map[callID]bool{}, crypto: newCrypto(mediaKeys, h.BootSecret("messenger nonces"))}
	m.captions = captions{crypto: newCrypto(captionKeys, h.BootSecret("caption nonces")), shown: map[[2]op.Element]uint32{}}
	h.OnDirect(captionTopic, m.onCaptionFrame)
	h.OnDirect(voiceTopic, m.onVoice)
	h.OnDirect(fileTopic, m.onFileFrame)
	h.OnChange(func(*step.Effects) { m.refreshSessions() })
	return m
}

// handler validates a request's fields before it serves the request.
func handler(fields kit.Fields, serve func(*media, *kit.Space, kit.Args, module.Request) error) func(*media, module.Request) error {
	return func(m *media, r module.Request) error {
		a, err := fields.Parse(r)
		if err != nil {
			return err
		}
		s := kit.Read(m.host, r.Log)
		if err := fields.CheckElements(s, a); err != nil {
			return r.Wrap(err)
		}
		return serve(m, s, a, r)
	}
}

// sinceRelease5 returns a handler that older releases deny. It shares the module's state with their requests.
func sinceRelease5(serve func(*media, module.Request) error) func(*media, module.Request) error {
	return func(m *media, r module.Request) error {
		if m.host.Schema() < kit.PromiseSchema {
			return r.Wrap(step.DenyUnsupported.Errorf("this request needs node release 5"))
		}
		return serve(m, r)
	}
}

// write is like a kit.Write whose draft also needs the module's state.
func write(fields kit.Fields, draft func(*media, *kit.Space, kit.Args, *kit.Draft) error) func(*media, module.Request) error {
	return handler(fields, func(m *media, s *kit.Space, a kit.Args, r module.Request) error {
		d := s.NewDraft(r.Name)
		if err := draft(m, s, a, d); err != nil {
			return r.Wrap(err)
		}
		return m.host.Author(r, d.Draft)
	})
}

// hasRole reports whether the identity of an endpoint has a role in a space. A room's roster does not follow every loss of one,
// such as the removal of a linked device, so media check both.
func (m *media) hasRole(log *journal.Log, e endpoint) bool {
	return m.host.Rights().Role(log, e.signer) != op.None
}

// deviceKey returns the signed-in user's key on this device, which protects files.
func (m *media) deviceKey() *ecdh.PrivateKey {
	user := m.host.Identity()
	return m.crypto.privateKey(m.host.DeviceSecret("messenger device "+string(user[:])), m.host.Effects())
}

// callKey returns the signed-in user's key for a call during this boot, which protects voice.
func (m *media) callKey(call op.Element) *ecdh.PrivateKey {
	user := m.host.Identity()
	return m.crypto.privateKey(m.host.BootSecret("messenger call "+string(user[:])+string(call[:])), m.host.Effects())
}

// owns reports whether an endpoint is the signed-in user's on this node, which holds a private key.
func (m *media) owns(e endpoint, key *ecdh.PrivateKey) bool {
	return e.signer == m.host.Identity() && e.address == m.host.Address() && e.key == publicKey(key.PublicKey().Bytes())
}

// thisDevice returns the user's device that this node is.
func (m *media) thisDevice(s *kit.Space) (endpoint, error) {
	for _, device := range ownDevices(s) {
		if m.owns(device, m.deviceKey()) {
			return device, nil
		}
	}
	return endpoint{}, step.DenyUnsupported.Errorf("this node is not one of your devices: add it with register_device")
}

// registerDevice adds this node to the user's devices, or renames it.
func (m *media) registerDevice(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if m.host.Address() == 0 {
		return step.DenyUnsupported.Errorf("this node does not know its address, so peers could not reach it")
	}
	if device, err := m.thisDevice(s); err == nil {
		d.SetGiven(device.element, a, "name")
		return nil
	}
	device := d.Create(deviceType)
	d.SetGiven(device, a, "name")
	d.Set(device, "address", m.host.Address())
	d.Set(device, "key", m.deviceKey().PublicKey().Bytes())
	return nil
}
