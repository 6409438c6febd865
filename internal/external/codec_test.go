package external

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const everyEffect = `{"step":0,"effects":[{"type":"dial","conn":2,"peer":5},{"type":"send","conn":2,"data":"aGk=","unreliable":true},
{"type":"close","conn":1},{"type":"set_timer","id":0,"after":1.5},{"type":"cancel_timer","id":4},
{"type":"commit","id":3,"strict":true,"put":{"b":"","a":"eA=="},"delete":["c"]},{"type":"reply","id":9,"status":"shown","value":[2.0]}]}`

func TestEffects(t *testing.T) {
	out := &step.Effects{NextConn: 2}
	err := (&codec{base64: true}).readEffects([]byte(everyEffect), 0, out)
	want := []step.Effect{
		&step.Dial{Conn: 2, Peer: 5}, &step.Send{Conn: 2, Channel: step.Unreliable, Bytes: []byte("hi")}, &step.Close{Conn: 1},
		&step.SetTimer{ID: 0, After: 1500 * time.Microsecond}, &step.SetTimer{ID: 4, After: -1},
		&step.Commit{ID: 3, Strict: true, Put: []step.Record{{Key: "a", Value: []byte("x")}, {Key: "b", Value: []byte{}}}, Delete: []string{"c"}},
		&step.Reply{Request: 9, Status: step.Shown, Body: []byte("\xa1\x65value\x81\x02")},
	}
	if err != nil || !reflect.DeepEqual(out.List, want) {
		t.Errorf("%v: got %v", err, out.List)
	}
}

func TestMalformedAnswers(t *testing.T) {
	effect := func(text string) string { return `{"step":0,"effects":[` + text + `]}` }
	for line, want := range map[string]string{
		`{"step":1}`:                                  "step is not that of the input",
		`{"step":0} x`:                                "text follows",
		effect(`{"type":"sleep"}`):                    "type must be",
		effect(`{"type":"close","con":1}`):            `unknown field "con"`,
		effect(`{"type":"close","conn":2}`):           "never had the connection 2",
		effect(`{"type":"send","conn":1}`):            "data is missing",
		effect(`{"type":"send","conn":1,"data":"!"}`): "base64",
		effect(`{"type":"dial","conn":9,"peer":1}`):   "conn must be 2",
		effect(`{"type":"set_timer","id":1}`):         "after must be",
		effect(`{"type":"commit"}`):                   "id is missing",
		effect(`{"type":"reply","id":1}`):             "status must be",
		effect(`{"type":"violation","why":"x"}`):      "invariant must be a name",

		effect(`{"type":"reply","id":1,"status":"shown","value":1e999}`): "out of range",
	} {
		err := (&codec{base64: true}).readEffects([]byte(line), 0, &step.Effects{NextConn: 2})
		if !errors.Is(err, errGarbage) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}

func FuzzAnswer(f *testing.F) {
	f.Add([]byte(everyEffect))
	f.Add([]byte(`{"protocol":1,"encoding":"base64"}`))
	f.Fuzz(func(t *testing.T, line []byte) {
		c := &codec{base64: true}
		for _, err := range []error{c.readEffects(line, 0, &step.Effects{NextConn: 2}), c.readHello(line)} {
			if err != nil && !errors.Is(err, errGarbage) && !errors.As(err, new(violation)) {
				t.Errorf("%v is not reported as a malformed answer", err)
			}
		}
	})
}
