// Package ingestion turns a file into a Document of the editor (INGEST-1). The host's device parses it in the sandbox, and
// the node then signs as many operations as the document needs. A restart ends that without a reply.
//
// A host with a device serves up to 16 ingest_file requests at once. It replies "state: running", and then one of these:
//
//   - state: done, with document, format, images, notes and ops. The whole document is written.
//   - state: refused, with reason and why. Nothing is written.
//   - state: failed, with reason, why and ops. Those operations are written, and hold the start of the document.
//
// A failure's reason is "compute" (no device), "session" (another user signed in) or a denial's code. With "durable", it is
// "not-found" if the document is deleted or invalidated before its images are durable. A restart leaves the document's
// start, without a reply. The checkers take the parser's output as given.
package ingestion
