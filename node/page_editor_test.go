package node

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pageScript bundles a script of browser/page/test, and returns the command that runs it.
func pageScript(t *testing.T, name string, args ...string) *exec.Cmd {
	t.Helper()
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the page's packages are not installed")
	}
	install := exec.Command("../scripts/web.sh", "install")
	install.Stderr = os.Stderr
	modules, err := install.Output()
	if err != nil {
		t.Fatalf("scripts/web.sh install: %v", err)
	}
	sources, _ := filepath.Glob("browser/page/*/*")
	for _, source := range sources { // the test cache sees only the files that the test itself looks at
		if _, err := os.Stat(source); err != nil {
			t.Fatal(err)
		}
	}
	bundle := filepath.Join(t.TempDir(), name)
	esbuild := filepath.Join(strings.TrimSpace(string(modules)), ".bin", "esbuild")
	if out, err := exec.Command(esbuild, "browser/page/test/"+name, "--bundle", "--format=esm", "--platform=node",
		"--outfile="+bundle).CombinedOutput(); err != nil {
		t.Fatalf("esbuild: %v\n%s", err, out)
	}
	return exec.CommandContext(t.Context(), "node", append([]string{bundle}, args...)...)
}

// TestPagePlansAndMerges runs the tests of the pure functions of the page's editor.
func TestPagePlansAndMerges(t *testing.T) {
	if out, err := pageScript(t, "diffing.mjs").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

// TestPageEditorsOnNodes serves three nodes to the page's editors. Their script chooses when users edit, when requests
// and replies arrive, and when the nodes synchronize.
func TestPageEditorsOnNodes(t *testing.T) {
	seeds := "30"
	if testing.Short() {
		seeds = "3"
	}
	cmd := pageScript(t, "editors.mjs", seeds)
	var log bytes.Buffer
	cmd.Stderr = &log
	in, _ := cmd.StdinPipe() // these fail only after the start
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var w *writers
	for calls, replies := json.NewDecoder(out), json.NewEncoder(in); ; {
		var call struct {
			Do     string // "begin", "sync" or a request
			Who    int
			Fields []byte
		}
		if calls.Decode(&call) != nil {
			break
		}
		var reply step.Reply
		switch call.Do {
		case "begin":
			w = newWriters(t)
		case "sync":
			w.sync()
		default:
			reply = w.firstReply(w.peers[call.Who], call.Do, call.Fields)
		}
		if replies.Encode(object{"denied": reply.Status == step.Denied, "body": reply.Body}) != nil {
			break
		}
	}
	if err := cmd.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, log.Bytes())
	}
	t.Logf("%s", log.Bytes())
}

// firstReply makes a request, and completes the node's commits until it replies.
func (w *writers) firstReply(p *peer, do string, encoded []byte) step.Reply {
	const id = 9
	var fields object
	if err := cbor.Unmarshal(encoded, &fields); err != nil {
		w.t.Fatal(err)
	}
	for p.ask(id, do, fields); ; {
		for _, e := range p.out.List {
			if r, ok := e.(*step.Reply); ok && r.Request == id && r.Status != step.Durable {
				return *r
			}
		}
		if !p.disked(0) {
			w.t.Fatalf("%s got no reply", do)
		}
	}
}
