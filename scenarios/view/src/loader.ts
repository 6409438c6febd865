import { ask, el } from "./dom.js";
import { replaceContent } from "./links.ts";

/** Loads the data of one panel. A new request cancels the previous one. An error replaces the content of `box`. */
export class Loader<Response> {
  private pending?: AbortController;

  constructor(
    private readonly path: string,
    private readonly box: HTMLElement,
  ) {}

  cancel(): void {
    this.pending?.abort();
    this.box.ariaBusy = "false";
  }

  /** Resolves to undefined if the request failed or was cancelled. */
  async load(parameters: Record<string, string | number | undefined>): Promise<Response | undefined> {
    this.cancel();
    this.pending = new AbortController();
    const { signal } = this.pending;
    this.box.ariaBusy = "true";
    try {
      return await ask<Response>(this.path, parameters, signal);
    } catch (error) {
      if (!signal.aborted) replaceContent(this.box, el("p", { class: "error", role: "alert" }, (error as Error).message));
      return undefined;
    } finally {
      if (!signal.aborted) this.box.ariaBusy = "false";
    }
  }
}
