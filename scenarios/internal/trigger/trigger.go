// Package trigger gives LGOS's events the labels by which the trigger of a fault selects them.
package trigger

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	strict      = "strict"
	relaxed     = "relaxed"
	updateFrame = "update"
)

// Label returns the label of an input or an effect, or "" if it has none. It is the function for sim.Config.Label.
func Label(e *sim.Event) string {
	switch x := e.Effect.(type) {
	case *step.Send:
		return frame(x.Bytes)
	case *step.Commit:
		return durability(x.Strict)
	case *step.Run:
		return x.Kernel
	case *step.Reply:
		return x.Status.String()
	case *step.Note:
		return strings.TrimSuffix(x.Kind.String()+"/"+x.Text, "/")
	}
	switch x := e.Input.(type) {
	case *step.Packet:
		return frame(x.Bytes)
	case *step.Committed:
		return durability(x.Strict)
	case *step.Request:
		return requestName(x.Body)
	}
	return ""
}

func frame(b []byte) string {
	if step.IsUpdateFrame(b) {
		return updateFrame
	}
	return wire.ClassName(wire.Class(b))
}

func durability(isStrict bool) string {
	if isStrict {
		return strict
	}
	return relaxed
}

// requestName returns the name of a request, or "" if it is malformed.
func requestName(body []byte) string {
	var request struct {
		Do string `cbor:"do"`
	}
	if cbor.Unmarshal(body, &request) != nil {
		return ""
	}
	return request.Do
}

// Labels returns the labels of an event, without what follows a slash. It is empty for a job, which may have any name.
func Labels(event string) (labels []string) {
	switch event {
	case "send", "packet":
		for class := range uint8(wire.Classes) {
			labels = append(labels, wire.ClassName(class))
		}
		labels = append(labels, updateFrame)
	case "commit", "committed":
		labels = []string{strict, relaxed}
	case "reply":
		for status := step.Accepted; status <= step.Invalidated; status++ {
			labels = append(labels, status.String())
		}
	case "note":
		for kind := 1; kind < step.NoteKinds; kind++ {
			labels = append(labels, step.NoteKind(kind).String())
		}
	case "request":
		for _, r := range checkers.Requests() {
			labels = append(labels, r.Name)
		}
	}
	return slices.DeleteFunc(labels, func(label string) bool { return label == "" })
}

// Check returns an error if a trigger selects a label that its event never has. A nil trigger is valid.
func Check(t *sim.Trigger) error {
	if t == nil || t.Of == "" || t.Event == "run" {
		return nil
	}
	label, known := t.Of, Labels(t.Event)
	if t.Event == "note" {
		label, _, _ = strings.Cut(label, "/")
	}
	switch {
	case len(known) == 0:
		return fmt.Errorf("the event %s has no kinds; remove of", t.Event)
	case !slices.Contains(known, label):
		return errors.New(suggest.Unknown("kind of "+t.Event, label, known))
	}
	return nil
}
