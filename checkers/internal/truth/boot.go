package truth

import "time"

// BootFigures are the limits of a boot from release 4 on. With zero Records, the driver may pass whole disks, and boots are
// only measured.
type BootFigures struct {
	Records, Bytes int           // the limits of a page
	Slice          int           // the limit on operations that one step admits
	Read           time.Duration // the disk's time for a read
	Verify         time.Duration // the most CPU time to decode and verify an operation
	Replay         time.Duration // the most CPU time to pack, admit and apply it
}
