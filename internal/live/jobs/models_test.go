package jobs

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

func TestModels(t *testing.T) {
	store, m := &modelstore.Store{Folder: t.TempDir()}, modelstore.Embedding()
	vocabulary, weights, absent := m.Files[0], m.Files[1], modelstore.Generation().Files[0]
	content := strings.Repeat("x", int(vocabulary.Size))
	for f, content := range map[modelstore.File]string{vocabulary: content, weights: "cut short"} {
		if err := os.MkdirAll(filepath.Dir(store.Path(m, f)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(store.Path(m, f), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		method, name string
		status       int
		says         string
	}{
		{"GET", vocabulary.SHA256, http.StatusOK, content},
		{"GET", weights.SHA256, http.StatusNotFound, "damaged copy of the model " + m.Name},
		{"GET", absent.SHA256, http.StatusNotFound, "run: lgos-sim models fetch text.generate --folder"},
		{"GET", m.Name + "/" + vocabulary.Path, http.StatusNotFound, ""},
		{"GET", "", http.StatusNotFound, ""},
		{"PUT", vocabulary.SHA256, http.StatusMethodNotAllowed, ""},
	} {
		w := httptest.NewRecorder()
		Models(store).ServeHTTP(w, httptest.NewRequest(c.method, ModelsPath+c.name, nil))
		if body := w.Body.String(); w.Code != c.status || !strings.Contains(body, c.says) || strings.Contains(body, store.Folder) {
			t.Errorf("%s %s: status %d, %.200q; want %d, %.200q", c.method, c.name, w.Code, body, c.status, c.says)
		}
	}
}
