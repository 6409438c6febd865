// The user's steps for undo and redo. The node takes edits back, so a step is only the ids of its operations.
import type { Transaction } from "@tiptap/pm/state";
import { ReplaceStep } from "@tiptap/pm/transform";
import { type Client, Denial } from "../../src/client.ts";

/** One command, or one burst of typing. Without operations, it is an edit from before a reload, which the node chooses. */
export interface Step {
  operations: Uint8Array[];
}

export type Direction = "undo" | "redo";

/** The pause that ends a burst of typing. */
const burstMs = 1000;

/** The node's limit for one request. */
const maxOperations = 100;

/** Reports whether a transaction only types or deletes text within a block. */
function isTyping(tr: Transaction): boolean {
  const [step] = tr.steps;
  if (!(step instanceof ReplaceStep) || tr.getMeta("uiEvent") !== undefined) return false;
  const from = tr.before.resolve(step.from);
  const inline = step.slice.content.firstChild?.isInline ?? true;
  return inline && from.parent.isTextblock && step.to <= from.end() && tr.steps.slice(1).every((later) => !(later instanceof ReplaceStep));
}

export class History {
  private readonly stacks: Record<Direction, Step[]> = { undo: [], redo: [] };
  private burst?: { step: Step; time: number; composition: unknown };
  private edited = false;

  /** Returns the step to which one of the user's changes belongs. */
  stepOf(tr: Transaction): Step {
    const { burst } = this;
    const typing = isTyping(tr);
    const composition: unknown = tr.getMeta("composition");
    const continues = burst && typing && (tr.time - burst.time < burstMs || (composition !== undefined && composition === burst.composition));
    const step = continues ? burst.step : { operations: [] };
    this.burst = typing ? { step, time: tr.time, composition } : undefined;
    return step;
  }

  endBurst(): void {
    this.burst = undefined;
  }

  /** Adds an operation that the node has accepted. */
  record(step: Step, operation: Uint8Array): void {
    if (step.operations.length === 0) this.stacks.undo.push(step);
    step.operations.push(operation);
    this.stacks.redo.length = 0;
    this.edited = true;
  }

  /** Undoes or redoes the newest step for which that changes anything. */
  async travel(direction: Direction, client: Pick<Client, "write">, document: Uint8Array): Promise<void> {
    const from = this.stacks[direction];
    const to = this.stacks[direction === "undo" ? "redo" : "undo"];
    if (direction === "redo" && from.length === 0 && this.edited) return;
    const request = async (edits?: Uint8Array[]) => {
      try {
        await client.write(`${direction}_edit`, { document, ...(edits && { edits }) });
        return true;
      } catch (error) {
        if (error instanceof Denial && error.code === "no-change") return false;
        throw error;
      }
    };
    let changed = false;
    do {
      const step = from.at(-1) ?? { operations: [] };
      if (step.operations.length === 0) changed = await request();
      for (let i = 0; i < step.operations.length; i += maxOperations) {
        const accepted = await request(step.operations.slice(i, i + maxOperations));
        changed ||= accepted;
      }
      from.pop();
      if (changed) to.push(step);
    } while (!changed && from.length > 0);
  }
}
