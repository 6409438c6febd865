about: A document's subgraph lists its vertices in reverse.
file: node/internal/apps/editor/views.go
find: "vertices = append(vertices, kit.Object{\"vertex\": e, \"type\": vertexType, \"text\": text})"
replace: "vertices = append([]kit.Object{{\"vertex\": e, \"type\": vertexType, \"text\": text}}, vertices...)"
scenario: editor-day
caught_by: nothing
