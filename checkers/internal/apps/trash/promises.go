package trash

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxScenes is how many deletions of containers a run checks, since each needs a state of its own.
const maxScenes = 32

// oracle checks the promises of the trash.
type oracle struct {
	apps.Env
	othersWork, listed *report.Property

	deletions  map[sim.HostID][]*model.Operation // that honest hosts signed for a request
	containers []containerDeletion
	listings   []listing
}

// containerDeletion is the deletion of a channel or a document, with the state in which its host signed it.
type containerDeletion struct {
	*model.Request
	op    *model.Operation
	scene func() (*apps.Scene, string)
}

// listing is a reply to view_trash that shows the whole trash.
type listing struct {
	*model.Request
	at       time.Duration
	isAdmin  bool
	elements []apps.ID
}

func newOracle(env apps.Env, t *report.Table) apps.Oracle {
	o := &oracle{
		Env: env, deletions: map[sim.HostID][]*model.Operation{},
		othersWork: t.Safety("others-work-stays", "A plain member cannot delete a channel or a document in which its node has seen others write."),
		listed:     t.Safety("deleted-in-trash", "What a user deleted is in that user's trash until it is restored or erased, or its retention ends."),
	}
	return apps.Oracle{OnAnySigned: o.onSigned, OnReply: o.onReply, Finish: o.finish}
}

func (o *oracle) onSigned(e *sim.Event, r *model.Request, signed *model.Operation) {
	space := o.History.SpaceByID[r.Space] // nil if the node has signed for a request that names no space
	if space == nil || space.MayBeBeforeUpgrade(signed) {
		return
	}
	changes := signed.Changes()
	if len(changes) != 1 || changes[0].Code != model.DeleteElement {
		return
	}
	o.deletions[r.Host] = append(o.deletions[r.Host], signed)
	creation := o.History.Ops[apps.CreatorOf(changes[0].Element[:])]
	switch {
	case creation == nil || changes[0].Element != model.ElementOf(creation, 0) || !space.CreatesContainer(creation):
	case len(o.containers) == maxScenes:
		o.othersWork.Skip(apps.SkipSampled)
	default:
		o.containers = append(o.containers, containerDeletion{r, signed, o.CaptureScene(e, r.Space)})
	}
}

func (o *oracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	if reply.Status != step.Shown || r.Subscribes {
		return
	}
	view := apps.As[apps.Values](reply.Body)
	items, role := view.Maps("items"), view.Text("role")
	if !view.Bool("enabled") || int64(len(items)) != view.Int("total") {
		return
	}
	x := listing{Request: r, at: e.Key.At, isAdmin: role == "admin" || role == "owner"}
	for _, item := range items {
		x.elements = append(x.elements, item.Element("element"))
	}
	o.listings = append(o.listings, x)
}

func (o *oracle) finish(f *apps.Facts, _ sim.End) {
	for _, x := range o.containers {
		o.checkOthersWork(x)
	}
	for _, x := range o.listings {
		for _, deletion := range o.deletions[x.Host] {
			if deletion.Signer == x.Identity && f.History.RequestOf(deletion).Space == x.Space && f.OwnEarlierWrite(deletion, x.Request) {
				o.checkListed(f, x, deletion)
			}
		}
	}
}

func (o *oracle) checkOthersWork(x containerDeletion) {
	s, skip := x.scene()
	if skip != "" {
		o.othersWork.Skip(skip)
		return
	}
	o.othersWork.Check()
	why := s.TakesOthersWork(x.op.Changes()[0].Element)
	if why != "" {
		o.othersWork.Fail(apps.OnRequest(x.op.At, x.Request).Space(x.Space).Ops(x.op.ID),
			"host %d signed operation %s for a member's request %d (%s), but %s", x.Host, x.op, x.ID, x.Kind, why)
	}
}

// checkListed checks that a listing has what its user deleted before on the same host. It goes by requests and true time.
func (o *oracle) checkListed(f *apps.Facts, x listing, deletion *model.Operation) {
	e, space := deletion.Changes()[0].Element, o.History.SpaceByID[x.Space]
	made := f.Created[e]
	if made == nil || !goesToTrash(f, made) || !x.isAdmin && made.Op.User != x.Identity {
		return
	}
	mayHaveExpired := func(d *model.Operation) bool {
		return !d.Honest || space.MayLeaveTrash(d.At, x.at) || space.ClocksMayEndRetention(x.at)
	}
	mayLoseRole := made.Op.User != x.Identity && space.MayHaveVoidOps() && space.HasRole(x.Identity, model.RoleAdmin, x.at) != model.Yes
	switch {
	case f.MayBeRestored(e, deletion, x.Request), made.Op.MayBeErasedEarly(): // the promise has ended
	case len(space.Upgrades()) > 0 && slices.ContainsFunc(f.Deletions[e], space.MayBeBeforeUpgrade):
		o.listed.Skip("it was also deleted before an upgrade")
	case space.MayBeDevice(x.Identity, x.at):
		o.listed.Skip("its key has since become another user's linked device")
	case made.Op.IsDerived() && len(f.Deletions[e]) > 1: // it went with a source, and only that can bring it back
	case f.History.HasEffect(deletion, x.Host, x.at) != model.Yes || mayLoseRole:
		o.listed.Skip(apps.SkipMaybeVoid)
	case space.HasCheckpoints() && slices.ContainsFunc(f.Deletions[e], mayHaveExpired),
		slices.ContainsFunc(made.Op.Schedules(), mayHaveExpired): // as a part of something that was deleted earlier
		o.listed.Skip("the retention may have ended")
	default:
		o.listed.Check()
		if !slices.Contains(x.elements, e) {
			o.listed.Fail(apps.OnRequest(x.at, x.Request).Space(x.Space).Ops(deletion.ID).Known(space.ClockDefect()),
				"host %d showed the trash for request %d without %s %.6x, which its user deleted at %v", x.Host, x.ID, made.Type, e, deletion.At)
		}
	}
}

// goesToTrash reports whether an element is an application's vertex of a type that can be restored.
func goesToTrash(f *apps.Facts, made *apps.Creation) bool {
	ofChat := slices.Contains([]string{"Channel", "Thread", "Message"}, made.Type)
	return !made.Relation && model.GoesToTrash(made.Type) && (ofChat || f.History.Vocabulary.SchemaOf(made.Op.Kind) >= apps.AppSchema)
}
