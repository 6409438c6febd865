about: "With the full-text index, two elements share a word. After a search has indexed them, one is deleted or edited to lose it. A search for the word no longer finds the other element."
file: node/graph/fulltext.go
find: "if len(m.elements) == 0 {"
replace: "if len(m.elements) <= 1 {"
