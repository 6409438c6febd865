import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** A button that turns into a form until that is done. The focus goes along. */
export function Adding({ label, form }: { label: string; form: (done: () => void) => ComponentChildren }) {
  const [open, setOpen] = useState<boolean>();
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (open !== undefined) box.current?.querySelector<HTMLElement>("input, select, button")?.focus();
  }, [open]);
  return <div ref={box}>{open ? form(() => setOpen(false)) : <button onClick={() => setOpen(true)}>{label}</button>}</div>;
}
