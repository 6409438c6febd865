package release

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// externalTurns has every input and every effect of the protocol of external nodes. A stored transcript answers these inputs
// by position, so new turns go at the end.
var externalTurns = []struct {
	input   step.Input
	effects string
}{
	{
		&step.Boot{Life: 2, Entropy: [32]byte{7}, Disk: []step.Record{{Key: "log", Value: []byte("kept")}}},
		`{"type":"dial","conn":3,"peer":2},{"type":"set_timer","id":4,"after":1.5}`,
	},
	{&step.ConnUp{Conn: 1, Peer: 2, Dialed: true}, `{"type":"send","conn":1,"data":"aGk="}`},
	{&step.Packet{Conn: 1, Bytes: []byte{0xff, 0}}, `{"type":"send","conn":1,"data":"/wA=","unreliable":true}`},
	{&step.Drained{Conn: 1}, `{"type":"close","conn":2}`},
	{&step.Timer{ID: 4}, `{"type":"cancel_timer","id":5}`},
	{
		&step.Request{ID: 6, Body: []byte("\xa2\x62do\x63add\x65value\x07")},
		`{"type":"commit","id":8,"strict":true,"put":{"seven":"Nw=="},"delete":["log"]},{"type":"reply","id":6,"status":"accepted"}`,
	},
	{&step.Committed{ID: 8, Strict: true}, `{"type":"reply","id":6,"status":"durable"}`},
	{&step.Request{ID: 9, Body: []byte("\xa1\x62do\x64read")}, `{"type":"reply","id":9,"status":"shown","value":[7,0.5,"x"]}`},
	{&step.ConnDown{Conn: 1, Reason: step.TimedOut}, `{"type":"reply","id":10,"status":"denied","why":"alone"}`},
}

// The prefixes of a transcript's lines, as in the log of external.LogVariable.
const sentPrefix, answerPrefix = "> ", "< "

// answeringProgram answers each line with its next argument, and appends both to the file $0.
const answeringProgram = `for answer; do read -r line; printf '> %s\n< %s\n' "$line" "$answer" >>"$0"; printf '%s\n' "$answer"; done; read -r line`

// converse drives a process that gives some answers, the first of them to the hello. The process writes the transcript to a
// file. converse returns the effects that this build makes of the answers, each under the name of its type.
func converse(answers []string, transcript string) (effects []map[string]step.Effect, err error) {
	defer external.Allow()()
	program := &external.Program{
		Args:   append([]string{"sh", "-c", answeringProgram, transcript}, answers...),
		Groups: map[string][]sim.HostID{"peers": {1, 2}}, Timeout: time.Minute,
	}
	defer program.Close()
	defer func() { // a step panics if its answer is refused
		breach := recover()
		if breach != nil {
			err = fmt.Errorf("%v", breach)
		}
	}()
	node := program.Node(1, []sim.HostID{2})
	for i, turn := range externalTurns[:len(answers)-1] {
		elapsed := time.Duration(i) * 1500 * time.Microsecond
		out := step.Effects{NextConn: 3}
		node.Step(step.Now{Mono: elapsed, Wall: time.Hour + elapsed}, turn.input, &out)
		for _, e := range out.List {
			effects = append(effects, map[string]step.Effect{reflect.TypeOf(e).Elem().Name(): e})
		}
	}
	return effects, nil
}

func writeTranscript(dir string) error {
	answers := []string{fmt.Sprintf(`{"protocol":%d,"encoding":"base64"}`, external.Protocol)}
	for i, turn := range externalTurns {
		answers = append(answers, fmt.Sprintf(`{"step":%d,"effects":[%s]}`, i+1, turn.effects))
	}
	_, err := converse(answers, filepath.Join(dir, transcriptFile))
	return err
}

// readTranscript has a process repeat the stored answers. It returns their effects, and the lines that this build sends, key by
// key, since an input may gain keys.
func readTranscript(dir string) (any, error) {
	var found struct {
		Effects []map[string]step.Effect
		Sent    []map[string]json.RawMessage
	}
	stored := filepath.Join(dir, transcriptFile)
	answers, err := linesAfter(answerPrefix, stored)
	if err != nil {
		return nil, err
	}
	repeated := stored + ".again"
	found.Effects, err = converse(answers, repeated)
	if err != nil {
		return nil, err
	}
	sent, err := linesAfter(sentPrefix, repeated)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal([]byte("["+strings.Join(sent, ",")+"]"), &found.Sent)
	return found, err
}

// linesAfter returns the rest of each line of a file that has a prefix.
func linesAfter(prefix, file string) (lines []string, err error) {
	b, err := os.ReadFile(file)
	for line := range strings.SplitSeq(string(b), "\n") {
		rest, found := strings.CutPrefix(line, prefix)
		if found {
			lines = append(lines, rest)
		}
	}
	return lines, err
}
