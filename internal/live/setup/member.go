package setup

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
)

// What an identity key and an invitation's key sign begins with these. The node checks the second too.
const (
	memberContext     = "lgos-member-1"
	invitationContext = "lgos-invitation-1"
)

// Member is a node's proof that it acts for an identity. It does not expire, so it is sent only to the servers of its space.
type Member struct {
	Space      []byte `json:"space"`
	Identity   []byte `json:"identity"`    // the user's public key
	AddressKey []byte `json:"address_key"` // the node's public key
	Signature  []byte `json:"signature"`   // by the identity, of the space and the address key
}

// NewMember returns the proof for the node with an address key.
func NewMember(identity ed25519.PrivateKey, space, addressKey []byte) Member {
	m := Member{Space: space, Identity: identity.Public().(ed25519.PublicKey), AddressKey: addressKey}
	m.Signature = ed25519.Sign(identity, m.signed())
	return m
}

func (m *Member) signed() []byte { return slices.Concat([]byte(memberContext), m.Space, m.AddressKey) }

// Check verifies the lengths and the signature.
func (m *Member) Check() error {
	err := checkKeys(field{"space", m.Space}, field{"identity", m.Identity}, field{"address_key", m.AddressKey})
	if err != nil {
		return err
	}
	if !ed25519.Verify(m.Identity, m.signed(), m.Signature) {
		return errors.New("signature: the identity did not sign the space and address_key")
	}
	return nil
}

// Application is an identity's proof that it has the secret of an invitation link. Servers pass it on, and cannot forge it.
type Application struct {
	Identity  []byte `json:"identity"`
	Key       []byte `json:"key"`              // the invitation's public key
	Signature []byte `json:"signature"`        // by that key, of the space and the identity
	Device    bool   `json:"device,omitempty"` // the link is one with which a user adds a device
}

// NewApplication returns the proof for an identity.
func NewApplication(invitation ed25519.PrivateKey, space, identity []byte) Application {
	a := Application{Identity: identity, Key: invitation.Public().(ed25519.PublicKey)}
	a.Signature = ed25519.Sign(invitation, a.signed(space))
	return a
}

func (a *Application) signed(space []byte) []byte {
	return slices.Concat([]byte(invitationContext), space, a.Identity)
}

// Check verifies the lengths and the signature. Whether the key is that of an open invitation, only a member knows.
func (a *Application) Check(space []byte) error {
	err := checkKeys(field{"application.identity", a.Identity}, field{"application.key", a.Key})
	if err != nil {
		return err
	}
	if !ed25519.Verify(a.Key, a.signed(space), a.Signature) {
		return errors.New("application.signature: the invitation's key did not sign the space and the identity")
	}
	return nil
}

// field is a named value of a request or a file.
type field struct {
	name  string
	value []byte
}

// checkKeys verifies that each field has the length of a key or a hash.
func checkKeys(fields ...field) error {
	for _, f := range fields {
		if len(f.value) != 32 {
			return fmt.Errorf("%s: %d bytes, want 32", f.name, len(f.value))
		}
	}
	return nil
}

// JoinRequest is the body of POST /join.
type JoinRequest struct {
	Token      string `json:"token"`
	Identity   []byte `json:"identity"`          // the user's public key
	AddressKey []byte `json:"address_key"`       // the node's public key
	Genesis    []byte `json:"genesis,omitempty"` // which the user has signed for the server's Offer
}

// AdmissionRequest is the body of POST /admission.
type AdmissionRequest struct {
	Member
	Application *Application `json:"application,omitempty"` // of an identity that has no role yet
	Wait        bool         `json:"wait,omitempty"`        // for a decision on it

	KnowsCharter uint8 `json:"knows_charter,omitempty"` // the newest version that the client's release knows; v0.3 and older state none
}

// ApplicantsRequest is the body of POST /applicants.
type ApplicantsRequest struct {
	Member
	DeviceKeys [][]byte `json:"device_keys,omitempty"` // of the links with which this user is adding devices
}

// Applicants is its response.
type Applicants struct {
	Applications []Application `json:"applications"`
	Operations   int           `json:"operations"` // that the server has; a node with fewer may not know of a withdrawal
}

// RefusalRequest is the body of POST /refusal.
type RefusalRequest struct {
	Member
	Application Application `json:"application"`
	Why         string      `json:"why"`
}

// Pending is the response, with the status 202, to a request that has given no admission yet. For an application that waits
// for a decision it is empty.
type Pending struct {
	Offer *Offer `json:"offer,omitempty"` // the user is to sign its genesis, and to join again
	Space []byte `json:"space,omitempty"` // the user owns this space, and is to ask for an admission
}
