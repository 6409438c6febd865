// Which item of a section's list is open.
import { useEffect } from "preact/hooks";
import { openedPrefix } from "../src/drafts.ts";
import { hex } from "./bytes.ts";
import { oneColumn } from "./layout.tsx";
import { useRedirect } from "./redirect.ts";
import { routeTo, useSpace } from "./state.ts";

interface Choice<T> {
  section: string;
  /** What the address names, in hexadecimal. */
  element: string;
  items: T[];
  idOf: (item: T) => Uint8Array;
  /** Opens if the address names nothing and the last one used is not listed. */
  fallback: T | undefined;
}

/** Returns the item that the address names. Without one, a wide screen returns to the last one used, which outlasts a reload. */
export function useOpened<T>({ section, element, items, idOf, fallback }: Choice<T>): T | undefined {
  const { drafts } = useSpace().client;
  const redirect = useRedirect();
  const name = openedPrefix + section;
  const find = (id: string | undefined) => items.find((item) => hex(idOf(item)) === id);
  const showsOnlyList = oneColumn.use();
  let open: T | undefined;
  if (element) open = find(element);
  else if (!showsOnlyList) open = find(drafts.text(name)) ?? fallback;
  const id = open && idOf(open);
  useEffect(() => {
    if (!id) return;
    drafts.setText(name, hex(id));
    // Another user's new item must not replace the one that opened by itself.
    if (!element) redirect(routeTo(section, id));
  }, [id && hex(id), element, redirect]);
  return open;
}
