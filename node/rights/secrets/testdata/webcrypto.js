// The browser's side of TestWebCrypto. Arguments: playwright-core's index.js, and JSON whose values are base64.
const [library, given] = process.argv.slice(1);

// inPage runs in Chromium, and has nothing but WebCrypto. HPKE is put together as RFC 9180 §4, §4.1 and §5.1 say.
async function inPage(given) {
  const g = Object.fromEntries(Object.entries(given).map(([k, v]) => [k, Uint8Array.from(atob(v), c => c.charCodeAt(0))]));
  const subtle = crypto.subtle, none = new Uint8Array();
  const join = (...parts) => Uint8Array.from(parts.flatMap(p => [...(typeof p === 'string' ? new TextEncoder().encode(p) : new Uint8Array(p))]));
  const base64 = b => btoa(String.fromCharCode(...new Uint8Array(b)));
  const pkcs8 = (curve, seed) => join([0x30, 0x2e, 2, 1, 0, 0x30, 5, 6, 3, 0x2b, 0x65, curve, 4, 0x22, 4, 0x20], seed); // RFC 8410 §7
  const hmac = async (key, text) => subtle.sign('HMAC', await subtle.importKey('raw', key, {name: 'HMAC', hash: 'SHA-256'}, false, ['sign']), text);
  const extract = (suite, salt, label, ikm) => hmac(salt ?? new Uint8Array(32), join('HPKE-v1', suite, label, ikm));
  const expand = async (suite, prk, label, info, n) => (await hmac(prk, join([0, n], 'HPKE-v1', suite, label, info, [1]))).slice(0, n);
  const aes = key => subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt', 'decrypt']);

  const identity = await subtle.importKey('raw', g.identity, 'Ed25519', false, ['verify']);
  const signer = await subtle.importKey('pkcs8', pkcs8(0x70, g.seed), 'Ed25519', false, ['sign']);
  const scalar = (await subtle.digest('SHA-512', g.seed)).slice(0, 32);
  const own = await subtle.importKey('pkcs8', pkcs8(0x6e, scalar), 'X25519', false, ['deriveBits']);
  const times = async u => subtle.deriveBits({name: 'X25519', public: await subtle.importKey('raw', u, 'X25519', false, [])}, own, 256);

  const kem = join('KEM', [0, 0x20]), hpke = join('HPKE', [0, 0x20, 0, 1, 0, 1]), enc = g.envelope.slice(0, 32);
  const recipient = await times(join([9], new Uint8Array(31)));
  const shared = await expand(kem, await extract(kem, null, 'eae_prk', await times(enc)), 'shared_secret', join(enc, recipient), 32);
  const context = join([0], await extract(hpke, null, 'psk_id_hash', none), await extract(hpke, null, 'info_hash', g.info));
  const secret = await extract(hpke, shared, 'secret', none);
  const iv = await expand(hpke, secret, 'base_nonce', context, 12);
  const key = await aes(await subtle.decrypt({name: 'AES-GCM', iv}, await aes(await expand(hpke, secret, 'key', context, 16)), g.envelope.slice(32)));

  const body = await subtle.decrypt({name: 'AES-GCM', iv: g.nonce, additionalData: g.data}, key, g.box);
  const nonce = crypto.getRandomValues(new Uint8Array(12));
  return {
    verified: await subtle.verify('Ed25519', identity, g.signature, join('lgos-op-1', g.header)),
    bent: await subtle.verify('Ed25519', identity, g.signature, join('lgos-op-1', g.next)),
    signature: base64(await subtle.sign('Ed25519', signer, join('lgos-op-1', g.next))),
    body: base64(body), nonce: base64(nonce), box: base64(await subtle.encrypt({name: 'AES-GCM', iv: nonce, additionalData: g.data}, key, body)),
  };
}

(async () => {
  const executablePath = require('node:child_process').execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim();
  const browser = await require(library).chromium.launch({executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage']});
  try {
    const page = await browser.newPage();
    await page.route('**', route => route.fulfill({contentType: 'text/html', body: ''}));
    await page.goto('http://localhost/'); // a secure context
    console.log(JSON.stringify(await page.evaluate(inPage, JSON.parse(given))));
  } finally {
    await browser.close();
  }
})();
