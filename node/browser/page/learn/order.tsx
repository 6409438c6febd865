// Adds, orders and deletes the parts of a course: its modules, a module's lessons or a lesson's assignments.
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { readNumber } from "../read.ts";
import { keepFocus } from "../records/parts.tsx";
import { report, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { Creator, IconButton } from "../widgets.tsx";

type Kind = "module" | "lesson" | "assignment";

const maxPosition = 1_000_000;

/** Creates a part after its siblings. `fields` name its parent. */
export function PartCreator({ kind, siblings, fields }: { kind: Kind; siblings: Uint8Array[]; fields: Fields }) {
  const { client } = useSpace();
  const write = useWrite();
  const create = async (title: string) => {
    const last = siblings.at(-1);
    // Of equal positions the newer comes later. A read that fails leaves the denial to the write.
    const position = last ? await readNumber(client, last, "position").catch(() => 0) : 0;
    const accepted = await write(`create the ${kind}`, `create_${kind}`, { ...fields, title, position: Math.min(position, maxPosition) });
    return accepted !== undefined;
  };
  return <Creator label={`New ${kind}`} create={create} />;
}

/** A second move must not start from the order before the first. */
let moving = false;

export function PartTools({ kind, part, title, siblings }: { kind: Kind; part: Uint8Array; title: string; siblings: Uint8Array[] }) {
  const { client } = useSpace();
  const discard = useDeletion();
  const index = siblings.findIndex((sibling) => hex(sibling) === hex(part));

  // An element that moves in the page loses the focus.
  const pressed = useRef<HTMLElement | undefined>(undefined);
  useLayoutEffect(() => {
    if (document.activeElement === document.body) pressed.current?.focus();
  }, [index]);

  /** Parts may share a position, so this numbers them all, and writes the numbers that differ. */
  const move = async (to: number) => {
    if (moving) return;
    moving = true;
    try {
      const order = siblings.toSpliced(index, 1).toSpliced(to, 0, part);
      const positions = await Promise.all(order.map((sibling) => readNumber(client, sibling, "position")));
      const changes = [...order.entries()].filter(([position]) => positions[position] !== position).reverse();
      await Promise.all(changes.map(([position, sibling]) => client.write(`update_${kind}`, { [kind]: sibling, position })));
      await client.read("refresh_views");
    } catch (error) {
      report(`move the ${kind}`, error);
    } finally {
      moving = false;
    }
  };
  const remove = () => {
    keepFocus();
    void discard({ noun: kind, element: part });
  };
  const mover = (direction: "up" | "down", to: number) => {
    const possible = to >= 0 && to < siblings.length;
    const press = (button: HTMLElement) => {
      pressed.current = button;
      if (possible) void move(to);
    };
    return (
      <button type="button" class="icon-button part-mover" aria-label={`Move ${title} ${direction}`} title={`Move ${direction}`} aria-disabled={!possible} onClick={(event) => press(event.currentTarget)}>
        <Icon name={direction === "up" ? "left" : "right"} />
      </button>
    );
  };
  return (
    <span class="part-tools">
      {mover("up", index - 1)}
      {mover("down", index + 1)}
      <IconButton icon="trash" label={`Delete ${title}`} onClick={remove} />
    </span>
  );
}
