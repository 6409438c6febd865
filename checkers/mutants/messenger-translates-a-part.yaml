about: A node gives its device only the first second of an utterance, and sends that translation as the caption of the whole.
file: node/internal/apps/messenger/translation.go
find: m.host.RunJob(u.job, u.speech,
replace: m.host.RunJob(u.job, u.speech[:min(len(u.speech), speechBytesPerSecond)],
scenario: translated-call
seeds: 1
caught_by: convergence
property: convergence/caption-integrity
silent: [policy, agreement, delivery, durability]
