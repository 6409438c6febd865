// Package sample is what TestBrokenEditsAreFound edits.
package sample

import "strconv"

func double(n int) int { return 2 * n }

func text(n int) string { return strconv.Itoa(n) }
