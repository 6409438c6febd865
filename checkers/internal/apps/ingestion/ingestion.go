// Package ingestion checks ingest_file (INGEST-1). It takes the parser's output from the host's job, and compares the last
// reply and the signed operations with it. The parsers themselves are tested against other readers, in
// internal/jobs/parsers.
package ingestion

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The contract, stated apart from the node's.
const (
	kind = "ingest_file"
	job  = "ingest.parse"

	maxOldContent = 16 << 20 // bytes of JSON; see truth.FailsLongImports
)

// App describes the request.
func App() apps.App {
	return apps.App{
		Name:  "ingestion",
		Kinds: map[string]model.Kind{kind: {Schema: apps.AppSchema, Sealable: true}},
		Requests: map[string]apps.Request{kind: {
			About: "Parses an HTML, DOCX or PDF file on the host's device, and writes it as a Document. Needs release 4.",
			Meanings: apps.Meanings{
				"durable": "give the last reply only once the document and its images are durable; needs release 5",
				"file":    "the file's content; a client may also give it as bytes",
				"name":    "the title of a document whose file has none",
			},
			Schema: apps.Schema{
				Required: apps.Fields{"file": bytesOrText}, Optional: apps.Fields{"name": apps.TextOf(1, 200), "durable": apps.Boolean},
				Strict: true, ExactCase: true,
			},
			MinSchema: apps.AppSchema, Precondition: withinLimit,
			Writes: func(*apps.Write) (_, skip string) { return "", "compared with the parsed file instead" },
		}},
		NewOracle: newOracle,
	}
}

func bytesOrText(raw cbor.RawMessage) string {
	const majorBytes, majorText = 2, 3
	if major := raw[0] >> 5; major != majorBytes && major != majorText {
		return "is neither bytes nor a text"
	}
	return ""
}

// boot names one boot of a host.
type boot struct {
	host sim.HostID
	life uint32
}

func withinLimit(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	if apps.As[apps.Values](r.Body).Has("durable") && truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < model.ContentSchema {
		return "the host's release cannot wait for durability", false
	}
	count := apps.StateOf[map[boot]int](f)
	count[boot{r.Host, r.Life}]++
	return "", count[boot{r.Host, r.Life}] <= f.History.Truth.Limit(r.Host, r.Life, truth.Ingestions)
}

// parsed is the output of a job.
type parsed struct {
	Refusal *struct{ Reason string }
	Title   string
	Content *node
	Images  []struct{}
}

// ingestion is what the oracle knows of one request.
type ingestion struct {
	*model.Request
	file, name          []byte
	jobStarted, jobDone bool
	parsed              *parsed // nil if the job failed
	isLong              bool    // the parsed content has over maxOldContent bytes
	hasNoListTypes      bool    // the document differs from the file only in that all its lists count in digits
	ended               bool
}

func (x *ingestion) hasImages() bool { return x.parsed != nil && len(x.parsed.Images) > 0 }

type oracle struct {
	History                        *model.History
	same, faithful, refusals, ends *report.Property

	all       []*ingestion
	byRequest map[model.RequestID]*ingestion
	byJob     map[model.RequestID]*ingestion
	outcomes  map[decode.Key]outcome // the first, by the hash of a file, its name and hasNoListTypes
}

// outcome is what a host made of a file.
type outcome struct {
	host   sim.HostID
	digest decode.Key
}

func newOracle(env apps.Env, t *report.Table) apps.Oracle {
	o := &oracle{
		History: env.History,
		same:    t.Safety("ingest-same-document", "The same file gives the same mutations, or the same refusal, on every host."),
		faithful: t.Safety("ingest-whole-document",
			"The operations of an ingested file hold its title, all its blocks, the types of its lists and all its text, and the last reply lists them."),
		refusals:  t.Safety("ingest-refusals", "A file is refused exactly if its parser refuses it, with that reason, and then nothing is written."),
		ends:      t.Liveness("ingest-ends", "Every ingestion ends with a document, a refusal or a failure that has a cause, unless its host goes down."),
		byRequest: map[model.RequestID]*ingestion{}, byJob: map[model.RequestID]*ingestion{}, outcomes: map[decode.Key]outcome{},
	}
	return apps.Oracle{OnReply: o.onReply, OnJob: o.onJob, OnSigned: o.onSigned, Finish: o.finish}
}

// onJob gives a job to the host's latest request that has its input. A host starts the job in the step of the request.
func (o *oracle) onJob(e *sim.Event) {
	if run, ok := e.Effect.(*step.Run); ok && run.Kernel == job {
		for _, x := range slices.Backward(o.all) {
			if x.Host == e.Host && bytes.Equal(x.file, run.Input) {
				o.byJob[model.RequestID{Host: e.Host, ID: run.ID}], x.jobStarted = x, true
				break
			}
		}
	} else if done, ok := e.Input.(*step.JobDone); ok && e.Kind == sim.OnJobDone {
		if x := o.byJob[model.RequestID{Host: e.Host, ID: done.ID}]; x != nil {
			x.jobDone = true
			if done.Err != "" || json.Unmarshal(done.Out, &x.parsed) != nil {
				x.parsed = nil
			}
			x.isLong = hasLongContent(done.Out)
		}
	}
}

func hasLongContent(output []byte) bool {
	if len(output) <= maxOldContent {
		return false
	}
	var result struct{ Content json.RawMessage }
	err := json.Unmarshal(output, &result)
	return err == nil && len(result.Content) > maxOldContent
}

func (o *oracle) onSigned(e *sim.Event, r *model.Request, signed *model.Operation) {
	x := o.byRequest[r.RequestID]
	if o.refusals.Check(); x == nil || x.ended || x.parsed == nil || x.parsed.Content == nil {
		o.refusals.Fail(apps.OnRequest(e.Key.At, r).Ops(signed.ID),
			"host %d signed operation %s for request %d (%s), whose file is refused, not parsed or finished", r.Host, signed, r.ID, kind)
	}
}

func (o *oracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	got, x := apps.As[apps.Values](reply.Body), o.byRequest[r.RequestID]
	if reply.Status == step.Denied && x == nil {
		return
	}
	if x == nil {
		fields := apps.As[apps.Values](r.Body)
		x = &ingestion{Request: r, file: append(apps.As[[]byte](fields["file"]), fields.Text("file")...), name: []byte(fields.Text("name"))}
		if o.all, o.byRequest[r.RequestID] = append(o.all, x), x; got.Text("state") == "running" {
			return
		}
	}
	where, state := apps.OnRequest(e.Key.At, r), got.Text("state")
	o.ends.Check()
	if x.ended || state != "done" && state != "refused" && !(state == "failed" && o.mayFail(x, got.Text("reason"))) {
		o.ends.Fail(where.Known(o.defectOfFailure(x, got.Text("reason"))), "host %d ended request %d (%s) twice, or without a cause: %s %s: %s",
			r.Host, r.ID, kind, state, got.Text("reason"), got.Text("why"))
	}
	if x.ended = true; state != "done" && state != "refused" {
		return
	}
	want := "done"
	if x.parsed == nil {
		want = "failed compute"
	} else if x.parsed.Refusal != nil {
		want = "refused " + x.parsed.Refusal.Reason
	}
	if state == "refused" {
		state += " " + got.Text("reason")
	}
	if o.refusals.Check(); state != want {
		o.refusals.Fail(where.Want("%s", want).Got("%s", state), "host %d ended request %d (%s) against its parser's result", r.Host, r.ID, kind)
		return
	}
	if state == "done" {
		o.faithful.Check()
		why, hasNoListTypes := o.mismatch(x, got)
		x.hasNoListTypes = hasNoListTypes
		if why != "" {
			o.faithful.Fail(where.Known(o.defectOfContent(x)),
				"host %d finished request %d (%s) in %d operations, but %s", r.Host, r.ID, kind, len(x.Operations), why)
		}
	}
	o.compareHosts(where, x, state)
}

// mayFail reports whether an ingestion may fail for a reason. Rights are decided later than the request arrives, so
// it knows only that a user who has always been able to write, without a quota, must not be denied.
func (o *oracle) mayFail(x *ingestion, reason string) bool {
	switch reason {
	case "compute":
		return x.jobDone && x.parsed == nil
	case "session":
		return o.History.SignedIn(x.Host) != x.Identity
	case string(step.DenyStorage):
		if o.History.ShowsExcerpt(x.Host, x.Space) && o.History.SpaceByID[x.Space].Sealed() {
			return true // a removal may wait beyond a gap, so that the host cannot know for whom to encrypt
		}
		_, refused := o.History.CommitRefusedAt[x.Host]
		return refused || o.History.LeftOffDisk[x.Host] || x.hasImages() && !o.History.Truth.Works(x.Host, truth.DiskSpace, x.At, truth.Forever)
	case string(step.DenyNotFound):
		return x.hasImages() && apps.As[apps.Values](x.Body).Bool("durable") && o.mayBeWithdrawn(x)
	case string(step.DenyLimit): // of a user's content
		return x.hasImages()
	case string(step.DenyRights):
		s := o.History.SpaceByID[x.Space]
		return s.MayWrite(x.Identity, truth.Forever) != model.Yes || s.Sealed() || o.History.HasByzantine
	}
	return false
}

// compareHosts compares an outcome with the first one for the same file. Operations refer to earlier ones by id, which it
// replaces by their number. A document that has lost the types of its lists already violates ingest-whole-document, and is compared
// only with others that have.
func (o *oracle) compareHosts(where report.Violation, x *ingestion, state string) {
	form := []byte(state)
	for _, signed := range x.Operations {
		var body struct { // without its arguments, which have the random key of the images
			Mutations cbor.RawMessage `cbor:"1,keyasint"`
		}
		if o.History.CBOR.Unmarshal(signed.RawBody, &body) == nil {
			form = append(form, body.Mutations...)
		}
	}
	for i, signed := range x.Operations {
		form = bytes.ReplaceAll(form, signed.ID[:], decode.Encode(i))
	}
	key, own := decode.Key(sha256.Sum256(decode.Encode([]any{x.name, x.file, x.hasNoListTypes}))), outcome{x.Host, sha256.Sum256(form)}
	first, seen := o.outcomes[key]
	if !seen {
		o.outcomes[key] = own
	} else if o.same.Check(); first.digest != own.digest {
		o.same.Fail(where, "host %d made something else of the file of request %d (%s) than host %d did", x.Host, x.ID, kind, first.host)
	}
}

func (o *oracle) finish(_ *apps.Facts, end sim.End) {
	for _, x := range o.all {
		switch {
		case x.ended:
		case x.HostDown:
			o.ends.Skip("host down")
		case end.Cut != "":
			o.ends.Skip(apps.SkipRunCut)
		case x.jobStarted && !x.jobDone:
			o.ends.Skip("still computing")
		case len(x.Operations) > 0 && apps.As[apps.Values](x.Body).Bool("durable"):
			o.ends.Skip("waits for durability") // see file-becomes-durable
		default:
			o.ends.Check()
			o.ends.Fail(apps.OnRequest(end.At, x.Request), "host %d never ended request %d (%s), made at %v", x.Host, x.ID, kind, x.At)
		}
	}
}

// mayBeWithdrawn reports whether somebody has deleted an ingestion's document, or it may be invalidated.
func (o *oracle) mayBeWithdrawn(x *ingestion) bool {
	if len(x.Operations) == 0 {
		return false
	}
	isDeletion := func(c model.Change) bool {
		return c.Code == model.DeleteElement && apps.CreatorOf(c.Element[:]) == x.Operations[0].ID
	}
	withdraws := func(id decode.Key) bool {
		op := o.History.Ops[id]
		return op.RefuseReason == "" && slices.ContainsFunc(op.Changes(), isDeletion)
	}
	mayBeVoid := o.History.HasByzantine || o.History.HasEffect(x.Operations[0], model.AnyHost, truth.Forever) != model.Yes
	return mayBeVoid || slices.ContainsFunc(decode.SortedKeys(o.History.Ops), withdraws)
}
