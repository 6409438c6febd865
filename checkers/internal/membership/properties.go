package membership

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// overlayProperties are what the overlay checker verifies (NET-1, SEC-5; I9).
type overlayProperties struct {
	liveConnections, distinctNeighbours, activeViewSize, passiveViewSize *report.Property
	fixedLinks                                                           *report.Property
	connectivity, failureDetection, leafRejoins                          *report.Property
	symmetricViews, activeViewsFill, passiveViewsFill, stableViews       *report.Property

	byzantineBridges *report.Excuse
}

func declareOverlayProperties(t *report.Table) overlayProperties {
	byzantineBridges := t.Excuse("byzantine-bridges", "a leaf's bridges lead only to Byzantine hosts and other leaves")
	return overlayProperties{
		byzantineBridges: byzantineBridges,
		liveConnections: t.Safety("live-connections",
			"A node adds a peer to an active view only over an open connection to that peer."),
		distinctNeighbours: t.Safety("distinct-neighbours",
			"An active view contains no peer twice."),
		activeViewSize: t.Safety("active-view-size",
			"An active view never exceeds its configured size."),
		passiveViewSize: t.Safety("passive-view-size",
			"No passive view exceeds its configured size."),
		connectivity: t.Liveness("connectivity",
			"Once the network has settled, the honest hosts of a space are connected through honest hosts.", byzantineBridges),
		fixedLinks: t.Safety("fixed-links",
			"Under a fixed topology, honest hosts are neighbours only along its links, and along all of them once the network has settled."),
		failureDetection: t.Liveness("failure-detection",
			"A node removes a crashed peer from its active view in time."),
		leafRejoins: t.Liveness("leaf-rejoins",
			"A host that has left the mesh because of a slow link rejoins it in time, whatever its peers do."),
		symmetricViews: t.Conformance("symmetric-views",
			"On an undisturbed link, an active view entry is one-sided for no longer than a round trip can take."),
		activeViewsFill: t.Conformance("active-views-fill",
			"Once the network has settled, active views have on average at most one free slot."),
		passiveViewsFill: t.Conformance("passive-views-fill",
			"Once the network has settled, shuffles have filled passive views to three quarters of the expected size."),
		stableViews: t.Conformance("stable-views",
			"Without faults or Byzantine hosts, settled active views lose on average at most about one neighbour per cycle."),
	}
}

// eclipseProperties are what the eclipse checker verifies (SEC-5; I17).
type eclipseProperties struct{ eclipseRate *report.Property }

func declareEclipseProperties(t *report.Table) eclipseProperties {
	return eclipseProperties{
		eclipseRate: t.Safety("eclipse-rate",
			"The share of honest hosts with no honest connection is not significantly above "+
				"the chance that all anchors are Byzantine."),
	}
}

// Reasons for which several properties skip a case.
const (
	skipUnsettled = "network not settled"
	skipFault     = "fault open"
)
