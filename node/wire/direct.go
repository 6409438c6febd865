package wire

// ClassDirect is the frame class of Direct.
const ClassDirect = 45

// Limits of a Direct, in bytes. They keep it within one message, so it is never fragmented and stays on its channel.
const (
	MaxDirectTopic = 16
	MaxDirectBody  = 32 << 10
)

// Direct carries a module's message to the same module on one peer. It is never forwarded, and exists from version 4 on.
// Its layout is 4, 128 + its class, and its fields as in version 3.
type Direct struct {
	Space [32]byte
	Topic []byte // names the receiving module's handler
	Body  []byte
}

func (*Direct) class() uint8 { return ClassDirect }

func (f *Direct) fields(c *coder) {
	c.fixed(f.Space[:])
	byteList(c, &f.Topic, 1, MaxDirectTopic)
	byteList(c, &f.Body, 1, MaxDirectBody)
}

func isDirect(b []byte) bool { return b[0] == V4 && b[1] == v3Offset+ClassDirect }

func appendDirect(b []byte, version uint8, f *Direct) []byte {
	if version < V4 {
		panic("wire: a direct frame needs version 4")
	}
	c := coder{out: append(b, V4, v3Offset+ClassDirect)}
	f.fields(&c)
	return c.out
}

func decodeDirect(c *reader, h *Holder) Frame {
	h.coder.in = *c
	h.direct.fields(&h.coder)
	c.err = h.coder.in.err
	return &h.direct
}
