// Copies the IndexedDB databases of a page's origin to JSON and back. The page must not have them open.

/** Returns [{name, version, stores: {NAME: [[key, value]]}}] as JSON. Byte strings become {$bytes: BASE64}. */
export const exportDatabases = page => page.evaluate(async () => {
  const resultOf = request => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const all = [];
  for (const {name, version} of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name)), stores = {};
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName);
      if (store.keyPath !== null || store.autoIncrement || store.indexNames.length > 0) {
        throw new Error(`${name}/${storeName} has a key path, a key generator or an index, which the export would lose`);
      }
      const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()].map(resultOf));
      stores[storeName] = keys.map((key, i) => [key, values[i]]);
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
    return value;
  });
  for (const {name, version, stores} of all) {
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
