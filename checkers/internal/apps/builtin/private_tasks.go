package builtin

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// PrivateTasks describes the tasks that travel over direct links, and the terms on which a user works on them.
func PrivateTasks() apps.App {
	local := model.RequestTraits{ReadOnly: true}
	followed := model.RequestTraits{ReadOnly: true, MayEndDenied: true}
	namesTask := apps.Schema{Required: apps.Fields{"task": apps.BytesOf(32)}, Strict: true}
	anyText := apps.TextOf(0, math.MaxInt)
	names := apps.ListOf(apps.TextOf(0, model.MaxKernelBytes))
	return apps.App{
		Name:     "tasks",
		Meanings: apps.Meanings{"task": "the task's id, from the first reply to run_task"},
		Kinds: map[string]model.Kind{
			model.TermsKind:    {Schema: 3},
			model.EvidenceKind: {Schema: 3, SealsArgs: true},
		},
		Requests: map[string]apps.Request{
			"set_terms": {
				About: "Publishes the limits within which the host works on other users' tasks. " +
					"Private tasks need terms and consent.",
				Meanings: apps.Meanings{
					"battery":       "least charge in percent while not charging; 0 sets no limit",
					"hours":         "the second of the UTC day at which work may begin, and the one at which it must end; always if absent",
					"kinds":         "kinds of job, of kernel, inference, query, index, view and agent; all if absent",
					"operand_bytes": "limit on the operands that the host keeps for the space, up to 1 GiB; 128 MiB if absent",
					"share":         "percent of the time that the device may work, from 1 to 100; all of it if absent",
					"validator":     "whether the host referees instead of working; it counts only for an admin or owner",
				},
				Schema: apps.Schema{
					Optional: apps.Fields{
						"share": apps.IntRange(1, 100), "hours": hoursOfDay, "battery": apps.IntRange(0, 100),
						"kinds": names, "validator": apps.Boolean, "operand_bytes": apps.IntRange(0, model.MaxOperandBytes),
					},
					Strict: true,
				},
				MinSchema:       3,
				UnsampledFields: []string{"operand_bytes"},
				Precondition:    termsCanBeSet,
				Writes:          statesTerms,
			},
			"add_operand":    addOperand(),
			"remove_operand": removeOperand(),
			"compute_status": {
				About: "Shows the host's `consent` and terms, the bytes of its `operands_kept`, and as `workers` how many other users offer to run inference jobs. " +
					"Needs release 5.",
				RequestTraits: local,
				Schema:        apps.Schema{Strict: true},
				MinSchema:     5,
			},
			"power_status": {
				About: "Reports the state of the device's battery.",
				Meanings: apps.Meanings{
					"battery":  "charge in percent",
					"charging": "whether the battery is charging",
				},
				RequestTraits: model.RequestTraits{ReadOnly: true, Spaceless: true},
				Schema:        apps.Schema{Required: apps.Fields{"battery": apps.IntRange(0, 100), "charging": apps.Boolean}, Strict: true},
				MinSchema:     3,
			},
			"run_task": {
				About: "Runs a private task on workers that the node draws, and reports its progress.",
				Meanings: joined(optionMeanings(), apps.Meanings{
					"name":      "name of the job, such as a compute kernel or graph.query",
					"compare":   "comparator, if looser than that of the job: exact, tolerance or top-k",
					"input":     "input of the job, in hexadecimal; at most 8 MiB",
					"operand":   "SHA-256 of the end of the input, which add_operand has stored and input leaves out",
					"steps":     "times that the job is applied to its own output, from 1 to 4096",
					"tolerance": "greatest absolute difference between outputs that count as equal",
				}),
				RequestTraits: submitsTask(),
				Schema: apps.Schema{
					Required: apps.Fields{"name": apps.TextOf(1, model.MaxKernelBytes)},
					Optional: joined(taskOptions(), apps.Fields{
						"input": apps.BytesUpTo(model.MaxTaskInput), "steps": apps.IntRange(0, 4096),
						"compare": anyText, "tolerance": apps.NonNegativeNumber, "operand": apps.BytesOf(32),
					}),
					Strict: true,
				},
				MinSchema:       3,
				UnsampledFields: []string{"operand"},
				Precondition:    privateTaskCanRun,
			},
			"task_status": {
				About:         "Reports the state of a private task, and its later states.",
				RequestTraits: followed, Schema: namesTask, MinSchema: 3, Precondition: taskIsKnown,
			},
			"cancel_task": {
				About:         "Cancels a private task.",
				RequestTraits: local, Schema: namesTask, MinSchema: 3, Precondition: taskIsKnown,
			},
		},
	}
}

func submitsTask() model.RequestTraits {
	return model.RequestTraits{ReadOnly: true, RunsTask: true, MayEndDenied: true}
}

// taskOptions returns the fields that every request has which submits a private task.
func taskOptions() apps.Fields {
	anyText := apps.TextOf(0, math.MaxInt)
	return apps.Fields{
		"verify": anyText, "quorum": apps.IntRange(0, 16), "audit": apps.IntRange(0, 1000), "referee": anyText,
		"priority": apps.IntRange(0, 9), "deadline": apps.IntRange(0, 86_400_000), "lease": apps.IntRange(0, 600_000),
		"retries": apps.IntRange(0, 64), "devices": apps.ListOf(apps.TextOf(0, model.MaxKernelBytes)),
		"for_task": apps.ElementID, "today": apps.IntRange(0, 1_000_000),
	}
}

func optionMeanings() apps.Meanings {
	return apps.Meanings{
		"audit":    "results checked, per thousand; 200 if absent, or 1000 under the validator strategy",
		"deadline": "milliseconds until the task fails, at most a day; if absent, 120000 and 4000 for each MiB of an operand",
		"devices":  "device profiles that may run the task; any if absent",
		"for_task": "from node release 5 on, a task of Goals: while that is on its goal's critical path, this task runs first",
		"lease":    "milliseconds that a worker may take without progress, from 100 to 600000; 10000 if absent",
		"priority": "from 0 to 9; higher runs first",
		"quorum":   "agreeing workers that the quorum strategy needs, from 1 to 16; 2 if absent",
		"referee":  "none makes the adaptive strategy resolve a disagreement by more workers; auto if absent",
		"retries":  "failed attempts after which the task fails, without those on broken devices, from 0 to 64; 8 if absent",
		"today":    "with for_task, the day from which open tasks are scheduled",
		"verify":   "verification strategy: quorum (if absent), adaptive, spot-check, validator, bisection, or freivalds for matmul.i8",
	}
}

// joined returns the entries of two maps.
func joined[M ~map[string]V, V any](a, b M) M {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return all
}

// hoursOfDay accepts two different seconds of a day.
func hoursOfDay(raw cbor.RawMessage) string {
	var hours []uint64
	if raw[0]>>5 != 4 || cbor.Unmarshal(raw, &hours) != nil || len(hours) != 2 ||
		slices.Max(hours) > model.SecondsPerDay || hours[0] == hours[1] {
		return fmt.Sprintf("is not a list of two different seconds from 0 to %d", model.SecondsPerDay)
	}
	return ""
}

const sealedSpace = "the host's release runs no tasks in sealed spaces"

// refusesSealed reports whether a request is for a sealed space, at a host whose release cannot encrypt tasks.
func refusesSealed(f *apps.Facts, r *model.Request) bool {
	return f.History.SpaceByID[r.Space].Sealed() && truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < model.SealedComputeSchema
}

func termsCanBeSet(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
	if refusesSealed(f, r) {
		return sealedSpace, false
	}
	terms, ok := f.History.RequestedTerms(r)
	if terms.OperandBytes != nil && !f.History.RunsLargeTasks(r.Host, r.Life) {
		return lacksOperands, false
	}
	for _, kind := range terms.Kinds {
		if !model.IsJobKind(kind) {
			return fmt.Sprintf("%q is no kind of job", kind), false
		}
	}
	if terms.Kinds != nil && len(terms.Kinds) == 0 {
		return "it allows no kind of job", false
	}
	return "", ok
}

// statesTerms expects an operation to publish the limits of its request and the address of its host.
func statesTerms(w *apps.Write) (why, skip string) {
	want, ok := w.History.RequestedTerms(w.Request)
	if !ok {
		return "", apps.SkipUndecodable
	}
	got, ok := w.History.TermsOf(w.Op)
	if !ok {
		return "its terms are malformed", ""
	}
	want.Addr = cmp.Or(w.History.Truth.Host(w.Op.Host).Address, uint32(w.Op.Host))
	want.Profile = got.Profile
	if device := w.History.Truth.Host(w.Op.Host).Device; device != "" {
		want.Profile = device
	}
	if a, b := decode.Encode(want), decode.Encode(got); !bytes.Equal(a, b) {
		return fmt.Sprintf("its terms are %+v, not %+v", got, want), ""
	}
	return "", ""
}

// privateTaskCanRun requires a task's fields to fit each other and the job that it names.
func privateTaskCanRun(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
	if refusesSealed(f, r) {
		return sealedSpace, false
	}
	spec, ok := f.History.TaskSpecIn(r)
	if !ok {
		return "", false
	}
	why, allowed := specCanRun(f, r, &spec)
	if why == "" && (spec.IsLarge || spec.Operand != nil) {
		why, mayRun := largeTaskCanRun(f, r, &spec)
		return why, allowed && mayRun
	}
	if invalid := invalidInput(f, r, &spec); why == "" && invalid != "" {
		return invalid, false
	}
	return why, allowed
}

// invalidInput says why a node must refuse a task's input, or returns "".
func invalidInput(f *apps.Facts, r *model.Request, spec *model.TaskSpec) string {
	check := f.History.Truth.Kernels[spec.Name].Check
	if check == nil {
		return ""
	}
	err := (*check)(spec.Input)
	if err == nil || !checksInputs(f.History, r) {
		return ""
	}
	return fmt.Sprintf("its input is invalid (%v)", err)
}

// specCanRun is the precondition of a request that submits a private task with these fields.
func specCanRun(f *apps.Facts, r *model.Request, spec *model.TaskSpec) (why string, allowed bool) {
	if (spec.ForTask != nil || spec.Today != nil) && truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < model.AnalysisSchema {
		return "the host's release links no task to Goals", false
	}
	if f.History.LacksStrategy(r.Host, r.Life, spec.Verify) {
		return "the host's release lacks the strategy", false
	}
	if f.History.Truth.Kernels == nil {
		return "", false
	}
	info, known := f.History.Truth.Kernels[spec.Name]
	if !known {
		return fmt.Sprintf("the release has no job %q", spec.Name), false
	}
	if why := spec.Conflict(info); why != "" {
		return why, false
	}
	submitted := apps.StateOf[map[sim.HostID]int](f)
	submitted[r.Host]++
	switch {
	case model.IsGraphKind(info.Kind): // its input must make sense to the replica
	case r.DenialCode == step.DenyNotFound && spec.ForTask != nil: // see compute/task-named-elements
	case r.DenialCode == step.DenyStorage && r.CommitRefused:
	case r.DenialCode == step.DenyLimit && submitted[r.Host] > f.History.Truth.Limit(r.Host, r.Life, truth.OpenTasks):
	default:
		return "", true
	}
	return "", false
}

// taskIsKnown leaves a request about a task to the compute checker, which follows the task.
func taskIsKnown(*apps.Facts, *model.Request, *model.RequestArgs) (string, bool) { return "", false }
