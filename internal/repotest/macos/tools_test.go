// Package macos tests that the Makefile and the scripts need only what a Mac has: Bash 3.2 and BSD tools. It stands in for a
// Mac with stub tools, and contains only tests.
package macos

import (
	"slices"
	"strings"
)

// options are those of a tool that mean the same on macOS and on Debian.
type options struct {
	letters string   // as for getopt: a colon follows a letter that takes a value
	words   []string // options that are written whole
}

// systemTools are the programs that the scripts may take from the system. Before you add a tool or an option, find it in the
// manual pages of both systems.
var systemTools = map[string]options{
	"awk":     {letters: "F:v:"},
	"cat":     {},
	"chmod":   {},
	"cksum":   {},
	"cmp":     {letters: "s"},
	"cp":      {letters: "Rr"},
	"cut":     {letters: "d:f:"},
	"dirname": {},
	"find":    {words: []string{"-exec", "-name", "-o", "-prune", "-type"}},
	"getconf": {},
	"grep":    {letters: "EFf:hqsvx"},
	"gzip":    {letters: "9", words: []string{"--no-name", "--stdout"}},
	"head":    {letters: "n:"},
	"id":      {letters: "u"},
	"ln":      {letters: "s"},
	"ls":      {},
	"mkdir":   {letters: "p"},
	"mktemp":  {letters: "d"},
	"mv":      {},
	"od":      {letters: "A:N:j:t:v"},
	"paste":   {letters: "d:s"},
	"rm":      {letters: "fr"},
	"sed":     {letters: "En"},
	"shasum":  {letters: "a:"},
	"sort":    {letters: "nru"},
	"tail":    {letters: "n:"},
	"tar":     {letters: "C:cf:xz"},
	"tee":     {},
	"touch":   {},
	"tr":      {letters: "d"},
	"uname":   {letters: "ms"},
	"xargs":   {letters: "0n:"},
}

// builtins are the commands of Bash 3.2 whose options have grown since.
var builtins = map[string]options{
	"declare": {letters: "airx"},
	"export":  {},
	"local":   {letters: "airx"},
	"read":    {letters: "a:d:r"},
	"wait":    {},
}

// uncheckedCommands may have any option.
var uncheckedCommands = slices.Concat(
	strings.Fields(": [ cd command compgen continue echo exec exit printf pwd return set shift source trap true unset"), // builtins
	strings.Fields("git go make node npm"),           // the manual asks for them
	strings.Fields("apt-get ldconfig open xdg-open"), // each runs only on the system that has it
)

// firstUnknown returns the first of the arguments that is an option which o lacks, or "".
func (o options) firstUnknown(args []string) string {
	for _, arg := range args {
		if arg == "--" {
			break
		}
		if strings.HasPrefix(arg, "-") && !o.has(arg) {
			return arg
		}
	}
	return ""
}

// has reports whether o has all the options in one argument.
func (o options) has(arg string) bool {
	if slices.Contains(o.words, arg) {
		return true
	}
	for _, letter := range arg[1:] {
		if strings.Contains(o.letters, string(letter)+":") {
			return true // the rest is its value
		}
		if !strings.ContainsRune(o.letters, letter) {
			return false
		}
	}
	return true
}
