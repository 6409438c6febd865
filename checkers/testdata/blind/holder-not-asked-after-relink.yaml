about: "A holder of a file, such as its author, loses its disk and links again to the other holders. They do not ask for its boot id, so they never notice the loss. Its copy is not repaired, and a further failure can lose the file."
file: node/internal/content/watch.go
find: "\t\t\tw.answered = false\n"
replace: ""
