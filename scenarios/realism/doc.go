// Package realism holds the world's model of WebRTC to a real stack (NET-4): its tests make the same call over the same links in
// a world and with pion, and print both with -v. It has nothing but tests, so that pion is linked into no program.
package realism
