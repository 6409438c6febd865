package compute

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// legendPerOutputByte bounds what a requester keeps in order to name the vertices of an analysis's output.
const legendPerOutputByte = 12

// inquiry is a request for a task that depends on its host's graph: an analysis, or a task for a task of Goals.
type inquiry struct {
	request  *model.Request
	analysis *apps.Analysis // nil for run_task
	spec     model.TaskSpec
	state    moment // at the request
	task     *task  // nil unless the host accepted it
	answers  []answer
}

// answer is a result of an analysis that a client was shown.
type answer struct {
	settlement *settlement
	result     []byte
}

func (t *task) isAnalysis() bool { return t.inquiry != nil && t.inquiry.analysis != nil }

// readsGraph reports whether a task's input or output derives from the graph.
func (t *task) readsGraph() bool { return t.isAnalysis() || model.IsGraphKind(t.info.Kind) }

// onInquiry records a request for a private task, if that depends on the graph.
func (v *privateTasks) onInquiry(r *model.Request) {
	if v.catalog == nil || !slices.Contains(v.History.Truth.Host(r.Host).Spaces, r.Space) {
		return
	}
	row, _ := v.catalog.Lookup(r.Kind)
	spec, ok := v.History.TaskSpecOf(r.Body)
	spec.Input = nil
	if ok && (row.Analysis != nil || len(spec.ForTask) == len(apps.ID{})) {
		x := &inquiry{request: r, analysis: row.Analysis, spec: spec, state: v.capture(r.Host, r.Space)}
		v.inquiries = append(v.inquiries, x)
		v.hosts[r.Host].inquiry = x
	}
}

// attachInquiry gives a new task its inquiry. A task is submitted in the step of its request.
func (h *taskHost) attachInquiry(t *task) {
	if h.inquiry != nil && h.inquiry.request == t.request {
		t.inquiry = h.inquiry
		t.inquiry.task = t
	}
}

// noteAnalysisInput records whether several analyses have one input, as they do while the graph stays the same.
func (v *privateTasks) noteAnalysisInput(t *task, input decode.Key) {
	switch first := v.analysed[input]; {
	case !t.isAnalysis():
	case first == nil:
		put(&v.analysed, input, t)
	case first != t:
		v.repeated[input] = true
	}
}

// collectInput joins the chunks of an input that only the requester knows.
func (v *privateTasks) collectInput(a *attempt, m *decode.TaskMessage) {
	if v.inputs[a.job.input] != nil || m.Offset != uint64(len(a.input)) {
		return
	}
	a.input = append(a.input, m.Data...)
	if sha256.Sum256(a.input) == a.job.input {
		v.inputs[a.job.input] = a.input
	}
}

func (t *task) recordAnswer(s *settlement, result []byte) {
	if t.isAnalysis() {
		t.inquiry.answers = append(t.inquiry.answers, answer{s, result})
	}
}

// checkInquiries checks each inquiry on the state that its host had at the request. It must follow checkSettlement.
func (v *privateTasks) checkInquiries() {
	builder := sceneBuilder{History: v.History}
	for _, x := range v.inquiries {
		if x.task == nil && x.request.DenialCode != step.DenyNotFound {
			continue
		}
		s, skip := builder.sceneOf(x.state)
		if skip != "" {
			v.p.namedElements.Skip(skip)
			v.p.analysisAnswer.SkipN(skip, len(x.answers))
			continue
		}
		f := apps.As[apps.Values](x.request.Body)
		var q apps.Question
		if x.analysis != nil {
			q = x.analysis.Ask(s, f)
		}
		if len(x.spec.ForTask) == len(apps.ID{}) && !s.Is(apps.ID(x.spec.ForTask), "Task") {
			q.NotFound = "it is for no live Task"
		}
		v.checkNamedElements(x, q.NotFound)
		if x.analysis == nil || x.task == nil || q.NotFound != "" {
			continue
		}
		v.checkAnalysisInput(x.task, s, &q)
		for _, a := range x.answers {
			v.checkAnalysisAnswer(a, func() string { return x.analysis.Difference(s, f, &q, a.result) })
		}
	}
}

func (v *privateTasks) checkNamedElements(x *inquiry, notFound string) {
	r, p := x.request, v.p.namedElements
	if x.task == nil && notFound == "" && model.IsGraphKind(v.kernelInfo(x.spec.Name).Kind) {
		p.Skip("not observable: the host may lack the version instead")
		return
	}
	mayLackOperand := x.spec.Operand != nil && v.History.HoldsOperand(r, decode.ToKey(x.spec.Operand), r.At) != model.Yes
	if x.task == nil && notFound == "" && mayLackOperand {
		p.Skip("not observable: the host may lack the operand instead")
		return
	}
	p.Check()
	if x.task != nil && notFound != "" {
		p.Fail(apps.OnRequest(r.At, r), "host %d accepted request %d (%s), but %s", r.Host, r.ID, r.Kind, notFound)
	}
	if x.task == nil && notFound == "" {
		p.Fail(apps.OnRequest(r.At, r), "host %d denied request %d (%s), although it has all that this names: %s", r.Host, r.ID, r.Kind, r.DenialReason)
	}
}

// checkAnalysisInput checks what a requester gave its workers.
func (v *privateTasks) checkAnalysisInput(t *task, s *apps.Scene, q *apps.Question) {
	p, input := v.p.analysisInput, v.inputs[t.job.input]
	if len(input) < 8 {
		p.Skip(skipNoInput)
		return
	}
	p.Check()
	vertices, edges := int(binary.LittleEndian.Uint32(input)), int(binary.LittleEndian.Uint32(input[4:]))
	if vertices > max(len(q.Vertices), 1) || edges > q.Edges() {
		p.Fail(t.violation(t.at).Want("%d vertices and %d edges", len(q.Vertices), q.Edges()).Got("%d and %d", vertices, edges),
			"host %d gave the workers of task %s more than the graph that they may see", t.host, t)
	}
	for _, a := range t.attempts {
		if a.job != t.job || a.role == step.TaskProbed || !t.space.Sealed() {
			continue
		}
		o := v.unpinnedOp(t, s.Graph.Set, a.epochs)
		if o != nil {
			p.Fail(t.violation(a.at, a.peer).Ops(o.ID),
				"host %d gave task %s to host %d without asking for the key of operation %s, which its user can read", t.host, t, a.peer, o)
			return
		}
	}
}

func (v *privateTasks) checkAnalysisAnswer(a answer, difference func() string) {
	s, t, p := a.settlement, a.settlement.task, v.p.analysisAnswer
	why := difference()
	if why == "" {
		p.Check()
		return
	}
	_, blamed := v.honestVoucher(s)
	excuse := v.excuse.byzantineVouchers.If(!blamed && (s.wrong || v.expected(t.space, s.job).err != nil))
	p.FailUnless(excuse, s.violation(), "host %d showed a wrong result of request %d (%s): %s", t.host, t.request.ID, t.request.Kind, why)
}
