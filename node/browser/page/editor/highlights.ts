// Highlights passages, such as those with comments. Typing looks again only for those in the edited block.
import type { Editor } from "@tiptap/core";
import { type EditorState, Plugin, PluginKey } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { findPassage, type Passage, positionOf } from "./anchors.ts";
import { editedLeaves } from "./model.ts";
import { leavesOf } from "./track.ts";

export interface Highlight {
  /** The elements have it as `data-highlight`. */
  id: string;
  passage: Passage;
  active: boolean;
}

interface Highlighted {
  highlights: Highlight[];
  decorations: DecorationSet;
}

const pluginKey = new PluginKey<Highlighted>("highlights");

const idOf = (decoration: Decoration) => (decoration.spec as { id: string }).id;

function decorate(state: EditorState, highlights: Highlight[], reach?: number): Decoration[] {
  return highlights.flatMap(({ id, passage, active }) => {
    const found = findPassage(leavesOf(state), passage, reach);
    if (!found) return [];
    const [from, to] = [found.from, found.to].map((place) => positionOf(state, place));
    return from < to ? Decoration.inline(from, to, { nodeName: "mark", class: active ? "active" : "", "data-highlight": id }, { id }) : [];
  });
}

/** It must follow the tracking plugin. */
export function highlightPlugin(): Plugin<Highlighted> {
  return new Plugin<Highlighted>({
    key: pluginKey,
    state: {
      init: () => ({ highlights: [], decorations: DecorationSet.empty }),
      apply(tr, old, before, state) {
        const given = tr.getMeta(pluginKey) as Highlight[] | undefined;
        const highlights = given ?? old.highlights;
        const leaves = leavesOf(state);
        if (!given && (highlights.length === 0 || leaves === leavesOf(before))) return old;
        const edited = given ? undefined : editedLeaves(leavesOf(before), leaves);
        if (!edited) return { highlights, decorations: DecorationSet.create(state.doc, decorate(state, highlights)) };

        const blocks = new Set(edited.map((index) => leaves[index].key));
        const fresh = decorate(state, highlights.filter(({ passage }) => blocks.has(passage.block)), 0);
        const mapped = old.decorations.map(tr.mapping, state.doc);
        if (fresh.length === 0) return { highlights, decorations: mapped };
        const replaced = new Set(fresh.map(idOf));
        return { highlights, decorations: mapped.remove(mapped.find().filter((x) => replaced.has(idOf(x)))).add(state.doc, fresh) };
      },
    },
    props: { decorations: (state) => pluginKey.getState(state)?.decorations },
  });
}

export function setHighlights({ view }: Editor, highlights: Highlight[]): void {
  view.dispatch(view.state.tr.setMeta(pluginKey, highlights));
}
