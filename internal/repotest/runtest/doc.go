// Package runtest has the tests that need whole runs to check a package on which package scenarios depends. In that package's
// own folder, such a test would make Go compile everything in between again, and link one more large binary. It contains
// only tests.
package runtest
