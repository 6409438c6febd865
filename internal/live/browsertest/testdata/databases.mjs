// Copies the IndexedDB databases of a page's origin to JSON and back. The page must not have them open.

/** Runs in a page before its scripts, so that exportDatabases can copy the profile's wrapping key. */
export function makeKeysExtractable() {
  const generateKey = crypto.subtle.generateKey.bind(crypto.subtle);
  crypto.subtle.generateKey = (algorithm, _, usages) => generateKey(algorithm, true, usages);
}

/**
 * Returns [{name, version, stores: {NAME: [[key, value]]}}] as JSON. Byte strings become {$bytes: BASE64}, keys {$key: JWK}, and
 * the files of drafts {$file: BYTES, name, type}.
 */
export const exportDatabases = page => page.evaluate(async () => {
  const resultOf = request => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const plain = async value => {
    if (value instanceof CryptoKey && value.extractable) return {$key: await crypto.subtle.exportKey('jwk', value)};
    const file = value?.file;
    return file instanceof File ? {...value, file: {$file: await file.arrayBuffer(), name: file.name, type: file.type}} : value;
  };
  const all = [];
  for (const {name, version} of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name)), stores = {};
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName);
      if (store.keyPath !== null || store.autoIncrement || store.indexNames.length > 0) {
        throw new Error(`${name}/${storeName} has a key path, a key generator or an index, which the export would lose`);
      }
      const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()].map(resultOf));
      stores[storeName] = await Promise.all(keys.map(async (key, i) => [key, await plain(values[i])]));
    }
    database.close();
    all.push({name, version, stores});
  }
  return JSON.stringify(all, (key, value) => {
    if (value instanceof Uint8Array) return {$bytes: value.toBase64()};
    if (value instanceof ArrayBuffer) return {$buffer: new Uint8Array(value).toBase64()};
    if (value && typeof value === 'object' && ![Object, Array].includes(value.constructor)) {
      throw new Error(`${key} is a ${value.constructor.name}, which the export would lose`);
    }
    return value;
  });
});

/** Creates the databases that exportDatabases returned. */
export const importDatabases = (page, json) => page.evaluate(async json => {
  const all = JSON.parse(json, (_, value) => {
    if (value?.$bytes !== undefined) return Uint8Array.fromBase64(value.$bytes);
    if (value?.$buffer !== undefined) return Uint8Array.fromBase64(value.$buffer).buffer;
    if (value?.$file !== undefined) return new File([value.$file], value.name, {type: value.type});
    return value;
  });
  for (const {name, version, stores} of all) {
    for (const record of Object.values(stores).flat().filter(([, value]) => value?.$key)) {
      record[1] = await crypto.subtle.importKey('jwk', record[1].$key, 'AES-GCM', false, ['encrypt', 'decrypt']);
    }
    await new Promise((created, failed) => {
      const request = indexedDB.open(name, version);
      request.onupgradeneeded = () => {
        for (const [storeName, records] of Object.entries(stores)) {
          const store = request.result.createObjectStore(storeName);
          for (const [key, value] of records) store.put(value, key);
        }
      };
      request.onsuccess = () => created(request.result.close());
      request.onerror = () => failed(request.error);
    });
  }
}, json);

/** Returns how the profile keeps its secrets: whether any is plain or can be exported, and the lengths of the device keys' records. */
export const secretsAtRest = page => page.evaluate(async () => {
  const resultOf = request => new Promise(resolve => { request.onsuccess = () => resolve(request.result); });
  const read = async (name, store, request) => {
    const database = await resultOf(indexedDB.open(name));
    const result = await resultOf(request(database.transaction(store).objectStore(store)));
    database.close();
    return result;
  };
  const disks = (await indexedDB.databases()).filter(({name}) => name.startsWith('lgos-node-'));
  return {
    hasPlainSeeds: (await read('lgos-profile', 'entries', store => store.getAllKeys())).includes('seeds'),
    extractable: (await read('lgos-profile', 'entries', store => store.get('wrappingKey'))).extractable,
    deviceKeyBytes: await Promise.all(disks.map(async ({name}) => (await read(name, 'records', store => store.get(new TextEncoder().encode('device')))).length)),
  };
});

/** What secretsAtRest returns for one space. A wrapped seed has an IV and a tag. */
export const wrapped = {hasPlainSeeds: false, extractable: false, deviceKeyBytes: [12 + 32 + 16]};
