// Remembers which shader variants were the fastest on this browser's GPU. See Memory in gpu/device/choice_memory.go.
// The cache is a convenience: if it fails, the variants are timed again.

const cacheName = "lgos-gpu-variants";

const address = (key: string) => new URL("variants/" + key, location.href);

/** Returns the empty string if nothing is remembered. */
export async function recallVariants(key: string): Promise<string> {
  const response = await caches.match(address(key), { cacheName }).catch(() => undefined);
  return (await response?.text()) ?? "";
}

/** Replaces any earlier choice, which was for another driver or other shaders. */
export async function rememberVariants(key: string, text: string): Promise<void> {
  await caches.delete(cacheName);
  const cache = await caches.open(cacheName);
  await cache.put(address(key), new Response(text));
}
