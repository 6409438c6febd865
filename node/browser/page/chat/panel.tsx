import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { IconButton } from "../widgets.tsx";

interface Props {
  label: string;
  title: string;
  close: () => void;
  actions?: ComponentChildren;
  children: ComponentChildren;
}

/** A panel beside a channel, or over it on a narrow screen. It takes the focus, and gives it back when the user closes it. */
export function Panel({ label, title, close, actions, children }: Props) {
  const panel = useRef<HTMLElement>(null);
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (panel.current?.contains(document.activeElement)) return;
    opener.current = document.activeElement;
    (panel.current?.querySelector("input:not([hidden])") as HTMLElement | null ?? panel.current)?.focus();
  }, []);
  const leave = () => {
    const pane = panel.current?.parentElement;
    close();
    // The channel can take the focus only once it is visible again.
    let tries = 30;
    const refocus = () => {
      if (panel.current?.isConnected && tries-- > 0) return void requestAnimationFrame(refocus);
      if (document.activeElement !== document.body) return;
      if (opener.current instanceof HTMLElement) opener.current.focus();
      if (document.activeElement === document.body) pane?.querySelector<HTMLElement>("[role=log]")?.focus();
    };
    refocus();
  };
  return (
    <aside class="chat-panel" aria-label={label} tabIndex={-1} ref={panel} onKeyDown={(event) => event.key === "Escape" && leave()}>
      <div class="pane-header">
        <h2 title={title}>{title}</h2>
        {actions}
        <IconButton icon="close" label="Close the panel" onClick={leave} />
      </div>
      {children}
    </aside>
  );
}
