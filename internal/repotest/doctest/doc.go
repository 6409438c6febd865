// Package doctest tests the README and docs/: it runs their commands, compares their excerpts with the source, and follows
// their links. It holds tests only. docs/contributing/testing.md describes the kinds of code block.
package doctest
