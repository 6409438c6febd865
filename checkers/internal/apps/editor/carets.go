package editor

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Carets describes the requests about carets. They sign no operation, so they are no part of the projection.
func Carets() apps.App {
	request := func(required, optional apps.Fields) apps.Request {
		return apps.Request{
			RequestTraits: model.RequestTraits{ReadOnly: true}, MinSchema: changesSchema,
			Schema:       apps.Schema{Required: required, Optional: optional, Strict: true, ExactCase: true},
			Precondition: caretPrecondition,
		}
	}
	return apps.App{Name: "carets", NewOracle: newCaretOracle, Requests: map[string]apps.Request{
		"share_caret": request(apps.Fields{"document": apps.ElementID, "caret": apps.TextOf(0, 512)}, nil).Described(
			"Shows the readers of a document for 30 s where the user is in it, without an operation. Needs release 5.",
			apps.Meanings{"document": "the document", "caret": "up to 512 bytes that only clients interpret; an empty text withdraws the caret"}),
		"view_carets": request(nil, apps.Fields{"subscribe": apps.Boolean}).Described(
			"Shows the carets that other users have shared. Needs release 5.", apps.Meanings{"subscribe": "show the view again after every change"}),
	}}
}

// caretPrecondition only counts a subscription towards the host's limit. Whether a request is served depends on the host's state.
func caretPrecondition(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	if r.Subscribes {
		apps.FarFromViewLimit(f, r)
	}
	return "", false
}

// caret is what a client shares, or is shown.
type caret struct {
	space, user decode.Key
	document    apps.ID
	text        string
}

// sighting is the first reply that showed a caret.
type sighting struct {
	caret
	at time.Duration
	to *model.Request
}

type caretOracle struct {
	apps.Env
	asShared *report.Property

	sightings []sighting
	sighted   map[caret]bool
}

func newCaretOracle(env apps.Env, t *report.Table) apps.Oracle {
	o := &caretOracle{
		Env: env, sighted: map[caret]bool{},
		asShared: t.Safety("carets-as-shared", "A caret that is shown as a user's is one that this user has shared in that document."),
	}
	return apps.Oracle{OnReply: o.onReply, Finish: o.finish}
}

func (o *caretOracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	if r.Kind != "view_carets" || reply.Status != step.Shown {
		return
	}
	for _, shown := range apps.As[apps.Values](reply.Body).Maps("carets") {
		c := caret{r.Space, decode.ToKey(apps.As[[]byte](shown["user"])), shown.Element("document"), shown.Text("caret")}
		if !o.sighted[c] {
			o.sighted[c] = true
			o.sightings = append(o.sightings, sighting{c, e.Key.At, r})
		}
	}
}

func (o *caretOracle) finish(*apps.Facts, sim.End) {
	if len(o.sightings) == 0 {
		return
	}
	shared, known, interrupted := map[caret]bool{}, map[decode.Key]bool{}, map[decode.Key]bool{}
	for _, r := range o.History.Requests {
		known[r.Identity] = true
		interrupted[r.Identity] = interrupted[r.Identity] || r.HostDown
		if r.Kind == "share_caret" && r.FirstStatus != step.Denied {
			fields := apps.As[apps.Values](r.Body)
			shared[caret{r.Space, r.Identity, fields.Element("document"), fields.Text("caret")}] = true
		}
	}
	for _, x := range o.sightings {
		switch {
		case shared[x.caret]:
			o.asShared.Check()
		case !known[x.user] || !o.History.Identities[x.user]:
			o.asShared.Skip("the user's requests are not known")
		case interrupted[x.user]: // a recording may lack the last requests before a crash
			o.asShared.Skip("host down")
		default:
			o.asShared.Check()
			o.asShared.Fail(apps.OnRequest(x.at, x.to), "host %d showed the caret %.40q of user %.6x in document %.6x, which that user never shared",
				x.to.Host, x.text, x.user, x.document)
		}
	}
}
