package trend

import (
	"bufio"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

// column is a place on the horizontal axis: a commit, a commit with uncommitted changes, or a result of an unknown commit.
type column struct {
	origin         // of its first result, but with the longest form of its commit
	Subject string // of the commit, if git knows it
	rank    int    // in git's history, from 1 for the oldest; 0 if git does not know it
}

// Label names the column.
func (c *column) Label() string {
	switch {
	case c.commit == "":
		return c.made.Format("Jan 2 15:04")
	case c.dirty:
		return c.commit[:7] + "+"
	}
	return c.commit[:7]
}

// Date returns when the column's first result was made.
func (c *column) Date() string { return c.made.Format("2006-01-02 15:04") }

// holds reports whether a result belongs in the column. A commit may be abbreviated.
func (c *column) holds(o origin) bool {
	if c.commit == "" || o.commit == "" {
		return c.commit == o.commit && c.made.Equal(o.made)
	}
	return c.dirty == o.dirty && (strings.HasPrefix(c.commit, o.commit) || strings.HasPrefix(o.commit, c.commit))
}

// columnsOf returns a column for each commit of the results, in the order of their first results.
func columnsOf(all []origin) (columns []*column) {
	for _, o := range slices.SortedStableFunc(slices.Values(all), func(a, b origin) int { return a.made.Compare(b.made) }) {
		i := indexOf(columns, o)
		if i < 0 {
			columns = append(columns, &column{origin: o})
		} else if len(o.commit) > len(columns[i].commit) {
			columns[i].commit = o.commit
		}
	}
	return columns
}

func indexOf(columns []*column, o origin) int {
	return slices.IndexFunc(columns, func(c *column) bool { return c.holds(o) })
}

// orderByHistory puts the columns that the repository knows into the order of its history, parents first, and returns their
// number. The others keep their places. Without git or a repository nothing moves.
func orderByHistory(ctx context.Context, repository string, columns []*column) (known int) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	var commits strings.Builder
	for _, c := range columns {
		if c.commit != "" {
			commits.WriteString(c.commit + "\n")
		}
	}
	cmd := gitrepo.Command(ctx, repository, "log", "--ignore-missing", "--stdin", "--date-order", "--reverse", "--no-show-signature", "--format=%H %s")
	cmd.Stdin = strings.NewReader(commits.String())
	out, err := cmd.Output()
	if err != nil {
		return 0
	}
	lines := bufio.NewScanner(strings.NewReader(string(out)))
	for rank := 1; lines.Scan(); rank++ {
		hash, subject, _ := strings.Cut(lines.Text(), " ")
		for _, c := range columns {
			if c.commit != "" && strings.HasPrefix(hash, c.commit) {
				c.rank = rank
				c.Subject = subject
			}
		}
	}
	ranked := slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return c.rank == 0 })
	slices.SortFunc(ranked, func(a, b *column) int { return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.Label(), b.Label())) })
	for i, c := range columns {
		if c.rank != 0 {
			columns[i] = ranked[known]
			known++
		}
	}
	return known
}
