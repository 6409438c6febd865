package script

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const signIn = "sign_in"

// Transcript observes a run, and records every request that a host received, with its replies.
type Transcript struct {
	requests []*client // in the order of arrival; of their steps only Host and At are set
	byID     map[uint64]*client
	bootedAt map[sim.HostID]time.Duration
	required map[uint64]string // see Require
}

// Require makes the step for a request to an external node expect success, and gives its result a name unless that is empty.
func (t *Transcript) Require(request uint64, name string) {
	if t.required == nil {
		t.required = map[uint64]string{}
	}
	t.required[request] = name
}

func (*Transcript) Name() string                   { return "transcript" }
func (*Transcript) Wants() sim.Kinds               { return sim.OnRequest | sim.OnReply }
func (*Transcript) Sample(time.Duration, sim.View) {}
func (t *Transcript) Verdict(sim.End) sim.Verdict  { return sim.Verdict{Checked: len(t.requests)} }

// Observe records a request or a reply.
func (t *Transcript) Observe(e *sim.Event) {
	if t.byID == nil {
		t.byID = map[uint64]*client{}
		t.bootedAt = map[sim.HostID]time.Duration{}
	}
	request, isRequest := e.Input.(*step.Request)
	if isRequest {
		c := &client{body: bytes.Clone(request.Body), request: request.ID, life: e.Life}
		c.Host, c.At = e.Host, e.Key.At
		t.requests = append(t.requests, c)
		t.byID[request.ID] = c
		t.bootedAt[e.Host] = e.Key.At - e.SinceBoot()
		return
	}
	r := e.Effect.(*step.Reply)
	c := t.byID[r.Request]
	if c != nil {
		c.receive(reply{t.bootedAt[e.Host] + e.SinceBoot(), r.Status, bytes.Clone(r.Body)})
	}
}

// decodeRequest returns the name and the other fields of an encoded request. The name is empty if it is malformed.
func decodeRequest(body []byte) (do string, fields map[string]any) {
	v, _ := decodeValue(body)
	fields, _ = v.(map[string]any)
	do, _ = fields["do"].(string)
	delete(fields, "do")
	return do, fields
}

// SeedOf returns the seed of the user whom an encoded request signs in, or nil.
func SeedOf(body []byte) []byte {
	do, fields := decodeRequest(body)
	seed, _ := fields["seed"].([]byte)
	if do != signIn || len(seed) != ed25519.SeedSize {
		return nil
	}
	return seed
}

func identityOf(seed []byte) [keyBytes]byte {
	return [keyBytes]byte(ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey))
}

// DescribeRequest describes an encoded request by its name and its fields other than the space. users names identities.
func DescribeRequest(body []byte, users map[[keyBytes]byte]string) string {
	do, fields := decodeRequest(body)
	delete(fields, "space")
	seed := SeedOf(body)
	if seed != nil {
		identity := identityOf(seed)
		fields = map[string]any{"as": identity[:]}
	}
	if len(fields) == 0 {
		return do
	}
	return do + " " + format(fields, func(id []byte) string {
		if len(id) == keyBytes && users[[keyBytes]byte(id)] != "" {
			return users[[keyBytes]byte(id)]
		}
		return shortHex(id)
	})
}

// isOwnSignIn reports whether the i-th request signs in the host's own user, and no other has signed in since the boot. A
// host with steps does that by itself.
func (t *Transcript) isOwnSignIn(i int, own [keyBytes]byte) bool {
	c := t.requests[i]
	isOwn := func(c *client) bool { return identityOf(SeedOf(c.body)) == own }
	changedUser := func(other *client) bool {
		return other.Host == c.Host && other.life == c.life && SeedOf(other.body) != nil && !isOwn(other)
	}
	return SeedOf(c.body) != nil && isOwn(c) && !slices.ContainsFunc(t.requests[:i], changedUser)
}
