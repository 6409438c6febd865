package netsim

// NAT is what stands between a host and the internet, by the classes of RFC 3489.
type NAT uint8

const (
	Open NAT = iota // nothing: its address is public
	FullCone
	Restricted
	PortRestricted
	Symmetric
	UDPBlocked // a firewall lets only TCP out
	NATs       // how many classes there are
)

func (n NAT) String() string {
	return [...]string{"open", "full_cone", "restricted", "port_restricted", "symmetric", "udp_blocked", "invalid"}[min(n, NATs)]
}

// Dependence is how much of the remote endpoint a NAT looks at (RFC 4787, sections 4.1 and 5).
type Dependence uint8

const (
	Independent Dependence = iota
	OnAddress
	OnAddressAndPort
)

// Behaviour is on what the public port of an outgoing datagram depends, and in what the source of an incoming one must equal a
// former destination.
func (n NAT) Behaviour() (mapping, filtering Dependence) {
	switch n {
	case Restricted:
		return Independent, OnAddress
	case PortRestricted:
		return Independent, OnAddressAndPort
	case Symmetric:
		return OnAddressAndPort, OnAddressAndPort
	}
	return Independent, Independent
}

// Direct tells whether ICE (RFC 8445) finds a path between two hosts without a relay (NET-3). A check must get through one way;
// the other end learns the address to answer from it. Browsers listen on no TCP port.
func Direct(a, b NAT) bool {
	return a != UDPBlocked && b != UDPBlocked && (punches(a, b) || punches(b, a))
}

// punches tells whether a check reaches the port that its receiver learnt by STUN, while that checks the sender's. The receiver's
// checks must leave by that port, and have opened it for the one that the sender really uses.
func punches(from, to NAT) bool {
	source, _ := from.Behaviour()
	mapping, filtering := to.Behaviour()
	return mapping == Independent && (filtering != OnAddressAndPort || source == Independent)
}

// NATShares are the shares of hosts behind each class; the rest is open.
type NATShares struct {
	FullCone       float64 `yaml:"full_cone,omitempty"`
	Restricted     float64 `yaml:"restricted,omitempty"`
	PortRestricted float64 `yaml:"port_restricted,omitempty"`
	Symmetric      float64 `yaml:"symmetric,omitempty"`
	UDPBlocked     float64 `yaml:"udp_blocked,omitempty"`
}

// UsualNATs is a mix in which 19 % of the pairs need a relay, as 15-22 % of WebRTC conferences do (RESEARCH §8).
func UsualNATs() NATShares {
	return NATShares{FullCone: 0.15, Restricted: 0.15, PortRestricted: 0.45, Symmetric: 0.13, UDPBlocked: 0.03}
}

// drawNATs gives each host its class, by a draw of its own.
func (n *Network) drawNATs(s NATShares) error {
	n.nat = make([]NAT, n.hosts+1)
	sum := 0.0
	for i, part := range []float64{s.FullCone, s.Restricted, s.PortRestricted, s.Symmetric, s.UDPBlocked} {
		class := FullCone + NAT(i)
		if sum += part; !(part >= 0 && sum <= 1+1e-9) {
			return bad("nat.%v: %v: shares must not be negative, nor more than 1 together", class, part)
		}
		for h := 1; h <= n.hosts && part > 0; h++ {
			if n.nat[h] == Open && unit(keyed(n.where, 0, uint64(h))) < sum {
				n.nat[h] = class
			}
		}
	}
	return nil
}

// NAT is the class of a host. Depart does not look at it: it decides which connections there are, not what they carry.
func (n *Network) NAT(h HostID) NAT { return n.nat[h] }

// SetNAT gives a host another class than was drawn.
func (n *Network) SetNAT(h HostID, class NAT) { n.nat[h] = class }
