package setup

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// FounderPath is the route on which a founder renames or deletes a space.
const FounderPath = "/founder"

const founderContext = "lgos-founder-1"

// FounderRequest is the body of a POST to FounderPath. It has a signature of its own, since a Member's proof is known to every
// server of the space, and does not say what its user wants.
type FounderRequest struct {
	Space     []byte `json:"space"`
	Identity  []byte `json:"identity"`
	Name      string `json:"name,omitempty"`   // the new one
	Delete    bool   `json:"delete,omitempty"` // instead of a name
	Signature []byte `json:"signature"`        // by the identity, of the space and the change
}

// Sign sets the identity and the signature.
func (r *FounderRequest) Sign(identity ed25519.PrivateKey) {
	r.Identity = identity.Public().(ed25519.PublicKey)
	r.Signature = ed25519.Sign(identity, r.signed())
}

func (r *FounderRequest) signed() []byte {
	change := "rename " + r.Name
	if r.Delete {
		change = "delete"
	}
	return slices.Concat([]byte(founderContext), r.Space, []byte(change))
}

// Check verifies the fields and the signature. Whether the identity is the founder, only the space's servers know.
func (r *FounderRequest) Check() error {
	err := checkKeys(field{"space", r.Space}, field{"identity", r.Identity})
	switch {
	case err != nil:
		return err
	case r.Delete && r.Name != "":
		return errors.New("name: leave it out with delete")
	case !r.Delete && !IsFoundedName(r.Name):
		return ErrFoundedName
	case !ed25519.Verify(r.Identity, r.signed(), r.Signature):
		return errors.New("signature: the identity did not sign the space and this change")
	}
	return nil
}

// ErrFoundedName is the error for a name that IsFoundedName refuses.
var ErrFoundedName = fmt.Errorf("name must be one line of text, of 1 to %d bytes", MaxNameBytes)

// IsFoundedName reports whether a member may give a space this name.
func IsFoundedName(text string) bool { return IsName(text) && strings.TrimSpace(text) != "" }

// Ending says why a server refuses a former member of a space. A refusal for another reason has none.
type Ending string

// A space's first server remembers its deletion for good. A removal lasts until an admin grants a role again.
const (
	Removed Ending = "removed" // the user has left the space, or an admin has revoked the role
	Deleted Ending = "deleted" // the founder has deleted the space
)
