about: An edit of a named version follows all that the node knows, so that the editor's next one counts its places in another text.
file: node/internal/api/graphapi/text.go
find: 'h.AuthorAt(r.Log.WithUpgrade(version), r,'
replace: 'h.AuthorAt(nil, r,'
scenario: demoted
caught_by: convergence
silent: [policy, compute]
