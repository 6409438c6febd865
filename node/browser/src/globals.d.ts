// What scripts/web.sh supplies when it bundles the page.

/** The commit of this build, with "-dirty" if there were changes. Recordings name it. */
declare const LGOS_COMMIT: string;

/** The page's node.json, which describes the bundled node. The hash is in base64. */
declare const LGOS_NODE: { hash: string; release: number; disk_format: number };

/** A checksum of the page's files, for the service worker. */
declare const LGOS_PAGE: string;

/** The Go runtime's wasm_exec.js, which defines the class Go. */
declare module "go-wasm-exec";

/** Style sheets, which the bundler collects. */
declare module "*.css";

declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}
