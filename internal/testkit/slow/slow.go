// Package slow marks the tests and cases that go test -short leaves out, and that make test-all runs. They are the same on every
// commit. Each test that uses this package, or testing.Short, must be in tests.txt.
package slow

import "testing"

// Skip skips the test under -short.
func Skip(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("-short: make test-all runs this test")
	}
}

// Cases returns all the cases, or under -short the first and every n-th after it.
func Cases[T any](t testing.TB, n int, cases []T) []T {
	t.Helper()
	if !testing.Short() {
		return cases
	}
	var some []T
	for i := 0; i < len(cases); i += n {
		some = append(some, cases[i])
	}
	t.Logf("-short: running %d of %d cases; make test-all runs them all", len(some), len(cases))
	return some
}

// OnePer returns all the cases, or under -short the first one of each group.
func OnePer[T any, G comparable](t testing.TB, cases []T, group func(T) G) []T {
	t.Helper()
	if !testing.Short() {
		return cases
	}
	var some []T
	seen := map[G]bool{}
	for _, c := range cases {
		if !seen[group(c)] {
			some = append(some, c)
		}
		seen[group(c)] = true
	}
	t.Logf("-short: running %d of %d cases; make test-all runs them all", len(some), len(cases))
	return some
}
