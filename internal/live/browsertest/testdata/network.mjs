// Networks for a script that has a namespace of its own, and a static host.
import assert from 'node:assert/strict';
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFile, writeFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import {networkInterfaces} from 'node:os';
import {extname, join, resolve} from 'node:path';
import {adopt, isolated} from './harness.mjs';

const run = (...lines) => lines.forEach(line => execFileSync('sh', ['-c', line]));

/** Brings up the loopback interface. The namespace must have no other, so that nothing here touches a real network. */
export function beginNetwork() {
  assert.ok(isolated, 'the script needs a network namespace of its own');
  assert.deepEqual(Object.keys(networkInterfaces()).filter(name => name !== 'lo'), []);
  run('ip link set lo up');
}

/** Gives this host an address and a default route, as a laptop has. The route leads nowhere. */
export function addLAN() {
  run('ip link add lan type veth peer name nowhere', 'ip address add 10.67.0.2/24 dev lan', 'ip link set nowhere up', 'ip link set lan up',
    'ip route add default via 10.67.0.1');
}

/**
 * Adds a host whose only link leads to this one, which has the address 10.67.NUMBER.1 on it and forwards nothing. The new host
 * can send UDP to no high port but one. It returns a program that starts Chromium there.
 */
export async function addHost(number, udpPort) {
  const holder = adopt(spawn('unshare', ['--net', 'sh', '-c', 'echo; exec cat'], {stdio: ['pipe', 'pipe', 'inherit']}));
  await once(holder.stdout, 'data');
  const inside = `nsenter --target ${holder.pid} --net`, net = `10.67.${number}`;
  run(`ip link add host${number} type veth peer name lan netns ${holder.pid}`, `ip address add ${net}.1/24 dev host${number}`,
    `ip link set host${number} up`, `${inside} ip link set lo up`, `${inside} ip address add ${net}.2/24 dev lan`, `${inside} ip link set lan up`,
    `${inside} ip route add default via ${net}.1`);
  for (const ports of [`1024-${udpPort - 1}`, `${udpPort + 1}-65534`]) run(`${inside} ip rule add ipproto udp dport ${ports} blackhole`);
  assert.equal(await readFile('/proc/sys/net/ipv4/ip_forward', 'utf8'), '0\n');
  const program = resolve(`chromium-${number}`);
  await writeFile(program, `#!/bin/sh\nexec ${inside} chromium "$@"\n`, {mode: 0o700});
  return program;
}

/** Serves a folder under /lgos/ as the simplest host would: without special headers, and without the type of WebAssembly. */
export async function serveStatic(folder) {
  const types = {'.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css'};
  const server = createServer(async (request, response) => {
    const name = /^\/lgos\/(.*)$/.exec(new URL(request.url, 'http://host').pathname)?.[1];
    const file = name || 'index.html';
    const content = name === undefined ? undefined : await readFile(join(folder, file)).catch(() => undefined);
    response.writeHead(content ? 200 : 404, {'Content-Type': types[extname(file)] ?? 'application/octet-stream'}).end(content);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${server.address().port}/lgos/`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
