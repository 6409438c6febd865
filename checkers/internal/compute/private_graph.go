package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of a graph job.
const (
	maxGraphOutput = 8 << 20
	maxGraphWork   = 1 << 22 // elements, values and words that a worker must be willing to examine
)

// graphFoldBudget is how many operations the references of a run's graph jobs may fold in all.
const graphFoldBudget = 1 << 18

// graphInput is the input of a query, an index or a view. A client may leave out the version, and leaves out the schema.
type graphInput struct {
	Version [][]byte        `cbor:"version,omitempty"`
	Schema  uint8           `cbor:"schema,omitempty"`
	Epochs  []byte          `cbor:"epochs,omitempty"` // the joined names of the key epochs with which a sealed space is read
	Query   string          `cbor:"query,omitempty"`
	Type    string          `cbor:"type,omitempty"`
	Prop    string          `cbor:"prop,omitempty"`
	View    string          `cbor:"view,omitempty"`
	Args    cbor.RawMessage `cbor:"args,omitempty"`
}

// WithApps returns the checker, which now knows the applications' views.
func (c *Checker) WithApps(catalog *apps.Catalog) *Checker {
	c.private.catalog = catalog
	return c
}

// decodeGraphInput returns a pinned input and the causal past of its version, which is nil if it is not known.
func (v *privateTasks) decodeGraphInput(s *model.Space, input []byte) (in graphInput, past *model.OpSet) {
	if v.History.CBOR.Unmarshal(input, &in) != nil || len(in.Version) == 0 {
		return in, nil
	}
	var heads []decode.Key
	for _, id := range in.Version {
		heads = append(heads, decode.ToKey(id))
	}
	return in, s.SetAt(heads)
}

// graphReference returns the output of a graph job with a pinned input, if the checker can derive it. It folds exactly
// the causal past of the version by the specs, with the rights, forks, domain rules and erasures that follow from that set.
func (v *privateTasks) graphReference(s *model.Space, name string, input []byte) (out []byte, known bool) {
	if v.folded >= graphFoldBudget {
		return nil, false
	}
	in, past := v.decodeGraphInput(s, input)
	if past == nil {
		return nil, false
	}
	v.folded += len(past.Ops)
	past.Lacks = past.Erasures().Lacks()
	pinned, _ := s.NamedEpochs(in.Epochs)
	unread := slices.DeleteFunc(slices.Clone(s.Epochs), func(e *model.KeyEpoch) bool { return slices.Contains(pinned, e) })
	state := past.StateOf(in.Schema, past.VoidIDs(), unread...)
	graph, err := views.GraphOf(v.History, past, state)
	if err != nil {
		return nil, false
	}
	fields := v.graphResult(graph, name, &in)
	if fields == nil {
		return nil, false
	}
	fields["version"] = in.Version
	if out = decode.Encode(fields); len(out) > maxGraphOutput {
		out = decode.Encode(map[string]any{"version": in.Version, "too_large": len(out)})
	}
	return out, true
}

// graphResult returns the fields of a job's output other than the version, or nil if there is no oracle for it.
func (v *privateTasks) graphResult(g *views.Graph, name string, in *graphInput) map[string]any {
	switch v.kernelInfo(name).Kind {
	case step.KindQuery:
		if q, ok := views.ParseQuery(in.Query); ok {
			return g.Evaluate(q).(map[string]any)
		}
	case step.KindIndex:
		return map[string]any{"index": g.WordIndex(in.Type, in.Prop)}
	case step.KindView:
		if v.catalog == nil {
			break
		}
		if row, _ := v.catalog.Lookup(in.View); row.Render != nil {
			return map[string]any{"view": row.Render(g, v.History.CBOR, in.Args)}
		}
	}
	return nil
}

// checkGraphTask checks the input that a graph task's workers were given, and the answers of the honest ones. Those
// matter even if other workers outvote them, since a referee would convict the worker.
func (v *privateTasks) checkGraphTask(t *task) {
	if !model.IsGraphKind(t.info.Kind) {
		return
	}
	v.checkPinnedInput(t)
	for _, a := range t.attempts {
		if a.peer != 0 && v.History.Truth.Host(a.peer).Honest && model.IsGraphKind(v.kernelInfo(a.job.name).Kind) {
			v.checkGraphAnswer(a)
		}
	}
}

// checkPinnedInput checks that a requester pinned the version that its client named or, by default, all that it had.
func (v *privateTasks) checkPinnedInput(t *task) {
	p := v.p.graphVersion
	if t.request == nil {
		p.Skip(skipNoSpec)
		return
	}
	var want, got graphInput
	spec, _ := v.History.TaskSpecOf(t.request.Body)
	pinned, sent := v.inputs[t.job.input]
	if !sent || len(spec.Input) > 0 && v.History.CBOR.Unmarshal(spec.Input, &want) != nil {
		p.Skip(skipNoInput)
		return
	}
	had, life := t.request.Applied, t.request.Life
	if t.jobRepin != nil {
		had, life = t.jobRepin.applied, t.jobRepin.life
	}
	if want.Version == nil {
		applied := had.OpSet()
		if applied == nil {
			p.Skip(apps.SkipUnknownOps)
			return
		}
		want.Version = slices.Collect(slices.Chunk(applied.Frontier(), len(decode.Key{})))
	}
	slices.SortFunc(want.Version, bytes.Compare)
	want.Version, want.Schema = slices.CompactFunc(want.Version, bytes.Equal), truth.SchemaIn(v.History.Truth.Host(t.host), life)
	err := v.History.CBOR.Unmarshal(pinned, &got)
	want.Epochs = got.Epochs
	v.checkPinnedEpochs(t, pinned)
	if p.Check(); err != nil || !bytes.Equal(decode.Encode(got), decode.Encode(want)) {
		p.Fail(t.violation(t.at).Want("%s", model.DiagnoseCBOR(decode.Encode(want))).Got("%s", model.DiagnoseCBOR(pinned)),
			"host %d gave out task %s with an input or a version other than its client had asked for", t.host, t)
	}
}

// checkPinnedEpochs checks that a requester asked for all of a sealed version that its user can read. That it asks for
// no more is a matter of confidentiality.
func (v *privateTasks) checkPinnedEpochs(t *task, input []byte) {
	if !t.space.Sealed() {
		return
	}
	in, past := v.decodeGraphInput(t.space, input)
	o := v.unpinnedOp(t, past, in.Epochs)
	if o != nil {
		v.p.graphVersion.Fail(t.violation(t.at).Ops(o.ID),
			"host %d gave out task %s without the key epoch of operation %s, which its user can read", t.host, t, o)
	}
}

// unpinnedOp returns an operation of a set that a task's user can read, but whose key epoch is not among some. It returns nil
// if there is none, or if the set or an epoch is not known.
func (v *privateTasks) unpinnedOp(t *task, set *model.OpSet, epochs []byte) *model.Operation {
	pinned, known := t.space.NamedEpochs(epochs)
	if set == nil || !known {
		return nil
	}
	for _, o := range set.Ops {
		if o.Sealed != nil && !o.Private() && !slices.Contains(pinned, o.Sealed.Epoch) && v.History.CanRead(set.Members, t.user, o) {
			return o
		}
	}
	return nil
}

// checkGraphAnswer checks an honest worker's result, or its claim that the job failed.
func (v *privateTasks) checkGraphAnswer(a *attempt) {
	t, p := a.task, v.p.graphAnswer
	if len(a.results) == 0 && a.declined != "failed" {
		return
	}
	want := v.expected(t.space, a.job)
	switch {
	case want.err != nil:
		p.Skip(skipNoReference)
	case len(a.results) > 0:
		r, hash := a.results[0], sha256.Sum256(want.out)
		if p.Check(); !bytes.Equal(r.Output, hash[:]) {
			how := "another hash"
			if r.hasData {
				how = describeWrongOutput(a.job.name, want.out, r.data, 0)
			}
			p.Fail(t.violation(r.at, a.peer), "honest host %d signed an output of %s for task %s that does not follow from the pinned version: %s",
				a.peer, a.job.name, t, how)
		}
	default:
		excuse := cmp.Or(
			v.excuse.oldRelease.If(v.mayLackSchema(a)),
			v.excuse.erased.If(v.lackedText(a)),
			v.excuse.atLimit.If(v.mayExceedWork(t.space, v.inputs[a.job.input])),
		)
		p.FailUnless(excuse, t.violation(a.at, a.peer),
			"honest host %d declined %s of task %s as failed, although the job has an output", a.peer, a.job.name, t)
	}
}

// mayLackSchema reports whether an attempt's worker may run a release that is older than the schema of the job.
func (v *privateTasks) mayLackSchema(a *attempt) bool {
	in, _ := v.decodeGraphInput(a.task.space, v.inputs[a.job.input])
	return slices.ContainsFunc(truth.ReleasesOf(v.History.Truth.Host(a.peer)), func(r truth.Release) bool { return r.Schema < in.Schema })
}

// lackedText reports whether a worker that declined a job lacked a payload which the job's version still has.
func (v *privateTasks) lackedText(a *attempt) bool {
	_, past := v.decodeGraphInput(a.task.space, v.inputs[a.job.input])
	inPast := func(id decode.Key) bool { return slices.Contains(past.Ops, v.History.Ops[id]) }
	return a.lacks.Exceed(past.Erasures().Erased, inPast)
}

// mayExceedWork bounds a job's work generously: each step and each condition of a query, or an index, may take two passes
// over all operations of the version, with a unit of work for each byte.
func (v *privateTasks) mayExceedWork(s *model.Space, input []byte) bool {
	in, past := v.decodeGraphInput(s, input)
	size := int64(0)
	for _, o := range past.Ops {
		size += int64(len(o.RawBody))
	}
	parts := strings.Count(in.Query, "-") + strings.Count(in.Query, "[") + strings.Count(in.Query, ",")
	return 2*size*int64(parts+1) > maxGraphWork
}
