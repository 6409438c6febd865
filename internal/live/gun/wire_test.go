//go:build !wasm

package gun

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

func putWith(key, value string) string {
	return fmt.Sprintf(`{"#":"1","put":{"a":{"_":{"#":"a",">":{%q:1.5}},%[1]q:%s}}}`, key, value)
}

func badFrames() map[string]string {
	var states, values []string
	for i := range maxPutFields + 1 {
		states, values = append(states, fmt.Sprintf(`"%d":1`, i)), append(values, fmt.Sprintf(`"%d":0`, i))
	}
	return map[string]string{
		"nested more than 8":           strings.Repeat("[", 100),
		"invalid JSON":                 `[{}`,
		"must be a JSON object":        `[null]`,
		"a batch has 4097":             "[{}" + strings.Repeat(",{}", maxBatch) + "]",
		"the id #":                     `{"#":5}`,
		"does not search souls":        `{"get":{"#":{"*":"a"}}}`,
		`soul "" must have`:            `{"get":{"#":""}}`,
		"must hold its soul":           `{"put":{"a":{"_":{"#":"b"}}}}`,
		`"k" needs a positive state`:   `{"put":{"a":{"_":{"#":"a"},"k":1}}}`,
		`"__proto__" is reserved`:      putWith("__proto__", "1"),
		"must have 1 to 1024 bytes":    putWith(strings.Repeat("k", maxName+1), "1"),
		"the text has 4001 bytes":      putWith("k", `"`+strings.Repeat("x", maxText+1)+`"`),
		`node "a": key "k": a value`:   putWith("k", "[1]"),
		"a number, a text or a link":   putWith("k", `{"#":"b","c":1}`),
		`link's soul "_" is reserved`:  putWith("k", `{"#":"_"}`),
		"more than 256 fields; split ": `{"put":{"a":{"_":{"#":"a",">":{` + strings.Join(states, ",") + `}},` + strings.Join(values, ",") + `}}}`,
	}
}

func TestBadFrames(t *testing.T) {
	for want, frame := range badFrames() {
		requests, err := parseFrame([]byte(frame))
		if len(requests) == 1 {
			err = cmp.Or(err, requests[0].err)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: got %v, want %q", frame, err, want)
		}
	}
}

// FuzzParseFrame checks that whatever put is accepted can be stored in an operation and sent to a client unchanged.
func FuzzParseFrame(f *testing.F) {
	for _, frame := range badFrames() {
		f.Add(frame[:min(len(frame), 200)])
	}
	for _, value := range []string{"null", "true", "-0.1", "9007199254740993", `"[[[[[[[[[\"\ud800"`, `{"#":"b"}`} {
		f.Add(`[{"get":{"#":"a",".":"k"}},` + putWith("k", value) + "]")
	}
	f.Fuzz(func(t *testing.T, frame string) {
		requests, _ := parseFrame([]byte(frame))
		for _, r := range requests {
			for soul, v := range r.put {
				echo, err := parseFrame([]byte(jsonOf(putMessages(soul, v))))
				if err != nil || len(echo) != 1 || !reflect.DeepEqual(echo[0].put, graph{soul: v}) {
					t.Errorf("%v is sent as %+v, %v", v, echo, err)
				}
				for _, f := range v {
					b, err := encodeField(f)
					stored, ok := decodeField(b)
					if f.state > stateOf(time.Now()) {
						f.state = 0
					}
					if err != nil || !op.Canonical(b) || len(b) > op.MaxValue || !ok || stored != f {
						t.Errorf("%v is stored as %x (%v), which reads as %v", f, b, err, stored)
					}
				}
			}
		}
	})
}

// TestForeignValues covers what other members can write and GUN cannot hold.
func TestForeignValues(t *testing.T) {
	for name, value := range map[string]string{
		"bytes": "4100", "NaN": "f97e00", "2^64-1": "1bffffffffffffffff", "a list": "83010203", "a map": "a1616101", "a list with a state": "828001",
	} {
		b, _ := hex.DecodeString(value)
		if f, ok := decodeField(b); ok {
			t.Errorf("%s reads as %v", name, f)
		}
	}
}

// TestStatesOnlyRise checks that a client would take every change, whatever state the graph has for it.
func TestStatesOnlyRise(t *testing.T) {
	s := &subscription{shown: vertex{}}
	for _, c := range []struct {
		stored vertex
		now    float64
		want   vertex
	}{
		{vertex{"k": {"a", 5}}, 100, vertex{"k": {"a", 5}}},
		{vertex{"k": {"a", 5}}, 101, vertex{}},
		{vertex{"k": {"b", 3}}, 102, vertex{"k": {"b", 102}}},
		{vertex{"k": {"b", 3}}, 103, vertex{}},
		{vertex{"k": {"c", 0}}, 50, vertex{"k": {"c", 102 + tick}}},
		{vertex{}, 104, vertex{"k": {nil, 104}}},
		{vertex{}, 105, vertex{}},
	} {
		if got := s.advance(c.stored, c.now); !maps.Equal(got, c.want) {
			t.Errorf("%v at %v is sent as %v, want %v", c.stored, c.now, got, c.want)
		}
	}
}

func TestIdleSoulsAreBounded(t *testing.T) {
	var idle idleSouls
	large := vertex{"k": {strings.Repeat("x", maxIdleBytes/3), 1}}
	for _, soul := range []string{"a", "b", "c", "d"} {
		idle.keep(soul, large)
	}
	if len(idle.take("a"))+len(idle.take("b")) > 0 || len(idle.take("c"))+len(idle.take("d")) != 2 || idle.bytes != 0 {
		t.Errorf("want only the last two souls kept; %d bytes are left", idle.bytes)
	}
}

func TestLimitsOfAClient(t *testing.T) {
	c := &client{souls: map[string]bool{}, queued: make(chan struct{}, 1)}
	c.ctx, c.cancel = context.WithCancel(t.Context())
	if c.send(make([]byte, maxBacklog)); c.ctx.Err() != nil {
		t.Error("a backlog at the limit ends the connection")
	}
	if c.send([]byte("x")); c.ctx.Err() == nil {
		t.Error("a client that does not read stays connected")
	}
	for i := range maxClientSouls {
		c.souls[fmt.Sprint(i)] = true
	}
	if err := new(Gateway).get(c, "1", &lookup{soul: "more"}); err == nil || !strings.Contains(err.Error(), "at most 8192 souls") {
		t.Errorf("one soul too many gives %v", err)
	}
}
