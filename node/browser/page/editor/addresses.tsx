// Shows an element's address in a document's text as its title. The text keeps the address, since a reader who is not in the
// element's space must not learn the title. While the caret is within an address, that shows and can be edited.
import type { Node } from "@tiptap/pm/model";
import { type EditorState, Plugin } from "@tiptap/pm/state";
import { Decoration, DecorationSet, type EditorView } from "@tiptap/pm/view";
import { createPortal, Fragment } from "preact";
import { splitLinks } from "../links.ts";
import { type Target, TargetLink, targetOf } from "../spaces/links.tsx";
import type { Shared } from "../state.ts";

interface FoundAddress {
  from: number;
  to: number;
  target: Target;
}

/** Where the editor wants a title. */
export interface TitleSlot {
  key: number;
  element: HTMLElement;
  target: Target;
}

function addressesInText(text: string): FoundAddress[] {
  let to = 0;
  return splitLinks(text).flatMap((part) => {
    to += part.text.length;
    const target = part.link ? targetOf(part.text) : undefined;
    return target ? { from: to - part.text.length, to, target } : [];
  });
}

/** An edit makes new nodes only along its path, so a keystroke reads one text again. */
const cache = new WeakMap<Node, FoundAddress[]>();

/** The positions count from the start of the node's content. Code shows as it is. */
function addressesIn(node: Node): FoundAddress[] {
  const cached = cache.get(node);
  if (cached) return cached;
  const isCode = [node, ...node.marks].some(({ type }) => type.spec.code === true);
  const found = node.isText && !isCode ? addressesInText(node.textContent) : [];
  node.forEach((child, offset) => {
    const start = child.isText ? offset : offset + 1;
    for (const { from, to, target } of isCode ? [] : addressesIn(child)) found.push({ from: start + from, to: start + to, target });
  });
  cache.set(node, found);
  return found;
}

function titledAddresses({ doc, selection }: EditorState): FoundAddress[] {
  return addressesIn(doc).filter(({ from, to }) => ![selection.from, selection.to].some((pos) => from < pos && pos < to));
}

/** A title goes as a whole, since the user does not see the characters of its address. */
function deleteBesideCaret({ state, dispatch }: EditorView, { key }: KeyboardEvent): boolean {
  const { empty, head } = state.selection;
  if (!empty || (key !== "Backspace" && key !== "Delete")) return false;
  const address = addressesIn(state.doc).find(({ from, to }) => head === (key === "Delete" ? from : to));
  if (address) dispatch(state.tr.delete(address.from, address.to));
  return address !== undefined;
}

export function addressPlugin(slots: Shared<TitleSlot[]>): Plugin {
  let opened = 0;
  const open = (target: Target) => {
    const slot = { key: opened++, element: document.createElement("span"), target };
    slot.element.addEventListener("mousedown", (event) => event.preventDefault()); // a caret in the address would remove the link before its click
    slots.update((all) => [...all, slot]);
    return slot.element;
  };
  const destroy = (element: globalThis.Node) => slots.update((all) => all.filter((slot) => slot.element !== element));
  const decorate = ({ from, to, target }: FoundAddress) => [
    Decoration.inline(from, from + 1, { class: "address-start" }),
    Decoration.inline(from + 1, to, { class: "address-rest" }),
    Decoration.widget(to, () => open(target), { key: `${target.space} ${target.element}`, side: -1, marks: [], stopEvent: () => true, destroy }),
  ];
  return new Plugin({
    props: {
      decorations: (state) => DecorationSet.create(state.doc, titledAddresses(state).flatMap(decorate)),
      handleKeyDown: deleteBesideCaret,
    },
  });
}

export function AddressTitles({ slots }: { slots: Shared<TitleSlot[]> }) {
  return (
    <>
      {slots.use().map(({ key, element, target }) => (
        <Fragment key={key}>{createPortal(<TargetLink target={target} />, element)}</Fragment>
      ))}
    </>
  );
}
