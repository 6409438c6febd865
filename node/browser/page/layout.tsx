// The parts of the page that depend on the screen's width. styles/narrow.css has the same two widths.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Icon } from "./icons.tsx";
import { routeTo, Shared, useRoute } from "./state.ts";

function narrowerThan(width: string): Shared<boolean> {
  const query = matchMedia(`screen and (width < ${width})`);
  const matches = new Shared(query.matches);
  query.addEventListener("change", () => matches.update(() => query.matches));
  return matches;
}

/** Whether a section shows either its list or its content. */
export const oneColumn = narrowerThan("64rem");

export const onPhone = narrowerThan("44rem");

interface SplitProps {
  title: string;
  list: string;
  /** Whether the address names some content. In one column, the list shows until it does. */
  chosen: boolean;
  links: ComponentChildren;
  creator: ComponentChildren;
  children: ComponentChildren;
}

/** A section with a list beside its content. */
export function Split({ title, list, chosen, links, creator, children }: SplitProps) {
  const shown = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // The link that had the focus is no longer on the screen.
    const column = shown.current?.children[chosen ? 1 : 0] as HTMLElement;
    if (oneColumn.get() && !column.contains(document.activeElement)) column.focus();
  }, [chosen]);
  const tabIndex = oneColumn.use() ? -1 : undefined;
  return (
    <div class={chosen ? "split at-content" : "split at-list"} ref={shown}>
      <div class="list" tabIndex={tabIndex}>
        <h1>{title}</h1>
        {creator}
        <nav aria-label={list}>{links}</nav>
      </div>
      <div class="pane" tabIndex={tabIndex}>
        <div class="spare-header">
          <BackToList />
          {title}
        </div>
        {children}
      </div>
    </div>
  );
}

/** Begins the header of a Split's content. It shows only in one column. */
export function BackToList() {
  const [section] = useRoute();
  return (
    <a class="icon-button back" href={routeTo(section)} aria-label="Back to the list" title="Back to the list">
      <Icon name="left" />
    </a>
  );
}

interface MenuProps {
  class: string;
  face: ComponentChildren;
  description?: string;
  children: ComponentChildren;
}

/** On a wide screen, only its items. On a phone, a button that shows them until the user chooses one or turns elsewhere. */
export function PhoneMenu(props: MenuProps) {
  const [open, setOpen] = useState(false);
  const whole = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!open) return;
    const closeIfOutside = (event: Event) => whole.current?.contains(event.target as Node) || setOpen(false);
    const listening = new AbortController();
    for (const type of ["pointerdown", "focusin"]) addEventListener(type, closeIfOutside, { signal: listening.signal });
    return () => listening.abort();
  }, [open]);
  const close = () => {
    if (open) button.current?.focus();
    setOpen(false);
  };
  return (
    <div class="more" ref={whole} onKeyDown={(event) => event.key === "Escape" && close()}>
      <button ref={button} class={props.class} aria-description={props.description} aria-expanded={open} onClick={() => setOpen(!open)}>
        {props.face}
      </button>
      <div onClick={close}>{props.children}</div>
    </div>
  );
}
