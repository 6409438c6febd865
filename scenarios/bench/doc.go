// Package bench implements the benchmarks of the engine, gossip, CRDTs and compute kernels, and repeats them to compare
// builds. Results for other simulators come from sim/bench and are shown as ratios.
//
// # The search for a limit
//
// Short runs start at 1 broadcast a second, double or halve, and then bisect to within 5 % or to adjacent rates. They are
// checked on the mean over their seeds, and the mean delay may grow by 20 ms a second. The longer runs lower the rate to
// within 12 %. Each of them is checked alone, and its delay may grow by 1 ms a second. Growth counts with 99.5 % confidence.
// The files gossip_growth.go and gossip_standing.go give the reasons.
//
// # Parallel runs and load
//
// Parallel runs change no result, but each takes its own memory, and its CPU time is left out. The rounds of a comparison
// are never parallel.
//
// The benchmarks of the engine, CRDTs and compute kernels measure wall time. They warn if the load average at their start
// exceeds 0.75 for each core. Windows reports no load.
//
// # Baselines
//
// A machine is identified by its CPU model (on ARM Linux, its part numbers), cores and memory. A baseline is refused if its
// scenario has been edited since it was saved. It records lower bounds only for its first round.
//
// # Extrapolation
//
// Each curve of Scale is a least-squares line through the sizes of one seed. Its form comes from theory and not from the
// fit: hops grow with log n, and members and writes with n. A margin is the line's 95 % confidence interval, and holds only
// if the form does. Bytes are those of frames, without DTLS and SCTP.
//
// The fits of the time to durable and of the 99th percentile say little, since both jump from size to size. The fit of a
// node's traffic leaves out that 64 parents add 2 kB to each write.
package bench
