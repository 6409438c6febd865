about: An excerpt that no longer follows the journal is still shown after the gaps are filled.
file: node/excerpt.go
find: '			n.replaceExcerpt(x)'
replace: '			_ = n.replaceExcerpt'
scenario: offline-reload
caught_by: convergence
silent: [policy, no-framing]
