about: Chunks take the connection that carries a call, so voice waits for their turns in its congestion window.
file: node/internal/flow/classes.go
find: "fileTurn | noVoice"
replace: "fileTurn"
scenario: checkers/mutants/scenarios/photo-in-a-call.yaml
caught_by: assertions
says: audio
silent: [policy, convergence]
