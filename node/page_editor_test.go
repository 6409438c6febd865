package node

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var (
	histories    = flag.Int("histories", 5, "how many editing histories TestPageHistories plays on each system")
	firstHistory = flag.Int("first-history", 1, "the seed of the first of them")
)

// testPackages has jsdom, Yjs and y-prosemirror.
const testPackages = "../third_party/tiptap/node_modules"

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
	nested, _ := filepath.Glob("browser/page/*/*/*")
	for _, source := range append(sources, nested...) { // the test cache sees only the files that the test itself looks at
		if _, err := os.Stat(source); err != nil {
			t.Fatal(err)
		}
	}
	packages := strings.TrimSpace(string(modules))
	bundle := filepath.Join(t.TempDir(), name)
	build := exec.Command(filepath.Join(packages, ".bin", "esbuild"), "browser/page/test/"+name, "--bundle", "--format=esm",
		"--platform=node", "--outfile="+bundle)
	for _, part := range []string{"model", "state", "view", "transform"} { // y-prosemirror must use the page's copies
		build.Args = append(build.Args, "--alias:prosemirror-"+part+"="+filepath.Join(packages, "prosemirror-"+part, "dist", "index.js"))
	}
	build.Env = append(os.Environ(), "NODE_PATH="+testPackages)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("esbuild: %v (scripts/tiptap.sh fetches the packages of the tests)\n%s", err, out)
	}
	cmd := exec.CommandContext(t.Context(), "node", append([]string{bundle}, args...)...)
	cmd.Env = build.Env
	return cmd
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
		seeds = "2"
	}
	serveNodes(t, pageScript(t, "editors.mjs", seeds))
}

// TestPageHistories plays generated histories in TipTap editors. On real nodes they must violate no property. On Yjs they
// must violate some, which shows that the checker works.
func TestPageHistories(t *testing.T) {
	for _, system := range slow.Cases(t, 2, []string{"lgos", "yjs"}) {
		t.Run(system, func(t *testing.T) {
			serveNodes(t, pageScript(t, "histories.mjs", system, strconv.Itoa(*firstHistory), strconv.Itoa(*histories)))
		})
	}
}

// serveNodes runs a script, and answers the calls of its nodes.mjs.
func serveNodes(t *testing.T, cmd *exec.Cmd) {
	cmd.Stderr = t.Output()
	in, _ := cmd.StdinPipe() // these fail only after the start
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var w *writers
	for calls, replies := json.NewDecoder(out), json.NewEncoder(in); ; {
		var call struct {
			Do     string // a case below, or a request
			Who    int
			Among  []int
			Fields []byte
		}
		if calls.Decode(&call) != nil {
			break
		}
		var reply step.Reply
		var changed []int
		switch call.Do {
		case "begin":
			w = newWriters(t)
			w.intercept = isReply
		case "begin apart":
			w = newWritersApart(t)
			w.intercept = isReply
		case "sync":
			w.sync()
		case "share":
			changed = w.share(call.Among)
		default:
			reply = w.firstReply(w.peers[call.Who], call.Do, call.Fields)
		}
		if replies.Encode(object{"denied": reply.Status == step.Denied, "body": reply.Body, "changed": changed}) != nil {
			break
		}
	}
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
}

// isReply keeps replies out of the stage's transcript, which nobody reads here.
func isReply(_ *peer, e step.Effect) bool {
	_, ok := e.(*step.Reply)
	return ok
}

// newWritersApart returns three members whose nodes never connect, so that only share brings them each other's operations.
func newWritersApart(t *testing.T) *writers {
	w := &writers{stage: newStage(t, "ann:owner", "bob:member", "cat:member")}
	for _, name := range []string{"ann", "bob", "cat"} {
		p := w.add(name, 5)
		p.boot()
		p.signIn(name)
	}
	w.tick(time.Second)
	return w
}

// share gives each of some nodes the operations of the others, by way of the first. It returns those that got any.
func (w *writers) share(among []int) (changed []int) {
	copyTo := func(from, to int) {
		before := w.peers[to].log().Count()
		w.peers[to].ask(8, "import_space", object{"bundle": w.peers[from].log().Bundle()})
		if w.peers[to].log().Count() > before && !slices.Contains(changed, to) {
			changed = append(changed, to)
		}
	}
	for _, other := range among[1:] {
		copyTo(other, among[0])
	}
	for _, other := range among[1:] {
		copyTo(among[0], other)
	}
	w.tick(50 * time.Millisecond)
	return changed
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
