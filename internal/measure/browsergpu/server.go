package browsergpu

import (
	"crypto/rand"
	_ "embed"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// page holds the bundle of node/browser/jobs/bench.ts. TestPageIsCurrent writes it.
//
//go:embed page.html
var page []byte

// maxOutput is above the output of every kernel.
const maxOutput = 2 * gpu.MaxBuffer

// server gives the page a program in answer to each report.
type server struct {
	url      string      // of the page; its path is secret, so that no other local process can answer
	programs chan []byte // holds at most the one program that is being run
	reports  chan report
	http     *http.Server
}

func listen() (*server, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	path := "/" + rand.Text() + "/"
	mux := http.NewServeMux()
	s := &server{
		url:      "http://" + listener.Addr().String() + path, // a loopback address is a secure context, which WebGPU requires
		programs: make(chan []byte, 1),
		reports:  make(chan report),
		http:     &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute},
	}
	mux.HandleFunc("GET "+path+"{$}", servePage)
	mux.HandleFunc("POST "+path+"next", s.exchange)
	go s.http.Serve(listener)
	return s, nil
}

func (s *server) close() { s.http.Close() }

func servePage(w http.ResponseWriter, _ *http.Request) {
	// An isolated page has a clock of 5 µs, not 100.
	w.Header().Set("Cross-Origin-Opener-Policy", "same-origin")
	w.Header().Set("Cross-Origin-Embedder-Policy", "require-corp")
	w.Write(page)
}

func (s *server) exchange(w http.ResponseWriter, request *http.Request) {
	r := parseReport(request.URL.Query().Get("report"))
	r.agent = request.UserAgent()
	var err error
	r.output, err = io.ReadAll(http.MaxBytesReader(w, request.Body, maxOutput))
	if err != nil {
		r.Error = "reading the page's output: " + err.Error()
	}
	select {
	case s.reports <- r:
	case <-request.Context().Done():
		return
	}
	select {
	case program := <-s.programs:
		w.Write(program)
	case <-request.Context().Done():
	}
}

// encode is the inverse of decode in node/browser/jobs/bench.ts.
func encode(s *submission.Submission) ([]byte, error) {
	text, err := json.Marshal(s.Commands)
	if err != nil {
		return nil, fmt.Errorf("encoding a submission: %w", err)
	}
	message := make([]byte, 4+len(text)+s.UploadSize)
	binary.LittleEndian.PutUint32(message, uint32(len(text)))
	copy(message[4:], text)
	s.Fill(message[4+len(text):])
	return message, nil
}

// report is a Report of node/browser/jobs/bench.ts.
type report struct {
	Adapter      string            `json:"adapter"`
	Software     bool              `json:"software"`
	Milliseconds float64           `json:"milliseconds"`
	Error        string            `json:"error"`
	Phases       submission.Phases `json:"phases"`

	agent  string
	output []byte
}

func parseReport(text string) (r report) {
	err := json.Unmarshal([]byte(text), &r)
	if err != nil {
		r.Error = "the page's report is malformed: " + err.Error()
	}
	return r
}
