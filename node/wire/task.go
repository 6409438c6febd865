package wire

// ClassTask is the frame class of private tasks.
const ClassTask = 44

// MaxTaskBody is the maximum length of a Task's body.
const MaxTaskBody = 32 << 10

// Task carries one message between the requester of a private task and a worker. It is sent only to nodes that have
// announced terms, and in reply to such frames, so a release without private tasks never receives it.
type Task struct {
	Space [32]byte
	Body  []byte // a CBOR map
}

func (*Task) class() uint8 { return ClassTask }

func (f *Task) fields(c *coder) {
	c.fixed(f.Space[:])
	byteList(c, &f.Body, 1, MaxTaskBody)
}
