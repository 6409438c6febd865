package ingestion

import (
	"cmp"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Host is what the package needs from the node.
type Host interface {
	module.Host
	module.Worker
	content.Provider
}

// kind names the request and its operations.
const kind = "ingest_file"

// maxOpen limits the files that a node works on at once.
const maxOpen = limits.Ingestions

// Module returns the module.
func Module() module.Module {
	m := module.Stateful("ingestion", func(h module.Host) *instance { return &instance{host: h.(Host)} },
		module.Handlers[*instance]{kind: (*instance).ingestFile})
	m.MinProtocol = wire.V4
	return m
}

type instance struct {
	host Host
	open int
}

// ingestion is the work on one file.
type ingestion struct {
	*instance
	request module.Request
	user    op.Key
	name    string
	durable bool // the last reply waits until all that was written is durable

	result *ingest.Result
	writer *document.Writer
	signed [][]byte

	undurable int        // of signed, if durable is set
	purged    bool       // no keeper takes its images
	last      kit.Object // the reply that waits for them
}

func (in *instance) ingestFile(r module.Request) error {
	// A file that is too large is refused by the job, like one past any other limit.
	file := kit.Custom("a string of bytes, or a text", func(v any) bool { return bytesOf(v) != nil })
	fields := kit.Fields{"file": file, "name": kit.Text(1, document.MaxTitle).Optional()}
	if in.host.Schema() >= content.Schema {
		fields["durable"] = kit.Bool().Optional()
	}
	a, err := fields.Parse(r)
	switch {
	case err != nil:
		return err
	case in.host.Identity() == op.Key{}:
		return journal.ErrNobody
	case in.open >= maxOpen:
		return step.DenyLimit.Errorf("this node is already ingesting %d files", maxOpen)
	}
	in.open++
	x := &ingestion{instance: in, request: r, user: in.host.Identity(), name: a.Text("name"), durable: a.Bool("durable"), signed: [][]byte{}}
	in.host.Show(r.ID, kit.Object{"state": "running"})
	in.host.RunJob(ingest.Job, bytesOf(a["file"]), x.onParsed)
	return nil
}

// bytesOf returns the content of a file, or nil for a value of another type.
func bytesOf(file any) []byte {
	switch file := file.(type) {
	case string:
		return []byte(file)
	case []byte:
		return file
	}
	return nil
}

func (x *ingestion) onParsed(output []byte, err error) {
	if err == nil {
		x.result, err = ingest.Decode(output)
	}
	if err == nil && x.result.Refusal != nil {
		x.end(kit.Object{"state": "refused", "reason": x.result.Refusal.Reason, "why": x.result.Refusal.Why})
		return
	}
	var blocks document.Node
	if err == nil {
		blocks, err = document.Normalize(convert(x.result.Content))
		x.result.Content = nil // a book's takes much memory
	}
	if err != nil {
		x.fail("compute", "the file was not parsed: "+err.Error())
		return
	}
	x.writer = document.NewWriter(cmp.Or(x.result.Title, x.name, "Untitled"), blocks)
	x.signNext()
}

func (x *ingestion) signNext() {
	if x.host.Identity() != x.user {
		x.fail("session", "another user has signed in")
		return
	}
	d := op.Draft{Kind: kind}
	x.writer.Fill(&d)
	err := x.publishImages(&d)
	if err == nil {
		err = x.host.AuthorPart(x.request, d, x.onSaved)
	}
	if err != nil {
		x.onSaved(op.ID{}, err)
	}
}

// publishImages makes the images the content of a draft, if that is the first.
func (x *ingestion) publishImages(d *op.Draft) error {
	if len(x.signed) > 0 || x.host.Schema() < content.Schema {
		return nil
	}
	packed := packImages(x.result.ImageData)
	if len(packed) > content.MaxSize { // only a faulty device exceeds ingest.MaxImageData
		return step.DenyLimit.Errorf("the images have over %d MiB", content.MaxSize>>20)
	}
	if packed == nil {
		return nil
	}
	return x.host.Content().Publish(x.request.Log, d, packed)
}

func (x *ingestion) onDurable(durable bool) {
	x.undurable--
	x.purged = x.purged || !durable
	if x.undurable == 0 && x.last != nil {
		x.reply(x.last)
	}
}

func (x *ingestion) onStranded() {
	x.purged = true
	x.reply(x.last)
}

// reply sends the last reply, once nothing is awaited.
func (x *ingestion) reply(last kit.Object) {
	if x.purged && last["state"] == "done" {
		const why = "the document was deleted or invalidated before its images were durable"
		last = kit.Object{"state": "failed", "reason": string(step.DenyNotFound), "why": why, "ops": x.signed}
	}
	if x.last != nil {
		x.last = nil
		x.host.Content().WhenStranded(x.writer.Document().Op(), nil)
	}
	x.host.Show(x.request.ID, last)
}

// denialOf returns the denial with which an ordinary write would report an error.
func denialOf(err error) *step.Denial {
	if d, ok := errors.AsType[*step.Denial](err); ok {
		return d
	}
	if r, ok := errors.AsType[*op.Refusal](err); ok {
		return &step.Denial{Code: r.DenialCode(), Why: err.Error()}
	}
	return &step.Denial{Code: step.DenyInvalid, Why: err.Error()}
}

func (x *ingestion) onSaved(id op.ID, err error) {
	if err != nil {
		d := denialOf(err)
		x.fail(string(d.Code), d.Why)
		return
	}
	x.signed = append(x.signed, id[:])
	if x.durable {
		x.undurable++
		x.host.OnDurable(id, x.onDurable)
	}
	if x.writer.Signed(id); !x.writer.Done() {
		x.signNext()
		return
	}
	created, images := x.writer.Document(), []kit.Object{}
	for _, image := range x.result.Images {
		images = append(images, kit.Object{"src": image.Src, "type": image.Type, "size": image.Size})
	}
	x.end(kit.Object{
		"state": "done", "document": created[:], "format": x.result.Format,
		"images": images, "notes": append([]string{}, x.result.Notes...),
	})
}

func (x *ingestion) fail(reason, why string) {
	x.end(kit.Object{"state": "failed", "reason": reason, "why": why})
}

// end sends the last reply. Operations that were saved stay even after a failure, and hold the start of the document.
func (x *ingestion) end(reply kit.Object) {
	x.open--
	reply["ops"] = x.signed
	if x.undurable > 0 && reply["state"] == "done" {
		x.last = reply
		x.host.Content().WhenStranded(x.writer.Document().Op(), x.onStranded)
		return
	}
	x.reply(reply)
}
