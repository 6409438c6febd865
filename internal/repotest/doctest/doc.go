// Package doctest tests the README and docs/: it runs their commands, compares their excerpts with the source, and follows
// their links. It holds tests only.
//
// These are the kinds of code block:
//
//   - "console": A page's blocks run in order, with bash, in an empty folder (the tutorial's in a copy of the repository).
//     A command after "$ " must exit with 0, or as a comment like "# exits 1" says. Its output must match; … matches any
//     text, or alone any lines.
//   - "sh": Not run. Its lgos-sim commands, flags, scenarios and make targets must exist.
//   - "yaml title=FILE": Written to that file, which a later "console" block must use.
//   - "go from=PATH", and so for other languages: Must be an excerpt of that file.
//   - "text", "mermaid": Not checked.
package doctest
