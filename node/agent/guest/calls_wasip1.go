package guest

import "unsafe"

//go:wasmimport lgos query
func hostQuery(request unsafe.Pointer, size uint32) (answerSize uint32)

//go:wasmimport lgos propose
func hostPropose(request unsafe.Pointer, size uint32) (answerSize uint32)

//go:wasmimport lgos infer
func hostInfer(request unsafe.Pointer, size uint32) (answerSize uint32)

//go:wasmimport lgos log
func hostLog(text unsafe.Pointer, size uint32)

//go:wasmimport lgos read
func hostRead(buffer unsafe.Pointer, capacity uint32) (size uint32)

//go:wasmimport lgos finish
func hostFinish(output unsafe.Pointer, size uint32)

//go:wasmimport lgos fail
func hostFail(reason unsafe.Pointer, size uint32)

func span(b []byte) (unsafe.Pointer, uint32) {
	return unsafe.Pointer(unsafe.SliceData(b)), uint32(len(b))
}

// read returns the last answer or, before the first host call, the arguments.
func read() []byte {
	b := make([]byte, hostRead(nil, 0))
	hostRead(span(b))
	return b
}

// Run calls an agent with its arguments, and ends the run with the agent's output, encoded as CBOR, or its error.
func Run(agent func(args Map) (output any, err error)) {
	value, _ := Decode(read()) // the node has checked them
	args, _ := value.(Map)
	output, err := agent(args)
	if err != nil {
		hostFail(span([]byte(err.Error())))
	}
	hostFinish(span(Encode(output)))
}

// Denial is the error of a host call that the node denied.
type Denial struct{ Code, Why string }

func (d *Denial) Error() string { return d.Code + ": " + d.Why }

// answer returns the body of the last answer, or its denial.
func answer() ([]byte, error) {
	b := read()
	if len(b) > 0 && b[0] == 0 {
		return b[1:], nil
	}
	value, _ := Decode(b[min(1, len(b)):])
	m, _ := value.(Map)
	return nil, &Denial{m.Text("code"), m.Text("why")}
}

func reply() (Map, error) {
	b, err := answer()
	if err != nil {
		return nil, err
	}
	value, err := Decode(b)
	m, _ := value.(Map)
	return m, err
}

func request(do string, fields Map) []byte {
	m := Map{"do": do}
	for key, v := range fields {
		m[key] = v
	}
	return Encode(m)
}

// Query makes a read-only request in the run's space, and returns the reply.
func Query(do string, fields Map) (Map, error) {
	hostQuery(span(request(do, fields)))
	return reply()
}

// Propose asks the node to sign an operation as the user. It returns the operation's id once that is on the disk. The
// id of the first element that the operation creates is that id followed by a zero byte.
func Propose(do string, fields Map) (op []byte, err error) {
	hostPropose(span(request(do, fields)))
	m, err := reply()
	return m.Bytes("op"), err
}

// Infer runs a model and returns its output.
func Infer(model string, input []byte) ([]byte, error) {
	hostInfer(span(Encode(Map{"model": model, "input": input})))
	return answer()
}

// Log adds a line to the run's log.
func Log(line string) { hostLog(span([]byte(line + "\n"))) }
