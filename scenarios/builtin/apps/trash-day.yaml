# This scenario has only hosts that know charter version 3. The removed users' offline work leaves placeholders.
#
# A Byzantine member attacks the rules of the applications. The charter has no explicit version, so that --against can mix in any release.
# It covers APP, NODE-3.
about: Users delete things in all applications, and restore them from the trash. Nobody may destroy the work of others.
nodes: 16
duration: 24s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, count: 2, kernel: newest, role: member}
  - {name: guests, count: 1, kernel: newest, role: guest}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker}}
work:
  - {kind: apps, groups: [owners, people, remote, temps, guests], operations: 200, users: 8, trash: 0.4, assigns: 0.1, tokens: true}
  - {kind: apps, groups: [owners, temps], apps: [chat, editor], operations: 60, trash: 0.6, closes: 0.3, curates: 0.4, tokens: true}
  - {kind: apps, groups: [liars], apps: [chat], operations: 12}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
faults:
  - {kind: partition, groups: [remote, temps], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
