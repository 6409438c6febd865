// Command fetch downloads the models of the jobs that its arguments name. It does what `lgos-sim models fetch` does, for
// scripts/setup.sh, which runs before lgos-sim is built.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
)

func main() {
	if err := fetch(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func fetch(names []string) error {
	store, err := modelstore.FromEnvironment("")
	if err != nil {
		return err
	}
	out := meter.NewTransferLog(os.Stdout)
	say := func(line string) { out.Notice("setup: " + line) }
	store.Observer = modelstore.Observer{Notice: say, Transfer: out.Transfer, Downloading: func(m modelstore.Model, f modelstore.File) {
		say(fmt.Sprintf("fetching %s of %s", f.Path, m.Name))
	}}
	for _, name := range names {
		m, err := modelstore.Find(name)
		if err != nil {
			return err
		}
		if err := store.Fetch(context.Background(), m); err != nil {
			return err
		}
	}
	return nil
}
