// Package mutants tests the checkers and the generator with mutants: known bugs, each of which a predicted checker must catch.
package mutants
