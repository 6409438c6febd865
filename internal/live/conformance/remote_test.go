//go:build !wasm

package conformance

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// command is a line of JSON to a child process that hosts puppets. It has one of Boot, Run and Kill.
type command struct {
	Puppet int
	Disk   string    `json:",omitempty"` // with Boot
	Boot   *bootSpec `json:",omitempty"`
	Run    script    `json:",omitempty"`
	Kill   bool      `json:",omitempty"`
}

// event is a line of JSON from the child: an input of a puppet, or else the end of its command.
type event struct {
	Puppet int
	Input  *tagged `json:",omitempty"`
	Error  string  `json:",omitempty"`
}

// tagged is an input or an effect with the name of its type.
type tagged struct {
	Kind   string
	Fields json.RawMessage
}

func tag(v any) *tagged {
	fields, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return &tagged{reflect.TypeOf(v).Elem().Name(), fields}
}

func (t *tagged) value() (any, error) {
	for _, v := range []any{
		&step.Boot{}, &step.ConnUp{}, &step.ConnDown{}, &step.Described{}, &step.Packet{}, &step.Drained{}, &step.Timer{},
		&step.Committed{}, &step.Loaded{},
		&step.Dial{}, &step.Describe{}, &step.Close{}, &step.Send{}, &step.SetTimer{}, &step.Commit{}, &step.Read{},
	} {
		if reflect.TypeOf(v).Elem().Name() == t.Kind {
			return v, json.Unmarshal(t.Fields, v)
		}
	}
	return nil, fmt.Errorf("unknown kind %q", t.Kind)
}

func (e effects) MarshalJSON() ([]byte, error) {
	list := []*tagged{}
	for _, effect := range e {
		list = append(list, tag(effect))
	}
	return json.Marshal(list)
}

func (e *effects) UnmarshalJSON(b []byte) error {
	var list []tagged
	if err := json.Unmarshal(b, &list); err != nil {
		return err
	}
	for _, t := range list {
		v, err := t.value()
		if err != nil {
			return err
		}
		*e = append(*e, v.(step.Effect))
	}
	return nil
}

// child is a process that hosts puppets. It must exit when its standard input is closed.
type child struct {
	exited chan struct{}

	mu      sync.Mutex
	stdin   io.WriteCloser
	puppets []*remote
}

// startChild starts a process, which ends with the test.
func startChild(t *testing.T, cmd *exec.Cmd) *child {
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	c := &child{stdin: stdin, exited: make(chan struct{})}
	go func() {
		defer close(c.exited)
		c.readEvents(t, stdout)
		cmd.Wait()
	}()
	t.Cleanup(func() {
		stdin.Close()
		<-c.exited
	})
	return c
}

func (c *child) readEvents(t *testing.T, stdout io.Reader) {
	for lines := json.NewDecoder(stdout); ; {
		var e event
		if err := lines.Decode(&e); err != nil {
			if err != io.EOF {
				t.Errorf("the child's output: %v", err)
			}
			return
		}
		c.mu.Lock()
		r := c.puppets[e.Puppet]
		c.mu.Unlock()
		if e.Input != nil {
			r.inputs <- e.Input
		} else {
			r.results <- e.Error
		}
	}
}

// maxUnread is more inputs than any case leaves unread.
const maxUnread = 4096

func (c *child) boot(t *testing.T, disk string, b bootSpec) *remote {
	c.mu.Lock()
	r := &remote{t: t, child: c, id: len(c.puppets), inputs: make(chan *tagged, maxUnread), results: make(chan string, 1)}
	c.puppets = append(c.puppets, r)
	c.mu.Unlock()
	r.call(command{Disk: disk, Boot: &b})
	return r
}

// remote is a puppet in a child process.
type remote struct {
	t       *testing.T
	child   *child
	id      int
	inputs  chan *tagged
	results chan string
}

func (r *remote) call(c command) {
	r.t.Helper()
	c.Puppet = r.id
	line, err := json.Marshal(c)
	if err == nil {
		_, err = r.child.stdin.Write(append(line, '\n')) // a file serializes whole writes
	}
	if err != nil {
		r.t.Fatal(err)
	}
	select {
	case problem := <-r.results:
		if problem != "" {
			r.t.Fatal(problem)
		}
	case <-r.child.exited:
		r.t.Fatal("the child process has exited")
	case <-time.After(inputTimeout):
		r.t.Fatalf("the child process did not answer within %v", inputTimeout)
	}
}

func (r *remote) run(s script) { r.call(command{Run: s}) }
func (r *remote) kill()        { r.call(command{Kill: true}) }

func (r *remote) next(timeout time.Duration) step.Input {
	select {
	case in := <-r.inputs:
		v, err := in.value()
		if err != nil {
			r.t.Fatalf("%v: %s", err, in.Fields)
		}
		return v.(step.Input)
	case <-r.child.exited:
		r.t.Fatal("the child process has exited")
	case <-time.After(timeout):
	}
	return nil
}
