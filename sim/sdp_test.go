package sim

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// negotiator is a party that passes descriptions through a mailbox. Its action "take" describes the peer's last one.
type negotiator struct {
	party
	mail *[3][]step.Described // by sender

}

func (p *negotiator) Step(now step.Now, in step.Input, out *step.Effects) {
	d, described := in.(*step.Described)
	if described {
		p.mail[3-p.peer] = append(p.mail[3-p.peer], *d)
		p.told = append(p.told, fmt.Sprint(d.Type, " ", now.Mono))
		return
	}
	_, boots := in.(*step.Boot)
	if _, ticks := in.(*step.Timer); (boots || ticks) && len(p.actions) > 0 {
		switch p.actions[0] {
		case "offer", "cancel":
			c := out.Dial(p.peer)
			if out.List[0].(*step.Dial).Negotiate = true; p.actions[0] == "cancel" {
				out.Close(c)
			}
		case "blank":
			out.Describe(step.Answer, p.peer, 1)
		case "take", "forged":
			m := p.mail[p.peer][len(p.mail[p.peer])-1]
			if p.actions[0] == "forged" {
				m.SDP = withForgedFingerprint(m.SDP)
			}
			out.List = append(out.List, &step.Describe{Type: m.Type, Peer: p.peer, Session: m.Session, SDP: m.SDP})
		}
	}
	p.party.Step(now, in, out)
}

func withForgedFingerprint(sdp string) string {
	return strings.Replace(sdp, string(fingerprintIn(sdp)), string(formatFingerprint([32]byte{})), 1)
}

// TestNegotiation has host 1 dial host 2 with real descriptions. All links take 10 ms.
func TestNegotiation(t *testing.T) {
	const opened = "[offer 150ms up 2.14s"
	for _, c := range []struct {
		name           string
		cfg            WebRTC
		caller, callee string
		want           string
	}{
		{"true fingerprints", WebRTC{}, "offer - take", "- take", opened + "] [answer 1.03s up 2.15s]"},
		{"a forged offer", WebRTC{}, "offer - take", "- forged", "[offer 150ms timed out 22s] [answer 1.03s]"},
		{"a forged answer", WebRTC{}, "offer - forged", "- take", "[offer 150ms timed out 2.14s] [answer 1.03s]"},
		{"a forged offer, then the true one", WebRTC{}, "offer - - take", "- forged take", "[offer 150ms up 3.14s] [answer 1.03s answer 2.03s up 3.15s]"},
		{"the answer to a forged offer", WebRTC{}, "offer - - take", "- take forged", "[offer 150ms timed out 3.14s] [answer 1.03s answer 2.03s]"},
		{"a repeated offer", WebRTC{Limit: 1}, "offer - - take", "- take take - take", "[offer 150ms up 3.14s] [answer 1.03s answer 2s up 3.15s answer 4s]"},
		{"a callee of release 3", WebRTC{}, "offer - blank", "- 1", opened + "] [up 2.15s]"},
		{"a closed dial", WebRTC{}, "cancel", "", "[] []"},
		{"a closed connection counts", WebRTC{Limit: 1}, "offer - take close offer", "- take", opened + " at the local limit 4s] [answer 1.03s up 2.15s closed 3.01s]"},
		{"until it is collected", WebRTC{Limit: 1, CollectAfter: 2 * time.Second}, "cancel offer offer", "", "[at the local limit 1s offer 2.15s timed out 12s] []"},
		{"release 3 is refused", WebRTC{Limit: 1}, "cancel dial", "", "[refused 1s] []"},
		{"a full callee does not answer", WebRTC{Limit: 1}, "offer", "cancel take", "[offer 150ms timed out 10s] []"},
	} {
		net, err := netsim.New(netsim.Config{Hosts: 2, Sites: netsim.Fixed(10 * time.Millisecond)})
		if err != nil {
			t.Fatal(err)
		}
		mail := new([3][]step.Described)
		caller := &negotiator{party{peer: 2, actions: strings.Fields(c.caller)}, mail}
		callee := &negotiator{party{peer: 1, actions: strings.Fields(c.callee)}, mail}
		w, err := New(Config{
			Net: net, WebRTC: &c.cfg, Plan: Plan{Calm: time.Minute, End: time.Minute},
			Seats: []Seat{{New: func(uint32) Process { return caller }}, {New: func(uint32) Process { return callee }}},
		})
		if err != nil {
			t.Fatal(err)
		}
		r := w.Run()
		if got := fmt.Sprint(caller.told, callee.told); got != c.want || r.Outcome != Pass {
			t.Errorf("%s: %s, want %s; %s", c.name, got, c.want, r.Why)
		}
		if answers := mail[2]; c.name == "a repeated offer" && (answers[0] != answers[1] || answers[0] != answers[2]) {
			t.Errorf("%s: the answers differ: %v", c.name, answers)
		}
	}
}

// TestNegotiationEncoding checks that the new vocabulary needs version 2 of a recording, and leaves the old as it was.
func TestNegotiationEncoding(t *testing.T) {
	for in, magic := range map[step.Input]string{
		&step.Described{Type: step.Answer, Peer: 300, Session: 7, SDP: "v=0"}: pagedRecordingMagic,
		&step.ConnDown{Conn: 1, Reason: step.AtLimit}:                         pagedRecordingMagic,
		&step.ConnDown{Conn: 1, Reason: step.Refused}:                         recordingMagic,
	} {
		var r Recording
		r.Input(1, &Taken{In: in})
		b, _ := r.MarshalBinary()
		got, _, err := ReadInput(AppendInput(nil, in))
		if err != nil || !reflect.DeepEqual(got, in) || !strings.HasPrefix(string(b), magic) || new(Recording).UnmarshalBinary(b) != nil {
			t.Errorf("%+v: decoded %+v (%v), in a recording %q", in, got, err, b[:len(magic)])
		}
	}
	for _, c := range []struct {
		effect step.Effect
		kind   Kinds
		want   string
	}{
		{&step.Dial{Conn: 1, Peer: 2}, OnDial, "0b0102"},
		{&step.Dial{Conn: 1, Peer: 2, Negotiate: true}, OnDial, "8b0102"},
		{&step.Describe{Type: step.Answer, Peer: 2, Session: 3}, OnDescribe, "18010302"},
		{&step.Describe{Type: step.Answer, Peer: 2, Session: 3, SDP: "v"}, OnDescribe, "980103020176"},
	} {
		if b := appendEffect(nil, c.effect); fmt.Sprintf("%x", b) != c.want || kindOf(b) != c.kind {
			t.Errorf("%+v is encoded as %x, want %s", c.effect, b, c.want)
		}
	}
}
