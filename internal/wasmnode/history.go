package wasmnode

import (
	"context"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

// Commit is a commit of the git repository of the current folder.
type Commit struct{ Hash, Subject string }

// History returns the revision from, and then the commits up to the revision to that change what a node is compiled from,
// oldest first. Of a merge it follows the first parent, so the merge stands for its branch. Either end may be a release.
func History(from, to string) ([]Commit, error) {
	first, err := gitrepo.Resolve(context.Background(), "", from)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", from, err)
	}
	last, err := gitrepo.Resolve(context.Background(), "", to)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", to, err)
	}
	_, err = git("", "merge-base", "--is-ancestor", first, last)
	if err != nil {
		return nil, fmt.Errorf("%s is not an ancestor of %s", from, to)
	}
	const format = "--format=%H %s"
	start, err := git("", "log", "--no-show-signature", "--max-count=1", format, first, "--")
	if err != nil {
		return nil, err
	}
	args := []string{"log", "--no-show-signature", "--first-parent", "--reverse", format, first + ".." + last, "--"}
	for _, root := range sourceRoots {
		args = append(args, ":(top)"+root)
	}
	for _, ignored := range []string{browserDir + "/**", "**/*_test.go", "**/testdata/**"} { // as in isSourceFile
		args = append(args, ":(top,exclude,glob)"+ignored)
	}
	changes, err := git("", args...)
	if err != nil {
		return nil, err
	}
	var commits []Commit
	for line := range strings.Lines(string(start) + string(changes)) {
		hash, subject, _ := strings.Cut(strings.TrimSpace(line), " ")
		commits = append(commits, Commit{hash, subject})
	}
	return commits, nil
}
