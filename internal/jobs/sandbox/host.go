package sandbox

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"sync"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// hostCallFuel is the cost of calling any imported function, apart from the bytes that it moves.
const hostCallFuel = 200

// execution is the state of one step outside the module. It replays the run so far: a host call that has an answer
// returns it, and the first that has none ends the step.
type execution struct {
	profile Profile
	module  instance
	answers [][]byte // those not yet given
	buffer  []byte   // what read returns
	slept   uint64   // nanoseconds
	random  *rand.ChaCha8
	outcome agent.Outcome
}

// stopped is the panic that unwinds the module once the outcome is known.
type stopped struct{}

func (x *execution) stop(action agent.Action, data []byte) {
	x.outcome.Action, x.outcome.Data = action, append([]byte(nil), data...)
	panic(stopped{})
}

func (x *execution) fail(f agent.Failure, format string, args ...any) {
	x.outcome.Failure = f
	x.stop(agent.Fail, fmt.Appendf(nil, format, args...))
}

func (x *execution) charge(fuel uint64) {
	left := x.module.global(fuelGlobal) - fuel
	if x.module.setGlobal(fuelGlobal, left); int64(left) < 0 {
		panic(stopped{})
	}
}

// memory returns a part of the module's memory or a copy of it, and charges for it. The arguments are i32 parameters.
func (x *execution) memory(at, size uint64) []byte {
	b, ok := x.module.read(uint32(at), uint32(size))
	x.chargeAccess(len(b), ok)
	return b
}

// store writes to the module's memory, and charges for it.
func (x *execution) store(at uint64, data []byte) {
	x.chargeAccess(len(data), x.module.write(uint32(at), data))
}

func (x *execution) chargeAccess(size int, inBounds bool) {
	if !inBounds {
		x.fail(agent.Trapped, "a host call names bytes outside the memory")
	}
	x.charge(uint64(size) >> logBytesPerFuel)
}

// argument returns the bytes that the first two parameters name.
func (x *execution) argument(p []uint64, limit uint32, what string) []byte {
	if size := uint32(p[1]); size > limit {
		x.fail(agent.TooLarge, "%s has %d bytes; the limit is %d", what, size, limit)
	}
	return x.memory(p[0], p[1])
}

func (x *execution) call(action agent.Action, p []uint64) uint64 {
	data := x.argument(p, agent.MaxCall, "a host call")
	if len(x.answers) == 0 {
		x.stop(action, data)
	}
	x.buffer, x.answers = x.answers[0], x.answers[1:]
	return uint64(len(x.buffer))
}

func (x *execution) log(text []byte) {
	x.outcome.Log = append(x.outcome.Log, text[:min(len(text), agent.MaxLog-len(x.outcome.Log))]...)
}

// hostFunction is a function that modules may import. Its signature has an i for each i32 parameter and an I for each
// i64, then a colon, then an i if it has a result.
type hostFunction struct {
	module, name, signature string
	do                      func(x *execution, params []uint64) (result uint64)
}

func (f *hostFunction) call(x *execution, params []uint64) uint64 {
	x.charge(hostCallFuel)
	return f.do(x, params)
}

// WASI's error numbers.
const (
	success       = 0
	badDescriptor = 8
	unsupported   = 58
)

// hostFunctions lists all that a module may import. It has every call of WASI preview 1, because a language's library
// links calls that the program never makes. None of them reaches anything outside the execution.
var hostFunctions = sync.OnceValue(func() []hostFunction {
	const lgos, wasi = "lgos", "wasi_snapshot_preview1"
	returns := func(errno uint64) func(*execution, []uint64) uint64 {
		return func(*execution, []uint64) uint64 { return errno }
	}
	return []hostFunction{
		{lgos, "query", "ii:i", func(x *execution, p []uint64) uint64 { return x.call(agent.Query, p) }},
		{lgos, "propose", "ii:i", func(x *execution, p []uint64) uint64 { return x.call(agent.Propose, p) }},
		{lgos, "infer", "ii:i", func(x *execution, p []uint64) uint64 { return x.call(agent.Infer, p) }},
		{lgos, "log", "ii:", func(x *execution, p []uint64) uint64 { x.log(x.memory(p[0], p[1])); return 0 }},
		{lgos, "read", "ii:i", readBuffer},
		{lgos, "finish", "ii:", finish},
		{lgos, "fail", "ii:", giveUp},

		{wasi, "args_sizes_get", "ii:i", noStrings},
		{wasi, "args_get", "ii:i", returns(success)},
		{wasi, "environ_sizes_get", "ii:i", noStrings},
		{wasi, "environ_get", "ii:i", returns(success)},
		{wasi, "clock_time_get", "iIi:i", clockTime},
		{wasi, "clock_res_get", "ii:i", clockResolution},
		{wasi, "poll_oneoff", "iiii:i", sleep},
		{wasi, "sched_yield", ":i", returns(success)},
		{wasi, "random_get", "ii:i", randomBytes},
		{wasi, "proc_exit", "i:", exit},
		{wasi, "proc_raise", "i:i", returns(unsupported)},
		{wasi, "fd_write", "iiii:i", writeLog},

		{wasi, "fd_read", "iiii:i", returns(badDescriptor)},
		{wasi, "fd_seek", "iIii:i", returns(badDescriptor)},
		{wasi, "fd_close", "i:i", returns(badDescriptor)},
		{wasi, "fd_fdstat_get", "ii:i", returns(badDescriptor)},
		{wasi, "fd_fdstat_set_flags", "ii:i", returns(badDescriptor)},
		{wasi, "fd_filestat_get", "ii:i", returns(badDescriptor)},
		{wasi, "fd_prestat_get", "ii:i", returns(badDescriptor)},
		{wasi, "fd_prestat_dir_name", "iii:i", returns(badDescriptor)},
		{wasi, "fd_advise", "iIIi:i", returns(badDescriptor)},
		{wasi, "fd_allocate", "iII:i", returns(badDescriptor)},
		{wasi, "fd_datasync", "i:i", returns(badDescriptor)},
		{wasi, "fd_fdstat_set_rights", "iII:i", returns(badDescriptor)},
		{wasi, "fd_filestat_set_size", "iI:i", returns(badDescriptor)},
		{wasi, "fd_filestat_set_times", "iIIi:i", returns(badDescriptor)},
		{wasi, "fd_pread", "iiiIi:i", returns(badDescriptor)},
		{wasi, "fd_pwrite", "iiiIi:i", returns(badDescriptor)},
		{wasi, "fd_readdir", "iiiIi:i", returns(badDescriptor)},
		{wasi, "fd_renumber", "ii:i", returns(badDescriptor)},
		{wasi, "fd_sync", "i:i", returns(badDescriptor)},
		{wasi, "fd_tell", "ii:i", returns(badDescriptor)},
		{wasi, "path_create_directory", "iii:i", returns(badDescriptor)},
		{wasi, "path_filestat_get", "iiiii:i", returns(badDescriptor)},
		{wasi, "path_filestat_set_times", "iiiiIIi:i", returns(badDescriptor)},
		{wasi, "path_link", "iiiiiii:i", returns(badDescriptor)},
		{wasi, "path_open", "iiiiiIIii:i", returns(badDescriptor)},
		{wasi, "path_readlink", "iiiiii:i", returns(badDescriptor)},
		{wasi, "path_remove_directory", "iii:i", returns(badDescriptor)},
		{wasi, "path_rename", "iiiiii:i", returns(badDescriptor)},
		{wasi, "path_symlink", "iiiii:i", returns(badDescriptor)},
		{wasi, "path_unlink_file", "iii:i", returns(badDescriptor)},
		{wasi, "sock_accept", "iii:i", returns(badDescriptor)},
		{wasi, "sock_recv", "iiiiii:i", returns(badDescriptor)},
		{wasi, "sock_send", "iiiii:i", returns(badDescriptor)},
		{wasi, "sock_shutdown", "ii:i", returns(badDescriptor)},
	}
})

func readBuffer(x *execution, p []uint64) uint64 {
	x.store(p[0], x.buffer[:min(uint64(uint32(p[1])), uint64(len(x.buffer)))])
	return uint64(len(x.buffer))
}

func finish(x *execution, p []uint64) uint64 {
	x.stop(agent.Finish, x.argument(p, x.profile.Output, "the output"))
	return 0
}

func giveUp(x *execution, p []uint64) uint64 {
	x.fail(agent.GaveUp, "%s", x.argument(p, agent.MaxOutput, "the reason"))
	return 0
}

func exit(x *execution, p []uint64) uint64 {
	x.fail(agent.GaveUp, "it exited with code %d", uint32(p[0]))
	return 0
}

func noStrings(x *execution, p []uint64) uint64 {
	x.store(p[0], make([]byte, 4))
	x.store(p[1], make([]byte, 4))
	return success
}

// clockTime gives every clock the same time: one second after 1970 began, plus what the agent has slept. Go's runtime
// refuses a clock at zero.
func clockTime(x *execution, p []uint64) uint64 {
	x.store(p[2], binary.LittleEndian.AppendUint64(nil, 1e9+x.slept))
	return success
}

// clockResolution reports one nanosecond for every clock.
func clockResolution(x *execution, p []uint64) uint64 {
	x.store(p[1], binary.LittleEndian.AppendUint64(nil, 1))
	return success
}

// sleep serves a wait for one clock, by advancing the time.
func sleep(x *execution, p []uint64) uint64 {
	const subscriptionSize, eventSize, tagAt, timeoutAt = 48, 32, 8, 24
	subscription := x.memory(p[0], subscriptionSize)
	if uint32(p[2]) != 1 || subscription[tagAt] != 0 {
		return unsupported
	}
	x.slept += binary.LittleEndian.Uint64(subscription[timeoutAt:])
	var event [eventSize]byte
	copy(event[:8], subscription) // the caller's own data
	x.store(p[1], event[:])
	x.store(p[3], binary.LittleEndian.AppendUint32(nil, 1))
	return success
}

func randomBytes(x *execution, p []uint64) uint64 {
	b := x.memory(p[0], p[1])
	x.charge(uint64(len(b)))
	_, _ = x.random.Read(b) // it never fails
	x.module.write(uint32(p[0]), b)
	return success
}

// writeLog sends standard output and standard error to the log.
func writeLog(x *execution, p []uint64) uint64 {
	if fd := uint32(p[0]); fd != 1 && fd != 2 {
		return badDescriptor
	}
	written := 0
	for i := range uint64(uint32(p[2])) {
		x.charge(hostCallFuel)
		vector := x.memory(p[1]+8*i, 8)
		text := x.memory(uint64(binary.LittleEndian.Uint32(vector)), uint64(binary.LittleEndian.Uint32(vector[4:])))
		x.log(text)
		written += len(text)
	}
	x.store(p[3], binary.LittleEndian.AppendUint32(nil, uint32(written)))
	return success
}
