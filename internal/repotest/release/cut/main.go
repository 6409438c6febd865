// Command cut finishes a release's folder. scripts/snapshot-release.sh runs it.
//
// It stores the release's Go examples, rewrites the one snapshot of the Go API, and removes the files that an earlier release has.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/api"
	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: cut SOURCE FOLDER, with a checkout of the release and the release's folder")
	}
	err := cut(os.Args[1], filepath.Clean(os.Args[2]))
	if err != nil {
		log.Fatal(err)
	}
}

func cut(source, dir string) error {
	releases := filepath.Dir(dir)
	earlier, err := snapshot.Folders(releases)
	if err != nil {
		return err
	}
	if earlier[len(earlier)-1] != dir {
		return fmt.Errorf("%s is not the newest release, whose source must give the snapshot of the Go API", dir)
	}
	earlier = earlier[:len(earlier)-1]

	pages, err := readManual(source)
	if err != nil {
		return err
	}
	examples, err := collectExamples(source, pages)
	if err != nil {
		return err
	}
	hasSameExamples := func(other string) bool {
		archive, _ := os.ReadFile(filepath.Join(other, snapshot.ExamplesFile)) // it may have none
		return bytes.Equal(archive, examples.Bytes())
	}
	if !slices.ContainsFunc(earlier, hasSameExamples) {
		err = os.WriteFile(filepath.Join(dir, snapshot.ExamplesFile), examples.Bytes(), 0o644)
		if err != nil {
			return err
		}
	}
	err = writeAPI(source, releases, pages)
	if err != nil {
		return err
	}
	return snapshot.RemoveDuplicates(dir, earlier)
}

// writeAPI declares the listed names and those of all releases' examples, as the source has them.
func writeAPI(source, releases string, pages map[string]string) error {
	archives, err := filepath.Glob(filepath.Join(releases, "*", snapshot.ExamplesFile))
	if err != nil {
		return err
	}
	var examples []api.Examples
	var sources [][]byte
	for _, file := range archives {
		archive, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		e := api.ParseExamples(archive)
		examples, sources = append(examples, e), append(sources, e.Sources()...)
	}
	module, err := api.Load(source, sources...)
	if err != nil {
		return err
	}
	listFile := filepath.Join(releases, snapshot.ShownFile)
	list, err := os.ReadFile(listFile)
	if err != nil {
		return err
	}
	shown, err := module.ParseShown(string(list))
	if err != nil {
		return fmt.Errorf("%s:\n%w", listFile, err)
	}
	for _, e := range examples {
		err = errors.Join(err, shown.AddExamples(e))
	}
	for _, page := range slices.Sorted(maps.Keys(pages)) {
		for _, name := range shown.Lacks(pages[page]) {
			err = errors.Join(err, fmt.Errorf("%s shows %s: add it to %s", page, name, listFile))
		}
	}
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(releases, snapshot.APIFile), shown.Snapshot(), 0o644)
}
