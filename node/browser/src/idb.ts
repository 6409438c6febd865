// Promises for IndexedDB.

/** Opens a database, and creates the stores that it lacks. Keys are given with each record. */
export async function openDatabase(name: string, stores: string[], version = 1): Promise<IDBDatabase> {
  const request = indexedDB.open(name, version);
  request.onupgradeneeded = () => {
    for (const store of stores) {
      if (!request.result.objectStoreNames.contains(store)) request.result.createObjectStore(store);
    }
  };
  let database: IDBDatabase;
  try {
    database = await resultOf(request);
  } catch (cause) {
    throw new Error(`The database ${name} cannot be opened (${String(cause)}). Allow this site to store data.`, { cause });
  }
  database.onversionchange = () => database.close(); // so that the database can be deleted
  return database;
}

export function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error("the request failed"));
  });
}

/** Resolves when the transaction has committed, and rejects if it is aborted. */
export function completionOf(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error("the transaction was aborted"));
  });
}

export const isQuotaError = (error: unknown): boolean => error instanceof DOMException && error.name === "QuotaExceededError";
