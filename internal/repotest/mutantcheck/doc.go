// Package mutantcheck tests that every mutant in checkers/mutants still applies to the source and type-checks. That takes seconds,
// where building them all takes most of an hour. It also checks the lists of defences beside them. It holds tests only.
package mutantcheck
