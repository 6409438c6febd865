package step

// Describe passes a peer's session description to the browser, like setRemoteDescription (RFC 8829). When the run uses
// signaling, a Dial of any host but a server only creates an offer. The connection opens once the peer has described
// the offer and the dialer has described the answer.
type Describe struct {
	Type    SDPType
	Peer    Addr
	Session Conn // the dialer's number for the connection

	// SDP is the peer's description with its candidates. An offer that has one is answered by a Described input. It is
	// empty in a Rollback, and from a process of release 3, which leaves the descriptions to the environment.
	SDP string
}

// Described reports a local session description, once its ICE candidates have been gathered. It is the offer for a Dial
// with Negotiate, or the answer to a Describe of an offer. If no offer can be made, the Dial ends with ConnDown; if no
// answer can be made, nothing is reported.
type Described struct {
	Type    SDPType
	Peer    Addr
	Session Conn // the dialer's number for the connection
	SDP     string
}

// SDPType is the type of a session description.
type SDPType uint8

const (
	Offer SDPType = iota
	Answer
	Rollback // no answer will come: the dial fails now with TimedOut, since the peer may be down or unreachable
)

func (t SDPType) String() string {
	return [...]string{"offer", "answer", "rollback", "invalid"}[min(t, 3)]
}

func (*Describe) effect() {}
func (*Described) input() {}

// Describe appends a Describe effect. These effects are too rare to be worth pooling.
func (e *Effects) Describe(t SDPType, peer Addr, session Conn) {
	e.List = append(e.List, &Describe{Type: t, Peer: peer, Session: session})
}
