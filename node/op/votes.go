package op

import (
	"crypto/ed25519"
	"sync"
)

// votes caches the valid signatures of voters, each by the whole of its key, value and message.
type votes struct {
	mu    sync.Mutex
	valid map[vote]bool
}

type vote struct {
	key     Key
	value   [ed25519.SignatureSize]byte
	message string
}

// maxVotes is the size at which the cache is cleared.
const maxVotes = 1024

// SignVote signs a short, public message. The store then accepts that signature without verifying it, in a certificate too.
func (s *Store) SignVote(voter ed25519.PrivateKey, message []byte) [ed25519.SignatureSize]byte {
	value := [ed25519.SignatureSize]byte(ed25519.Sign(voter, message))
	s.certs.votes.add(vote{key: KeyOf(voter), value: value, message: string(message)})
	return value
}

// VerifyVote returns the same as Valid, which it calls once for all nodes that share the store.
func (s *Store) VerifyVote(signature Signature) bool { return s.certs.votes.verify(signature) }

func (c *votes) verify(s Signature) bool {
	v := vote{key: s.Key, value: s.Value, message: string(s.Message)}
	c.mu.Lock()
	known := c.valid[v]
	c.mu.Unlock()
	if known {
		return true
	}
	if !s.Valid() {
		return false
	}
	c.add(v)
	return true
}

func (c *votes) add(v vote) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.valid == nil || len(c.valid) >= maxVotes {
		c.valid = map[vote]bool{}
	}
	c.valid[v] = true
}
