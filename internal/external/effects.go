package external

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	maxDelay  = 1e12 // milliseconds of a timer
	maxQuoted = 200  // bytes of a malformed answer that an error shows
)

// effect is any effect in an answer.
type effect struct {
	Type string `json:"type"`

	Conn       step.Conn `json:"conn"`
	Peer       step.Addr `json:"peer"`
	Data       *string   `json:"data"`
	Unreliable bool      `json:"unreliable"`

	ID     *uint64           `json:"id"`
	After  *float64          `json:"after"`
	Strict bool              `json:"strict"`
	Put    map[string]string `json:"put"`
	Delete []string          `json:"delete"`

	Status string `json:"status"`
	Value  any    `json:"value"`
	Why    string `json:"why"`

	Invariant string `json:"invariant"`
}

// decodeLine decodes a line that holds one JSON object without unknown keys.
func decodeLine(line []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	d.UseNumber()
	err := d.Decode(into)
	if err == nil && len(bytes.TrimSpace(line[d.InputOffset():])) > 0 {
		err = errors.New("text follows the object")
	}
	return err
}

func malformed(line []byte, err error) error {
	line = bytes.TrimSpace(line)
	return fmt.Errorf("%w: %w, in %q", errGarbage, err, line[:min(len(line), maxQuoted)])
}

// readHello reads the answer to the first line.
func (c *codec) readHello(line []byte) error {
	var answer struct {
		Protocol int    `json:"protocol"`
		Encoding string `json:"encoding"`
	}
	err := decodeLine(line, &answer)
	switch {
	case err != nil:
		return malformed(line, err)
	case answer.Protocol != Protocol:
		return malformed(line, fmt.Errorf("this build speaks protocol %d", Protocol))
	case !slices.Contains([]string{"", "text", "base64"}, answer.Encoding):
		return malformed(line, errors.New("the encoding must be text or base64"))
	}
	c.base64 = answer.Encoding == "base64"
	return nil
}

// readEffects reads the answer to the input with a number. If the answer reports a violation, that is the error.
func (c *codec) readEffects(line []byte, number uint64, out *step.Effects) error {
	var answer struct {
		Step    uint64   `json:"step"`
		Effects []effect `json:"effects"`
	}
	err := decodeLine(line, &answer)
	if err != nil {
		return malformed(line, err)
	}
	if answer.Step != number {
		return malformed(line, errors.New("step is not that of the input"))
	}
	for i := range answer.Effects {
		e := &answer.Effects[i]
		err := c.appendEffect(e, out)
		if errors.As(err, new(violation)) {
			return err
		}
		if err != nil {
			return malformed(line, fmt.Errorf("effects[%d] (%.40q): %w", i, e.Type, err))
		}
	}
	return nil
}

func (c *codec) appendEffect(e *effect, out *step.Effects) error {
	switch {
	case e.ID == nil && slices.Contains([]string{"set_timer", "cancel_timer", "commit", "reply"}, e.Type):
		return errors.New("id is missing")
	case (e.Type == "send" || e.Type == "close") && (e.Conn == 0 || e.Conn >= out.NextConn):
		return fmt.Errorf("the node never had the connection %d", e.Conn)
	}
	switch e.Type {
	case "dial":
		if e.Conn != out.NextConn || e.Peer == 0 {
			return fmt.Errorf("it needs a peer, and conn must be %d: next_conn plus the step's earlier dials", out.NextConn)
		}
		out.Dial(e.Peer)
	case "close":
		out.Close(e.Conn)
	case "send":
		return c.appendSend(e, out)
	case "set_timer":
		if e.After == nil || *e.After < 0 || *e.After > maxDelay {
			return fmt.Errorf("after must be a number of milliseconds in 0..%g", maxDelay)
		}
		out.SetTimer(step.TimerID(*e.ID), time.Duration(*e.After*float64(time.Millisecond)))
	case "cancel_timer":
		out.SetTimer(step.TimerID(*e.ID), -1)
	case "commit":
		return c.appendCommit(e, out)
	case "reply":
		return appendReply(e, out)
	case "violation":
		return readViolation(e)
	default:
		return errors.New("type must be dial, close, send, set_timer, cancel_timer, commit, reply or violation")
	}
	return nil
}

func (c *codec) appendSend(e *effect, out *step.Effects) error {
	if e.Data == nil {
		return errors.New("data is missing")
	}
	data, err := c.bytes(*e.Data)
	if err != nil {
		return fmt.Errorf("data: %w", err)
	}
	channel := step.Reliable
	if e.Unreliable {
		channel = step.Unreliable
	}
	out.Send(e.Conn, channel, data)
	return nil
}

func (c *codec) appendCommit(e *effect, out *step.Effects) error {
	var put []step.Record
	for _, key := range slices.Sorted(maps.Keys(e.Put)) {
		value, err := c.bytes(e.Put[key])
		if err != nil {
			return fmt.Errorf("put %.40q: %w", key, err)
		}
		put = append(put, step.Record{Key: key, Value: value})
	}
	out.Commit(*e.ID, e.Strict, put, e.Delete)
	return nil
}

func appendReply(e *effect, out *step.Effects) error {
	for status := step.Accepted; status <= step.Denied; status++ {
		if status.String() != e.Status {
			continue
		}
		body, err := replyBody(e.Value, e.Why)
		if err != nil {
			return fmt.Errorf("value: %w", err)
		}
		out.Reply(*e.ID, status, body)
		return nil
	}
	return errors.New("status must be accepted, durable, shown or denied")
}

func (c *codec) bytes(text string) ([]byte, error) {
	if c.base64 {
		return base64.StdEncoding.DecodeString(text)
	}
	return []byte(text), nil
}
