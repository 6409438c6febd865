package netsim

import "math/bits"

// A packet's random values depend only on (seed, From, To, N) and on their purpose, never on earlier samples. The
// mixing function is wyhash's: a 64x64-bit multiplication whose halves are XORed (Wang Yi, wyhash v4 and wyrand, public
// domain).
const (
	mixLink  = 0x8bb84b93962eacc9
	mixStep  = 0xa0761d6478bd642f // wyrand's increment
	mixFold  = 0xe7037ed1a0b428db // wyrand's second operand
	mixTopic = 0x8ebc6af09c88c6e3
)

// Topics give each random decision about a packet an independent value.
const (
	topicLoss = iota
	topicJitter
	topicDup
	topicCorrupt
	topicBit
	topicReorder
	topicHold
	topicCause
	numTopics // number of topics; larger values are derived for duplicates and cause attribution
)

func fold(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a, b)
	return hi ^ lo
}

// packetSeed is the seed of all random decisions about one packet.
type packetSeed uint64

func (n *Network) packetSeed(from, to HostID, nth uint32) packetSeed {
	link := fold((uint64(from)<<32|uint64(to))^n.packetKey, mixLink)
	return packetSeed(link + uint64(nth)*mixStep)
}

// sample returns 64 uniform bits for a topic.
func (l packetSeed) sample(topic uint64) uint64 {
	s := uint64(l) + topic*mixTopic
	return fold(s, s^mixFold)
}

// keyedHash returns 64 uniform bits for the key (a, b) under a seed. It decides, for example, a host's site and the
// latency of a pair of hosts.
func keyedHash(seed, a, b uint64) uint64 {
	s := fold(seed^mixLink, a^mixStep) + b*mixTopic
	s = fold(s, s^mixFold)
	return fold(s^mixStep, s^mixLink)
}

// probability is in units of 2^-63, so that both 0 (never) and 1 (always) are exact.
type probability uint64

func toProbability(p float64) probability { return probability(p * (1 << 63)) }

func (c probability) hits(bits uint64) bool { return bits>>1 < uint64(c) }

// uniformBelow maps 64 uniform bits to an integer in [0, n), with a bias below n/2^64.
func uniformBelow(bits64 uint64, n int64) int64 {
	hi, _ := bits.Mul64(bits64, uint64(n))
	return int64(hi)
}
