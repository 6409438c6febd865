// Package release is the release guard: it checks that what a released commit offered still works. Only tests import it.
//
// Each release has a folder in testdata, written by scripts/snapshot-release.sh; package snapshot names its entries. The script
// compiles this package against the released source, so the package may use only API that the newest release has.
package release
