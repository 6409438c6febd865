// Package files checks the promises about the content of Messenger's files, of attachments and of images: that
// it is fetched as it was given, kept once it is durable, and released once it is deleted (NODE-4, REP-3).
package files

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// App describes the requests that fetch attachments and images. Its oracle also follows Messenger's fetch_file, and the
// writes that give content.
func App() apps.App {
	request := func(fields apps.Fields) apps.Request {
		return apps.Request{
			RequestTraits: model.RequestTraits{ReadOnly: true}, MinSchema: model.ContentSchema,
			Schema: apps.Schema{Required: fields, Strict: true, ExactCase: true},
			// Whether they are served depends on the host's state, and on its other downloads.
			Precondition: func(*apps.Facts, *model.Request, *model.RequestArgs) (string, bool) { return "", false },
		}
	}
	return apps.App{Name: "files", NewOracle: newOracle, Requests: map[string]apps.Request{
		"fetch_attachment": request(apps.Fields{"attachment": apps.ElementID}).Described(
			"Fetches the data of an attachment, or resumes that. Needs release 5.", apps.Meanings{"attachment": "the attachment"}),
		"fetch_image": request(apps.Fields{"document": apps.ElementID, "src": imageAddress}).Described(
			"Fetches an image of a document, which ingest_file or add_image has stored. Needs release 5.",
			apps.Meanings{"document": "the document", "src": "the image's address, sha256: and 64 hexadecimal digits"}),
	}}
}

func imageAddress(raw cbor.RawMessage) string {
	if len(hashIn(apps.As[string](raw))) != sha256.Size {
		return "is not the address of an image"
	}
	return ""
}

// hashIn returns the hash in the address of an image, or nil.
func hashIn(src string) []byte {
	digits, found := strings.CutPrefix(src, "sha256:")
	hash, err := hex.DecodeString(digits)
	if !found || err != nil {
		return nil
	}
	return hash
}

// upload is content that an honest host accepted from its client.
type upload struct {
	*model.Request
	op        *model.Operation
	elements  []apps.ID // its own vertex, and the room, message or document that it is in
	size      int       // a lower bound
	images    []string  // of an import or an added image: the addresses of those that were kept
	durableAt time.Duration
	holders   []holder
}

// holder is a host whose client was told that it has some content.
type holder struct {
	*model.Request
	since time.Duration
}

// persistent reports whether the host's release had a content store when it took a request.
func (o *oracle) persistent(r *model.Request) bool {
	return storesContent(truth.SchemaIn(o.History.Truth.Host(r.Host), r.Life))
}

func storesContent(schema uint8) bool { return schema >= model.ContentSchema }

// fetch is a request for content that its host has begun to serve.
type fetch struct {
	*model.Request
	element     apps.ID
	endedAt     time.Duration // 0 while it runs
	done        bool
	sum         [sha256.Size]byte // of the data
	reason, why string
}

type oracle struct {
	apps.Env
	intact, kept, served, becomesDurable, copies, retained, released *report.Property

	excuses excuses

	uploads   []*upload
	byOp      map[decode.Key]*upload
	announced []holder         // the accepted keep_file requests
	awaiting  []*model.Request // the ingestions whose last reply waits for durability
	fetches   []*fetch
	byRequest map[*model.Request]*fetch
}

func newOracle(env apps.Env, t *report.Table) apps.Oracle {
	x := declareExcuses(t)
	o := &oracle{
		Env:     env,
		excuses: x,
		intact:  t.Safety("file-integrity", "A fetched file, attachment or image is the one that was given, byte for byte."),
		kept: t.Liveness("file-kept",
			"Content that was reported durable can be fetched without its author, while fewer than w of the hosts that may keep it are out of reach."),
		served: t.Liveness("file-fetch-served",
			"A fetch ends, is not denied for a limit that it is within, and does not fail while an honest host that accepted the content, or a keep_file of it, is reachable."),
		becomesDurable: t.Liveness("file-becomes-durable",
			"Once faults have ended, a writer whose node has stayed up is told that its content is durable."),
		copies: t.Liveness("file-copies",
			"In the end durable content is on its author's disk, and on every beacon of its space or else on w other hosts. From release 6 on, lost copies are replaced."),
		retained: t.Safety("file-retained",
			"The trash can give back what it shows: its author's host and every beacon keep deleted content, however short of room, until it leaves the trash. "+
				"Content that its author restores in time on that host outlives an erasure.", x.expiredEarly, x.cannotRepublish),
		released: t.Liveness("file-released",
			"The content of a deleted file, attachment or document leaves the disks when it has left the trash or, without a trash, after five minutes."),

		byOp: map[decode.Key]*upload{}, byRequest: map[*model.Request]*fetch{},
	}
	return apps.Oracle{OnAnyReply: o.onReply, Finish: o.finish}
}

func (o *oracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	at := max(e.Key.At, 1)
	switch r.Kind {
	case "offer_file", "add_attachment", "add_image":
		o.onWrite(at, r, reply.Status)
	case "keep_file":
		if reply.Status == step.Accepted {
			o.announced = append(o.announced, holder{r, at})
		}
	case "ingest_file":
		o.onIngested(at, r, apps.As[apps.Values](reply.Body))
	case "fetch_file", "fetch_attachment", "fetch_image":
		if reply.Status == step.Shown {
			o.onFetched(at, r, apps.As[apps.Values](reply.Body))
		}
		if reply.Status == step.Denied && r.DenialCode == step.DenyLimit {
			o.checkLimit(at, r)
		}
	}
}

func (o *oracle) add(at time.Duration, r *model.Request, id decode.Key, size int) *upload {
	op := o.History.Ops[id]
	if op == nil || size == 0 {
		return nil
	}
	u := &upload{Request: r, op: op, elements: []apps.ID{model.ElementOf(op, 0)}, size: size, holders: []holder{{r, at}}}
	o.uploads = append(o.uploads, u)
	o.byOp[id] = u
	return u
}

func dataOf(r *model.Request) []byte { return apps.As[[]byte](apps.As[apps.Values](r.Body)["data"]) }

func (o *oracle) onWrite(at time.Duration, r *model.Request, status step.Status) {
	if status == step.Durable && o.byOp[r.Op] != nil && o.persistent(r) {
		o.byOp[r.Op].durableAt = at
	}
	if status != step.Accepted {
		return
	}
	u, fields := o.add(at, r, r.Op, len(dataOf(r))), apps.As[apps.Values](r.Body)
	for _, container := range []string{"room", "message", "document"} {
		if u != nil && fields.Has(container) {
			u.elements = append(u.elements, fields.Element(container))
		}
	}
	if u != nil && r.Kind == "add_image" {
		u.images = []string{fmt.Sprintf("sha256:%x", sha256.Sum256(dataOf(r)))}
	}
}

func (o *oracle) onIngested(at time.Duration, r *model.Request, got apps.Values) {
	durable := apps.As[apps.Values](r.Body).Bool("durable")
	o.awaiting = slices.DeleteFunc(o.awaiting, func(x *model.Request) bool { return x == r })
	if got.Text("state") == "running" && durable {
		o.awaiting = append(o.awaiting, r)
	}
	if got.Text("state") != "done" || !o.persistent(r) {
		return
	}
	const keptBytes, overhead = 8 << 20, 64
	var images []string
	size := 0
	for _, image := range got.Maps("images") {
		n := int(image.Int("size"))
		if n > 0 && size+n+overhead*len(got.Maps("images")) <= keptBytes {
			images = append(images, image.Text("src"))
			size += n
		}
	}
	document := got.Element("document")
	u := o.add(at, r, apps.CreatorOf(document[:]), size)
	if u == nil {
		return
	}
	u.images = images
	if durable {
		u.durableAt = at
	}
}

// fetchedBy returns the element whose content a request fetches. For an image that several users have added, that is the last.
func (o *oracle) fetchedBy(r *model.Request) apps.ID {
	field := map[string]string{"fetch_file": "file", "fetch_attachment": "attachment", "fetch_image": "document"}[r.Kind]
	added := o.additionsOf(r)
	if len(added) > 0 {
		return added[len(added)-1].elements[0]
	}
	return apps.As[apps.Values](r.Body).Element(field)
}

// additionsOf returns the uploads by add_image of the image that a request fetches.
func (o *oracle) additionsOf(r *model.Request) (all []*upload) {
	fields := apps.As[apps.Values](r.Body)
	for _, u := range o.uploads {
		if u.Kind == "add_image" && u.images[0] == fields.Text("src") && u.elements[1] == fields.Element("document") {
			all = append(all, u)
		}
	}
	return all
}

func (o *oracle) onFetched(at time.Duration, r *model.Request, got apps.Values) {
	x := o.byRequest[r]
	if x == nil {
		x = &fetch{Request: r, element: o.fetchedBy(r)}
		o.byRequest[r] = x
		o.fetches = append(o.fetches, x)
	}
	if got.Text("state") == "running" {
		return
	}
	x.endedAt = at
	x.done = got.Text("state") == "done"
	x.sum = sha256.Sum256(apps.As[[]byte](got["data"]))
	x.reason = got.Text("reason")
	x.why = got.Text("why")
}

func (o *oracle) finish(f *apps.Facts, end sim.End) {
	for _, h := range o.announced {
		file := apps.As[apps.Values](h.Body).Element("file")
		u := o.byOp[apps.CreatorOf(file[:])]
		if u != nil {
			u.holders = append(u.holders, h)
		}
	}
	e, fetched := o.newEnding(f, end), 0
	for _, x := range o.fetches {
		if x.done {
			fetched++
			o.checkIntegrity(x)
		}
		e.checkOutcome(x)
	}
	if fetched > 0 {
		o.Metric("files fetched", float64(fetched), "")
	}
	if len(o.uploads)+len(o.awaiting) > 0 {
		e.checkStorage()
	}
}
