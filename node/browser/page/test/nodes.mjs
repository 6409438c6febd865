// Makes requests of the real nodes that node/page_editor_test.go serves over the standard streams.
import {readSync, writeSync} from 'node:fs';
import {Denial} from '../../src/client.ts';
import {decodeFields, encodeFields} from '../../src/values.ts';

/** How many requests of each kind were accepted, and how many were denied. */
export const counts = {};

const chunk = Buffer.alloc(1 << 16);

function exchange(message) {
  const line = Buffer.from(`${JSON.stringify(message)}\n`);
  for (let written = 0; written < line.length;) written += writeSync(1, line, written);
  let reply = '';
  while (!reply.endsWith('\n')) {
    const length = readSync(0, chunk);
    if (length === 0) process.exit(1); // the test has ended
    reply += chunk.toString('latin1', 0, length);
  }
  return JSON.parse(reply);
}

/** Returns the body of a node's reply, or throws its denial. */
export function call(who, request, fields = {}) {
  const reply = exchange({who, do: request, fields: Buffer.from(encodeFields(fields)).toString('base64')});
  const body = reply.body && decodeFields(new Uint8Array(Buffer.from(reply.body, 'base64')));
  const kind = reply.denied ? 'denied' : fields.op ?? (request.endsWith('_edit') && request);
  if (kind) counts[kind] = (counts[kind] ?? 0) + 1;
  if (process.env.PAGE_TRACE && kind) console.error(`    node ${who}: ${request} ${brief(fields)} -> ${brief(body)}`);
  if (reply.denied) throw new Denial(body.code, body.why);
  return body;
}

/** Abbreviates an id to its first two bytes and its last. */
function brief(fields) {
  const id = bytes => Buffer.from([bytes[0], bytes[1], bytes.at(-1)]).toString('hex').replace(/..$/, bytes.length % 2 ? '.$&' : '');
  const shown = (name, value) => (value instanceof Uint8Array ? id(value) : value);
  return JSON.stringify({...fields, document: undefined, expect: undefined}, shown).replace(/[\\"]/g, '');
}

/** Gives each of some nodes the operations that the others have, and returns those that got any. */
export const share = among => exchange({do: 'share', among}).changed ?? [];
