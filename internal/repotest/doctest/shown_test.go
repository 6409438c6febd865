package doctest

import (
	"os/exec"
	"path"
	"regexp"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// checkShownCommands checks a page's sh blocks, which are too slow to run or need a server: the commands, flags, scenarios and
// make targets in them must exist.
func checkShownCommands(t *testing.T, p *page, binary string) {
	makefile := string(readFromCheckout(t, "Makefile"))
	for _, b := range p.blocks {
		if b.language != "sh" {
			continue
		}
		script, err := syntax.NewParser().Parse(strings.NewReader(b.text), p.at(b.line))
		if err != nil {
			t.Error(err)
			continue
		}
		syntax.Walk(script, func(n syntax.Node) bool {
			call, ok := n.(*syntax.CallExpr)
			if !ok || len(call.Args) == 0 {
				return true
			}
			where := p.at(b.line + int(call.Pos().Line()))
			switch args := literalWords(call.Args); path.Base(args[0]) {
			case "lgos-sim":
				checkInvocation(t, where, binary, args[1:])
			case "make":
				for _, target := range args[1:] {
					if !strings.HasPrefix(target, "-") && !strings.Contains(target, "=") && !strings.Contains(makefile, "\n"+target+":") {
						t.Errorf("%s: the Makefile has no target %s", where, target)
					}
				}
			}
			return true
		})
	}
}

// literalWords returns a command's words. A word that is quoted or expanded becomes a stand-in that most flags accept.
func literalWords(words []*syntax.Word) []string {
	var out []string
	for _, w := range words {
		if out = append(out, w.Lit()); w.Lit() == "" {
			out[len(out)-1] = "X=1"
		}
	}
	return out
}

var scenarioArg = regexp.MustCompile(`^([a-z][a-z-]*)([@:]\d+)*$`)

// checkInvocation has lgos-sim parse a command line without running it: with --help it still rejects unknown flags and bad values.
func checkInvocation(t *testing.T, where, binary string, args []string) {
	if out, err := exec.CommandContext(t.Context(), binary, append(args[:len(args):len(args)], "--help")...).CombinedOutput(); err != nil {
		t.Errorf("%s: %s", where, out)
	}
	if len(args) == 0 || !strings.Contains(" run describe twice sweep ci ", " "+args[0]+" ") {
		return
	}
	for _, arg := range args[1:] {
		if strings.HasPrefix(arg, "-") {
			break
		}
		if m := scenarioArg.FindStringSubmatch(arg); m != nil {
			if _, ok := scenarios.Find(m[1]); !ok {
				t.Errorf("%s: there is no scenario %s", where, m[1])
			}
		}
	}
}
