package catalog

import "github.com/lifegraph-os/lgos-sim/scenarios/workload"

// inboxDay covers APP-CHAT.
func inboxDay() Scenario {
	s := appDay("inbox-day", "Users read, answer and attach files in chat. Unread counts must be exact, also for messages that a partition delays.", "chat", 72)
	// The hosts with a device get a workload of their own, so that they have users at any number of nodes.
	s.Work[0].Spec = &workload.Apps{Groups: []string{"owners", "people", "temps", "guests"}, Apps: []string{"chat"}, Operations: 72, Users: 12, Final: finalShare}
	s.Work = append(s.Work, Work{Spec: &workload.Apps{Groups: []string{"remote"}, Apps: []string{"chat"}, Operations: 24, Agents: true, Claim: true, Final: finalShare}})
	return s
}
