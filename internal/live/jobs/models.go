package jobs

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// ModelsPath is where a server mounts Models. A file's path is ModelsPath followed by its SHA-256 in hexadecimal.
const ModelsPath = "/models/"

// Models serves the files of the pretrained models that are in a store's folder. It never downloads one, and serves no
// other file. The tab verifies the hashes. An error's body is a sentence for the user, and names no path of the server.
func Models(store *modelstore.Store) http.Handler {
	mux := http.NewServeMux()
	owners := map[modelstore.File][]modelstore.Model{} // the sizes of Whisper share files
	for _, m := range modelstore.OfJobs() {
		for _, f := range m.Files {
			owners[f] = append(owners[f], m)
		}
	}
	for f, models := range owners {
		mux.HandleFunc("GET "+ModelsPath+f.SHA256, func(w http.ResponseWriter, r *http.Request) {
			present := slices.IndexFunc(models, func(m modelstore.Model) bool {
				_, err := os.Stat(store.Path(m, f))
				return err == nil
			})
			serveFile(w, r, store, models[max(present, 0)], f)
		})
	}
	return mux
}

func serveFile(w http.ResponseWriter, r *http.Request, store *modelstore.Store, m modelstore.Model, f modelstore.File) {
	w.Header().Set("Cache-Control", "no-store") // the tab keeps a file itself, once it has verified it
	refuse := func(problem string) {
		advice := fmt.Sprintf("lgos-sim models fetch %s --folder FOLDER, with the folder that it prints at its start", m.Job)
		http.Error(w, fmt.Sprintf("%s the model %s; on the server, run: %s", problem, m.Name, advice), http.StatusNotFound)
	}
	file, err := os.Open(store.Path(m, f))
	if errors.Is(err, fs.ErrPermission) {
		advice := "chmod -R a+rX FOLDER, with the folder of models that it prints at its start"
		http.Error(w, fmt.Sprintf("the server may not read the model %s; on the server, run: %s", m.Name, advice), http.StatusNotFound)
		return
	}
	if err != nil {
		refuse("the server does not have")
		return
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() || info.Size() != f.Size {
		refuse("the server has a damaged copy of")
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(w, r, "", info.ModTime(), file)
}
