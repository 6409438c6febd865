package bridge

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// record is a step.Record whose key need not be UTF-8.
type record struct {
	Key   []byte `cbor:"key"`
	Value []byte `cbor:"value"`
}

// inputMessage has the fields of all inputs. The decoder matches their names regardless of case.
type inputMessage struct {
	Kind                      string
	ID, Work                  uint64
	Life                      uint32
	Conn, Session             step.Conn
	Peer                      step.Addr
	Channel                   step.Channel
	Reason                    step.DownReason
	Type                      step.SDPType
	SDP                       string
	Dialed, More, Strict      bool
	Entropy, Bytes, Body, Out []byte
	Disk, Records             []record
	Storage                   step.Estimate
	Err                       any // a number in Committed, and text in JobDone
}

func (m *inputMessage) input() (step.Input, error) {
	switch m.Kind {
	case "Boot":
		if len(m.Entropy) != 32 {
			return nil, fmt.Errorf("the driver sent %d bytes of entropy, want 32", len(m.Entropy))
		}
		return &step.Boot{Life: m.Life, Entropy: [32]byte(m.Entropy), Disk: stepRecords(m.Disk), More: m.More, Storage: m.Storage}, nil
	case "ConnUp":
		return &step.ConnUp{Conn: m.Conn, Peer: m.Peer, Dialed: m.Dialed}, nil
	case "ConnDown":
		return &step.ConnDown{Conn: m.Conn, Reason: m.Reason}, nil
	case "Described":
		return &step.Described{Type: m.Type, Peer: m.Peer, Session: m.Session, SDP: m.SDP}, nil
	case "Packet":
		return &step.Packet{Conn: m.Conn, Channel: m.Channel, Bytes: m.Bytes}, nil
	case "Drained":
		return &step.Drained{Conn: m.Conn}, nil
	case "Timer":
		return &step.Timer{ID: step.TimerID(m.ID)}, nil
	case "Request":
		return &step.Request{ID: m.ID, Body: m.Body}, nil
	case "Committed":
		code, ok := m.Err.(uint64)
		if !ok || code > uint64(step.DiskFailed) {
			return nil, fmt.Errorf("the driver sent the unknown commit error %v", m.Err)
		}
		return &step.Committed{ID: m.ID, Strict: m.Strict, Err: step.CommitError(code), Storage: m.Storage}, nil
	case "Loaded":
		return &step.Loaded{ID: m.ID, Records: stepRecords(m.Records), More: m.More}, nil
	case "JobDone":
		why, ok := m.Err.(string)
		if !ok {
			return nil, fmt.Errorf("the driver sent a job's error as %T, want text", m.Err)
		}
		return &step.JobDone{ID: m.ID, Out: m.Out, Work: m.Work, Err: why}, nil
	}
	return nil, fmt.Errorf("the driver sent an input of the unknown kind %q", m.Kind)
}

func stepRecords(records []record) []step.Record {
	converted := make([]step.Record, len(records))
	for i, r := range records {
		converted[i] = step.Record{Key: string(r.Key), Value: r.Value}
	}
	return converted
}

type fields = map[string]any

// effectFields returns nil for a note.
func effectFields(e step.Effect) fields {
	switch e := e.(type) {
	case *step.Dial:
		return fields{"kind": "Dial", "conn": e.Conn, "peer": e.Peer, "negotiate": e.Negotiate}
	case *step.Describe:
		return fields{"kind": "Describe", "type": e.Type, "peer": e.Peer, "session": e.Session, "sdp": e.SDP}
	case *step.Close:
		return fields{"kind": "Close", "conn": e.Conn}
	case *step.Send:
		return fields{"kind": "Send", "conn": e.Conn, "channel": e.Channel, "bytes": e.Bytes}
	case *step.SetTimer:
		return fields{"kind": "SetTimer", "id": e.ID, "after": float64(e.After) / float64(time.Millisecond)}
	case *step.Commit:
		put, deleted := make([]record, len(e.Put)), make([][]byte, len(e.Delete))
		for i, r := range e.Put {
			put[i] = record{[]byte(r.Key), r.Value}
		}
		for i, key := range e.Delete {
			deleted[i] = []byte(key)
		}
		return fields{"kind": "Commit", "id": e.ID, "strict": e.Strict, "put": put, "delete": deleted}
	case *step.Read:
		limit := fields{"records": e.Limit.Records, "bytes": e.Limit.Bytes}
		return fields{"kind": "Read", "id": e.ID, "prefix": []byte(e.Prefix), "start": []byte(e.Start), "limit": limit}
	case *step.Run:
		return fields{
			"kind": "Run", "id": e.ID, "kernel": e.Kernel, "input": e.Input, "model": e.Model,
			"large": e.Large, "operand": e.Operand, "operandhash": e.OperandHash[:],
		}
	case *step.Reply:
		return fields{"kind": "Reply", "request": e.Request, "status": e.Status, "body": e.Body}
	}
	return nil
}
