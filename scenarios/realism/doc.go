// Package realism compares the simulator's WebRTC model with real stacks (NET-4). Its tests make the same call over
// the same links in the simulator and with pion or Chromium, and print both results with -v. It contains only tests, so that no
// program links pion.
//
// # Transfer times
//
// A transfer lasts from the first send to the last arrival on an open data channel, with congestion control. The data goes
// in messages of up to 60 kB. Both hosts have the uplink's rate, and loss applies in both directions. With pion, a warm
// connection has carried 960 kB half a second before, under the same loss. Its times are medians of 3 network seeds without
// loss and 41 with it. Without -measure, the model must be within 25 % of the stored medians without loss, and within a
// factor of 1.5 at 1 % loss.
//
// Under loss a short transfer takes a whole number of round trips, so a median can jump. A warm 16 kB at 1 % loss fits the
// window in about half the runs, so those medians are of 201 seeds.
//
// Chromium is measured in real time, through a proxy on loopback that delays and drops packets. Rates are unlimited, and a
// warm connection has carried 300 kB.
//
// Chromium's medians are of 5 connections, or 41 with loss. Measure on an idle machine: a busy one adds 50 ms or more to
// each round trip.
//
// # Slow links
//
// The receiver answers each message. The first measurements of the table's first seven rows are from an independent proxy,
// and -measure repeats all in three minutes. Both were made on a busy machine.
//
// The model with granularity "packets" must be within 25 % of the first measurement, or between the two where they differ
// by more. With data in both directions it is too slow, and may take 1.75 times as long. It must also meet the limits on
// the transfer times of tabs, and of pion without loss.
package realism
