package checkers

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Truth is the ground truth of a run: what the builder of a scenario knows and no node does. It says which hosts are
// honest, and holds the parameters from which the checkers compute every deadline and bound.
// Its fields are those of [truth.Truth]:
//
//	go doc github.com/lifegraph-os/lgos-sim/checkers/internal/truth.Truth
type Truth = truth.Truth

// Host is the ground truth about one host.
type Host = truth.Host

// Release describes the code that a host runs in one boot.
type Release = truth.Release

// Limits holds the tunable limits that one build of the node declares.
type Limits = truth.Limits

// DeclareLimits returns the limits of a build that declares some values by name. The others are those of v0.2.
func DeclareLimits(values map[string]int) *Limits { return truth.DeclareLimits(values) }

// LowerLimits returns a build's limits after a scenario has lowered some, by name.
func LowerLimits(l *Limits, values map[string]int) *Limits { return truth.LowerLimits(l, values) }

// SetLimits makes some limits those of this build, and fills in the figures of t that follow from them. It needs t.Views.Active
// and t.Views.Passive.
func SetLimits(t *Truth, l *Limits) { truth.SetLimits(t, l) }

// AddLeafSearch extends the deadlines of a run in which all of a leaf's bridges may be Byzantine. It needs the hosts, their contacts
// and the placements.
func AddLeafSearch(t *Truth) { t.Views.LeafSearch = truth.Index{Truth: t}.LeafSearch() }

// Gap names something that a released build lacks or gets wrong. See Release.Has.
type Gap = truth.Gap

// The gaps that limit what a scenario can ask of a released build.
const (
	NoDenialCodes   = truth.NoDenialCodes
	NoFreivalds     = truth.NoFreivalds
	SignInPanics    = truth.SignInPanics
	FloodsSlowLinks = truth.FloodsSlowLinks
	NoReadOnlyViews = truth.NoReadOnlyViews
)

// Reassembler lets an observer of events see the fragmented frames of protocol 4 whole, independently of the node's codec.
type Reassembler = decode.Reassembler

// Launch is what a host's launcher started in one boot.
type Launch = truth.Launch

// PublishedFile is a file of the static host, with the time of its publication.
type PublishedFile = truth.PublishedFile

// Artefact is a file that a launcher may start, and the code that it stands for.
type Artefact = truth.Artefact

// MinimumCut is the kind of the entry in Truth.Faults that stands for the partition that a minimum version causes.
const MinimumCut = truth.MinimumCut

// DescribeRelease names a release as messages do: "this build", "release 2" or the name of a compiled build.
func DescribeRelease(r Release) string { return truth.Describe(r) }

// ReleaseName returns the name of a released commit, such as v0.1 for 4c0cc62. It returns any other build unchanged.
func ReleaseName(build string) string { return truth.ReleaseName(build) }

// Cut is a fault that disturbs the traffic between some hosts for a time.
type Cut = truth.Cut

// Space is one space of the run with its founding operation.
type Space = truth.Space

// Placement names the beacons of a space and their quorums.
type Placement = truth.Placement

// Priority describes the priority subgraph of a space.
type Priority = truth.Priority

// Reserve describes the spare beacons of a space.
type Reserve = truth.Reserve

// Text is a text whose final content is known in advance.
type Text = truth.Text

// NetFigures are the network's latencies, loss rate and timeouts in the absence of faults.
type NetFigures = truth.NetFigures

// NodeFigures are the periods and limits that nodes were configured with.
type NodeFigures = truth.NodeFigures

// ViewFigures are the parameters of the membership protocol.
type ViewFigures = truth.ViewFigures

// SignalFigures describe the signaling services and relays.
type SignalFigures = truth.SignalFigures

// BroadcastFigures are the parameters of the broadcast protocol.
type BroadcastFigures = truth.BroadcastFigures

// BootFigures are the limits of a paged boot.
type BootFigures = truth.BootFigures

// PullFigures are the parameters of set reconciliation.
type PullFigures = truth.PullFigures

// Measured is a whole distribution: the values, and how many there should have been.
type Measured = report.Measured
