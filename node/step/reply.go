package step

// MaxReplyDepth is how deeply arrays and maps may nest in the body of a Reply. The view of a document takes two levels for
// each container, so a client's decoder needs more than the usual default of 32.
const MaxReplyDepth = 64
