package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// MinSchema returns the schema from which nodes serve a request.
func MinSchema(request string) uint8 { return requestNamed(request).MinSchema }

// firstBlockOps are the values of op that schema 4 has.
var firstBlockOps = []string{"insert", "delete", "split", "merge", "annotate", "type"}

// laterFieldsSchema is the schema that added the other values of op, and laterFields.
const laterFieldsSchema = 5

// laterFields has the field that was added to a request of schema 4.
var laterFields = map[string]string{"edit_message": "mentions", "add_attachment": "data", "ingest_file": "durable"}

// Needs returns the newest feature that a step uses, and the schema from which nodes have it.
func Needs(s Step) (feature string, schema uint8) {
	request := requestNamed(s.Do)
	op, _ := scalarText(s.With["op"])
	editsBlock := request.Name == "apply_block_op" || request.Name == "suggest_block_op"
	if editsBlock && !strings.HasPrefix(op, "$") && op != "" && !slices.Contains(firstBlockOps, op) {
		return "the block operation " + op, laterFieldsSchema
	}
	field, extended := laterFields[request.Name]
	if extended && s.With[field] != nil {
		return "the field " + field + " of " + request.Name, laterFieldsSchema
	}
	return "the request " + s.Do, request.MinSchema
}

// releaseHint returns a clause for a denied step whose host runs too old a release for it, or "".
func releaseHint(s Step, h *Host, life uint32) string {
	feature, schema := Needs(s)
	if h.Schema == nil || h.Schema(life) >= schema {
		return ""
	}
	return fmt.Sprintf("; %s needs node release %d, and the host runs release %d", feature, schema, h.Schema(life))
}

// ExpectsCode reports whether a step names the code of a denial among its replies.
func ExpectsCode(s Step) bool {
	return slices.ContainsFunc(s.Reply, func(reply string) bool {
		return slices.Contains(denialCodes(), yamlfile.Match(reply, Replies()))
	})
}

// AsksForFreivalds reports whether a step submits a private task under that strategy.
func AsksForFreivalds(s Step) bool {
	return SubmitsPrivateTask(s.Do) && s.With["verify"] == "freivalds"
}

// RunsTasks reports whether a step submits a public or private task, or offers to work on such tasks.
func RunsTasks(s Step) bool {
	return slices.Contains([]string{"consent", "set_terms", "submit_task"}, s.Do) || SubmitsPrivateTask(s.Do) ||
		s.Do == "run_agent" && s.With["verify"] != nil
}

// Witnesses returns, for each assertion about a view that another build lacks, one host of each group that it names, or
// one of all its hosts. If those can be read, no assertion is left unchecked.
func Witnesses(env *Env, assertions []Assertion, lacks func(view string) bool) (witnesses []sim.HostID) {
	r := &Run{env: env}
	need := func(hosts []*Host, n int) {
		for _, h := range hosts {
			if slices.Contains(witnesses, h.ID) {
				n--
			}
		}
		for _, h := range slices.Backward(hosts) {
			if n > 0 && !slices.Contains(witnesses, h.ID) {
				witnesses = append(witnesses, h.ID)
				n--
			}
		}
	}
	for _, x := range assertions {
		if x.View == "" || !lacks(x.View) {
			continue
		}
		a := &assertion{Assertion: x}
		r.selectHosts(a)
		for _, name := range x.Groups {
			hosts, _ := env.hosts(name)
			need(slices.DeleteFunc(hosts, func(h *Host) bool { return !slices.Contains(a.hosts, h) }), 1)
		}
		need(a.hosts, 1)
		if x.Agree != nil {
			need(a.hosts, 2)
		}
	}
	return witnesses
}
