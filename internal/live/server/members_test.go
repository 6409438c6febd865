//go:build !wasm

package server

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The seeds of identities, of which the first two have a role, and of an invitation.
const (
	admin byte = 1 + iota
	member
	applicant
	linkSeed
)

var spaceID = make([]byte, 32)

type fakeSpace struct{}

func (fakeSpace) Loss(op.SpaceID) setup.Loss                       { return "" }
func (fakeSpace) Holds(op.SpaceID) error                           { return nil }
func (fakeSpace) Operations() int                                  { return 7 }
func (fakeSpace) Changes(op.Key) int                               { return 3 }
func (fakeSpace) News(op.Key, []op.ID) setup.News                  { return setup.News{} }
func (fakeSpace) Admission(*setup.Member) *setup.Admission         { return &setup.Admission{Name: "admitted"} }
func (fakeSpace) Decide(context.Context, *setup.Application) error { return nil }
func (fakeSpace) Name() string                                     { return "" }

func (fakeSpace) WasRemoved(op.Key) bool { return false }

func (fakeSpace) Role(k op.Key) op.Role {
	return map[op.Key]op.Role{op.KeyOf(keyOf(admin)): op.Admin, op.KeyOf(keyOf(member)): op.Member}[k]
}

func newMemberServer(t testing.TB, change func(*Config)) *Server {
	return newServer(t, func(c *Config) {
		c.Space, c.Limits.Wait, c.Limits.Joins = fakeSpace{}, time.Millisecond, Rate{1e12, 1e9}
		if change != nil {
			change(c)
		}
	})
}

func proofOf(user byte) setup.Member { return setup.NewMember(keyOf(user), spaceID, make([]byte, 32)) }

func applicationOf(user byte, device bool) *setup.Application {
	a := setup.NewApplication(keyOf(linkSeed), spaceID, proofOf(user).Identity)
	a.Device = device
	return &a
}

func post(s *Server, path string, body any, headers ...string) *httptest.ResponseRecorder {
	encoded, _ := json.Marshal(body)
	return ask(s, "POST", path, string(encoded), append([]string{"Content-Type", "application/json"}, headers...)...)
}

func TestMemberGuards(t *testing.T) {
	s := newMemberServer(t, nil)
	forged, otherNode, unsigned := proofOf(applicant), proofOf(member), applicationOf(applicant, false)
	forged.Identity, otherNode.AddressKey, unsigned.Key = proofOf(admin).Identity, proofOf(admin).Identity, proofOf(admin).Identity
	admission := func(m setup.Member, a *setup.Application) *httptest.ResponseRecorder {
		return post(s, "/admission", setup.AdmissionRequest{Member: m, Application: a})
	}
	for _, c := range []struct {
		response *httptest.ResponseRecorder
		status   int
		text     string
	}{
		{admission(proofOf(member), nil), 200, "admitted"},
		{admission(proofOf(applicant), nil), 403, "no role"},
		{admission(forged, nil), 400, "signature: "},
		{admission(otherNode, nil), 400, "signature: "},
		{admission(setup.Member{}, nil), 400, "space: 0 bytes"},
		{admission(proofOf(applicant), unsigned), 400, "application.signature: "},
		{admission(proofOf(applicant), applicationOf(member, false)), 400, "is not identity"},
		{admission(proofOf(applicant), applicationOf(applicant, false)), 202, "{}"},
		{post(s, "/applicants", setup.ApplicantsRequest{Member: proofOf(applicant)}), 403, "no role"},
		{post(s, "/applicants", setup.ApplicantsRequest{Member: forged}), 400, "signature: "},
		{post(s, "/refusal", setup.RefusalRequest{Member: proofOf(admin)}), 400, "why must have"},
	} {
		if body := c.response.Body.String(); c.response.Code != c.status || !strings.Contains(body, c.text) {
			t.Errorf("got %d %s, want %d and %q", c.response.Code, body, c.status, c.text)
		}
	}
}

func TestWhoSeesApplications(t *testing.T) {
	s := newMemberServer(t, nil)
	for _, device := range []bool{false, true} {
		post(s, "/admission", setup.AdmissionRequest{Member: proofOf(applicant), Application: applicationOf(applicant, device)})
	}
	linkKey := [][]byte{applicationOf(applicant, true).Key}
	for _, c := range []struct {
		user       byte
		deviceKeys [][]byte
		want       int
		device     bool
	}{{admin, nil, 1, false}, {member, nil, 0, false}, {member, linkKey, 1, true}} {
		var got setup.Applicants
		check(t, json.Unmarshal(post(s, "/applicants", setup.ApplicantsRequest{Member: proofOf(c.user), DeviceKeys: c.deviceKeys}).Body.Bytes(), &got))
		if len(got.Applications) != c.want || c.want > 0 && got.Applications[0].Device != c.device {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestMailboxLimits(t *testing.T) {
	m, now := &mailbox{limit: 3, perSource: 2}, time.Now()
	one, other := netip.MustParsePrefix("127.0.0.1/32"), netip.MustParsePrefix("127.0.0.2/32")
	for i, c := range []struct {
		user   byte
		source netip.Prefix
		after  time.Duration
		taken  bool
	}{
		{10, one, 0, true}, {11, one, 0, true}, {12, one, 0, false}, {10, one, applicationLifetime, true},
		{13, other, applicationLifetime, true}, {14, other, applicationLifetime, false}, {14, other, applicationLifetime + time.Second, true},
	} {
		if m.put(applicationOf(c.user, false), c.source, now.Add(c.after)) != c.taken {
			t.Errorf("application %d: want taken = %v", i, c.taken)
		}
	}
}

func TestPagesOfOtherHosts(t *testing.T) {
	named := newMemberServer(t, func(c *Config) { c.Pages = []string{"https://static.test"} })
	open := newMemberServer(t, func(c *Config) { c.AnyPage = true })
	request := setup.AdmissionRequest{Member: proofOf(member)}
	for i, c := range []struct {
		response *httptest.ResponseRecorder
		status   int
	}{
		{post(named, "/admission", request, "Origin", "https://static.test"), 200},
		{post(named, "/admission", request, "Origin", "https://other.test"), 403},
		{ask(named, "OPTIONS", "/admission", "", "Origin", "https://other.test"), 204}, // so that the page can show the refusal
		{post(open, "/admission", request, "Origin", "https://other.test"), 200},
	} {
		if c.response.Code != c.status || c.response.Header().Get("Access-Control-Allow-Origin") != "*" {
			t.Errorf("request %d: status %d with %v, want %d", i, c.response.Code, c.response.Header(), c.status)
		}
	}
	if w := ask(open, "GET", "/models/", "", "Origin", "https://other.test"); w.Code != http.StatusForbidden {
		t.Errorf("another route has the status %d for a foreign page", w.Code)
	}
}

// TestPageRepeatsPolicy checks the policy for static hosts. A meta element cannot set frame-ancestors.
func TestPageRepeatsPolicy(t *testing.T) {
	page, err := os.ReadFile("../../../node/browser/page/index.html")
	check(t, err)
	want := strings.TrimSuffix(contentPolicy, "; frame-ancestors 'none'")
	if !strings.Contains(string(page), `content="`+want+`"`) {
		t.Errorf("index.html lacks the policy %q", want)
	}
}

// FuzzMemberRoutes checks that only a member's signature gets an admission, and that every response is JSON.
func FuzzMemberRoutes(f *testing.F) {
	for _, user := range []byte{admin, applicant} {
		body, _ := json.Marshal(setup.AdmissionRequest{Member: proofOf(user), Application: applicationOf(user, false)})
		f.Add(string(body))
	}
	s := newMemberServer(f, nil)
	f.Fuzz(func(t *testing.T, body string) {
		var proof setup.Member
		json.Unmarshal([]byte(body), &proof)
		for _, path := range []string{"/admission", "/applicants", "/refusal", setup.NewsPath} {
			w := ask(s, "POST", path, body, "Content-Type", "application/json")
			if !json.Valid(w.Body.Bytes()) || w.Code == http.StatusOK && (proof.Check() != nil || (fakeSpace{}).Role(op.Key(proof.Identity)) == op.None) {
				t.Errorf("%s: status %d with %s", path, w.Code, w.Body)
			}
		}
	})
}
