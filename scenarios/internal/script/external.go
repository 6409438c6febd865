package script

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An external node defines its own requests. A step's name and fields reach it as they were written, and a reply has a
// value and perhaps a reason.

// lgosRequest returns the name of the step's request, or "" on an external node, where LGOS's names mean nothing.
func (c *client) lgosRequest() string {
	if c.external {
		return ""
	}
	return c.Do
}

// externalBody encodes a request to an external node.
func (r resolver) externalBody(do string, with map[string]any) ([]byte, error) {
	if _, given := with["do"]; given {
		return nil, errors.New("do is the name of the request; give the field another name")
	}
	fields, err := normalize(with, 0)
	if err != nil {
		return nil, err
	}
	fields, err = r.expand(fields)
	if err != nil {
		return nil, err
	}
	fields.(map[string]any)["do"] = do
	return encodeCBOR(fields)
}

// externalValue returns the value in the latest reply of an external node, unless the step was denied.
func (c *client) externalValue() (any, error) {
	if len(c.replies) == 0 || c.denial() != nil {
		return nil, c.noValue()
	}
	reply, err := decodeValue(c.latest.body)
	fields, _ := reply.(map[string]any)
	return fields["value"], err
}

// readExternalReply returns the value in the latest reply to a step, or the part of that reply at a path.
func (r *Run) readExternalReply(c *client, path []string) (x reading) {
	if len(path) == 0 || len(c.replies) == 0 {
		x.value, x.err = c.externalValue()
		if x.err != nil {
			x.err = fmt.Errorf("nothing: %w", x.err)
		}
		r.vocabulary.addFields(x.value)
		return x
	}
	reply, err := decodeValue(c.latest.body)
	r.vocabulary.addFields(reply)
	x.value, x.err = r.pickOr(reply, path, err)
	return x
}

func (v *validator) checkExternalRequest(s *Step) {
	if s.Do == "" {
		v.fail("", "the step needs do: a request that the program understands, or crash, restart, cut or heal")
	}
	_, err := v.resolver(s.At).externalBody(s.Do, s.With)
	v.check("with", err)
	for _, reply := range s.Reply {
		name := yamlfile.Match(reply, Replies())
		if name == step.Final.String() || name == step.Invalidated.String() {
			v.fail("reply", "only LGOS nodes reply %s; write %v", name, step.Durable)
		}
		if name == failedReply || slices.Contains(denialCodes(), name) {
			v.fail("reply", "only LGOS nodes reply %s; write %v, and assert the step's field why", name, step.Denied)
		}
	}
}
