package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of removals, departures and applications.
const (
	DevicesReturn        Gap = "devices-return"
	LeavesUnsynced       Gap = "leaves-unsynced"
	UntitledRooms        Gap = "untitled-rooms"
	WritesIntoArchive    Gap = "writes-into-archive"
	ReordersLateEdits    Gap = "reorders-late-edits"
	DeniesWhileResigning Gap = "denies-while-resigning"
	ResignsPastQuota     Gap = "resigns-past-quota"
	DeniesDelegations    Gap = "denies-delegations"
	EndlessImports       Gap = "endless-imports"
	SignsWhileLinking    Gap = "signs-while-linking"

	AppointsWhileDemoting Gap = "appoints-while-demoting"
)

func defectsOfLeaving() []KnownGap {
	rows := []KnownGap{
		{
			Gap: DevicesReturn, Build: released.V04, FixedIn: released.V05,
			What:       "revokes a user without its linked devices, which return with the next grant",
			Properties: []string{"policy/devices-revoked"},
			Instead:    "They have no rights until then.",
		},
		{
			Gap: LeavesUnsynced, Build: released.V04, FixedIn: released.V05,
			What:       "leaves a space or room without fetching its user's durable writes",
			Properties: []string{"policy/departure-keeps-work"},
			Instead:    "It answers at once.",
		},
		{
			Gap: DeniesWhileResigning, Build: released.V04, FixedIn: released.V05,
			What:       "denies a resigning owner what admins may do, and signs writes that the resignation forbids",
			Properties: []string{"policy/justified-denial", "convergence/no-write-on-denial"},
			Instead:    "Its other denials are justified.",
		},
		{
			Gap: ResignsPastQuota, Build: released.V05, FixedIn: released.V06,
			What:       "signs a resigning owner's write that exceeds the quota, and then denies it for lack of storage",
			Properties: []string{"convergence/no-write-on-denial"},
			Instead:    "No replica applies the write.",
		},
		{
			Gap: DeniesDelegations, Build: released.V05, FixedIn: released.V06,
			What:       "denies a delegation or a recall while it saves a resignation that revives a revocation",
			Properties: []string{"policy/justified-denial"},
			Instead:    "It accepts the request afterwards.",
		},
		{
			Gap: UntitledRooms, Build: released.V04, FixedIn: released.V05,
			What:       "denies a private room whose title exceeds the quota, but creates it",
			Properties: []string{"convergence/no-write-on-denial"},
			Instead:    "The room has no title.",
		},
		{
			Gap: WritesIntoArchive, Build: released.V04, FixedIn: released.V05,
			What:       "accepts messages and threads for an archived channel",
			Properties: []string{"convergence/invalid-requests-denied"},
			Instead:    "All replicas show them.",
		},
	}
	for _, build := range []string{released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: EndlessImports, Build: build, FixedIn: released.V05,
			What:       "does not end an import that is invalidated before its images are durable",
			Properties: []string{"convergence/file-becomes-durable"},
			Instead:    "Other imports end.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: ReordersLateEdits, Build: build, FixedIn: released.V05,
			What:       "reports an edit that it decrypts late after those that follow it",
			Properties: []string{"convergence/text-subscriptions"},
			Instead:    "It reports each once.",
		})
	}
	for _, build := range []string{released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: SignsWhileLinking, Build: build, FixedIn: released.V07,
			What:       "signs an operation that the link which it is saving forbids, and then denies it for lack of storage",
			Properties: []string{"convergence/no-write-on-denial"},
			Instead:    "No replica applies the operation.",
		}, KnownGap{
			Gap: AppointsWhileDemoting, Build: build, FixedIn: released.V07,
			What:       "signs an appointment that the demotion which it is saving forbids, and then denies it for lack of storage",
			Properties: []string{"convergence/no-write-on-denial"},
			Instead:    "No replica applies the appointment.",
		})
	}
	return rows
}
