about: A listener hears a byte of each frame's header. That counts even if the speaker's host is later retired.
file: node/internal/apps/messenger/voice.go
find: "audio: plaintext[voiceHeader:]"
replace: "audio: plaintext[voiceHeader-1:]"
scenario: checkers/mutants/scenarios/retired-speaker.yaml
seeds: 1
caught_by: convergence
property: convergence/voice-integrity
silent: [policy, delivery, durability]
