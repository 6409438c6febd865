// The service worker, which scripts/web.sh bundles as offline.js. It keeps the page's files, so that a tab opens while their
// host is away. It always asks the host first.

/** What this file uses of a service worker's scope. The declarations for workers conflict with those for the page. */
interface Scope {
  addEventListener(type: "install" | "activate", listener: (event: { waitUntil(work: Promise<unknown>): void }) => void): void;
  addEventListener(type: "fetch", listener: (event: { request: Request; respondWith(response: Promise<Response>): void }) => void): void;
  skipWaiting(): Promise<void>;
  clients: { claim(): Promise<void> };
}

const scope = globalThis as unknown as Scope;

/** Changes with the files, so that a cache holds those of one build. Caches are shared by all folders of an origin. */
const cachePrefix = `lgos-page ${new URL(".", location.href).pathname} `;
const cacheName = cachePrefix + LGOS_PAGE;

const folder = new URL(".", location.href).href;
const files = ["", "app.js", "app.css", "node.js", "node.wasm", "microphone.js"].map((name) => folder + name);

/** For the first byte from a host. After it, the copy is used. */
const timeoutMs = 4_000;

async function keep(cache: Cache, url: string): Promise<void> {
  const response = await fetch(url, { cache: "no-cache" });
  if (!response.ok) throw new Error(`${url}: status ${response.status}`);
  const body = await response.arrayBuffer();
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length", "Vary"]) headers.delete(name);
  await cache.put(url, new Response(body, { headers }));
}

async function install(): Promise<void> {
  const cache = await caches.open(cacheName);
  await Promise.all(files.map((url) => keep(cache, url)));
  await scope.skipWaiting();
}

async function activate(): Promise<void> {
  const older = (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cacheName);
  await Promise.all(older.map((name) => caches.delete(name)));
  await scope.clients.claim();
}

async function respond(request: Request, url: string): Promise<Response> {
  const fetched = fetch(request);
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, timeoutMs));
  const response = await Promise.race([fetched.catch(() => undefined), timeout]);
  if (response && response.status < 500) return response; // a proxy answers 502 for a server that is down
  return (await caches.match(url, { cacheName })) ?? fetched;
}

scope.addEventListener("install", (event) => event.waitUntil(install()));
scope.addEventListener("activate", (event) => event.waitUntil(activate()));
scope.addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const url = origin + pathname.replace(/\/index\.html$/, "/");
  if (event.request.method === "GET" && files.includes(url)) event.respondWith(respond(event.request, url));
});

export {}; // so that the names above are not global
