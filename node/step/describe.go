package step

// Describe hands the browser a peer's session description, as setRemoteDescription does (RFC 8829). In a world with signaling
// a Dial of anybody but a server only makes an offer: it connects once the peer has described the offer and the dialer the answer.
type Describe struct {
	Type    SDPType
	Peer    Addr
	Session Conn // the dialer's number of the connection
}

// SDPType says what a session description is.
type SDPType uint8

const (
	Offer SDPType = iota
	Answer
	Rollback // no answer will come: the dial fails now, as TimedOut, for the peer may be down or cut off
)

func (t SDPType) String() string {
	return [...]string{"offer", "answer", "rollback", "invalid"}[min(t, 3)]
}

func (*Describe) effect() {}

// Describe hands the browser a session description. They are too few to be pooled.
func (e *Effects) Describe(t SDPType, peer Addr, session Conn) {
	e.List = append(e.List, &Describe{t, peer, session})
}
