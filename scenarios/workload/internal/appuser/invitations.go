package appuser

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

const invitationsUsed = "invitations used"

// applicants is how many different users apply. They have no hosts.
const applicants = 6

// invitationsRoutine has admins create and withdraw invitations, and admit the applicants who come with their links. The
// others try the same in vain. It needs node release 5; an older node denies its requests.
func invitationsRoutine() Routine {
	return Routine{App: "invitations", Explicit: true, New: func() func(*Session) { return invitationMove }}
}

func invitationMove(s *Session) {
	s.Watch("view_delegates", Fields{"limit": 8}, func(View) {})
	s.Watch("view_invitations", Fields{"limit": 6}, func(v View) {
		shown := v.Maps("invitations")
		if v.Bool("checkpoints") {
			grantFinalUses(s, shown)
			s.Watch("view_names", Fields{"limit": 8}, func(View) {})
		}
		open := slices.DeleteFunc(slices.Clone(shown), func(x View) bool {
			return x.Text("status") != "open" || int64(get[uint64](x, "expires")) < untilIn(s, 0)
		})
		invitation, found := Pick(s, open)
		switch choice := s.Rand().IntN(10); {
		case !found || choice == 0:
			invite(s)
		case choice == 1:
			s.Write("withdraw_invitation", Fields{"invitation": invitation.Bytes("id")}, nil)
			admit(s, invitation, v.Bool("checkpoints")) // before the withdrawal has reached the disk
		case choice < 5:
			invitation, _ = Pick(s, shown)
			admit(s, invitation, v.Bool("checkpoints"))
		default:
			for range 1 + s.Rand().IntN(3) {
				admit(s, invitation, v.Bool("checkpoints"))
			}
		}
	})
}

// invite creates an invitation. Its note begins with the name of its link, so that any admin's client can play an applicant.
func invite(s *Session) {
	link := fmt.Sprint("link", s.Rand().IntN(1000))
	level, _ := Pick(s, []string{"guest", "member", "member", "admin"})
	lifetime, _ := Pick(s, []time.Duration{500 * time.Millisecond, 4 * time.Second, time.Minute})
	s.Write("create_invitation", Fields{
		"key": publicKey(link), "level": level, "expires": untilIn(s, lifetime), "uses": 1 + s.Rand().IntN(3), "note": link + " " + s.Canary(),
	}, nil)
}

// invitedRole returns the role that an invitation gives, as a grant has it.
func invitedRole(invitation View) int {
	return 1 + slices.Index([]string{"guest", "member", "admin"}, invitation.Text("level"))
}

// grantFinalUses gives their roles to the applicants whose uses count for good.
func grantFinalUses(s *Session, invitations []View) {
	for _, x := range invitations {
		owed := get[[]any](x, "admit")
		if len(owed) > 0 {
			s.Write("grant", Fields{"who": owed, "role": invitedRole(x)}, nil)
		}
	}
}

// admit does what an admin's page does for an applicant. With checkpoints, it leaves the grant until the use is final.
func admit(s *Session, invitation View, checkpoints bool) {
	link, _, _ := strings.Cut(invitation.Text("note"), " ")
	fields := application(s, s.Rand(), link)
	s.Write("use_invitation", fields, func([]byte) {
		s.Count(invitationsUsed)
		if !checkpoints {
			s.Write("grant", Fields{"who": []any{fields["user"]}, "role": invitedRole(invitation)}, nil)
		}
	})
}

// application returns the fields of use_invitation for a random applicant who has a link. Some present the signature of
// another applicant, or one for another space.
func application(s *Session, r *rand.Rand, link string) Fields {
	user := publicKey(fmt.Sprint("applicant", r.IntN(applicants)))
	space, signer := s.Space, user
	switch r.IntN(8) {
	case 0:
		signer = publicKey("another applicant")
	case 1:
		space = make([]byte, len(space))
	}
	signature := ed25519.Sign(privateKey(link), slices.Concat([]byte("lgos-invitation-1"), space, signer))
	return Fields{"key": publicKey(link), "user": user, "signature": signature}
}

// invitationFields returns those fields of a Collider's request that only the holder of a link can fill in, or nil. All users
// have the same two links, one of which is replaced every linkPeriod.
func invitationFields(s *Session, r *rand.Rand, request string) Fields {
	const linkPeriod = 8 * time.Second
	link := func() string { return fmt.Sprint("shared link", int(s.Now()/linkPeriod)+r.IntN(2)) }
	switch request {
	case "create_invitation":
		return Fields{"key": publicKey(link()), "expires": untilIn(s, time.Duration(1+r.IntN(16))*time.Second)}
	case "use_invitation":
		return application(s, r, link())
	}
	return nil
}

// privateKey returns the key that a name stands for.
func privateKey(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

func publicKey(name string) []byte { return privateKey(name)[ed25519.SeedSize:] }
