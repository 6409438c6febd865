// The schema and behaviour of the editor.
import { Extension, type Extensions } from "@tiptap/core";
import { Image } from "@tiptap/extension-image";
import { TableKit } from "@tiptap/extension-table";
import { StarterKit } from "@tiptap/starter-kit";
import { isSafeLink } from "../links.ts";
import { trackingPlugin } from "./track.ts";

/** The graph has only an image's hash, so a labelled box stands for it. Nothing is fetched. */
const ImageBox = Image.extend({
  parseHTML: () => [{ tag: 'div[role="img"][src^="sha256:"]' }],
  renderHTML({ node, HTMLAttributes }) {
    const label = `Image: ${String(node.attrs.alt || node.attrs.title || "no description")}`;
    return ["div", { ...HTMLAttributes, role: "img", class: "image-box", "aria-label": label }];
  },
  addInputRules: () => [],
});

export function extensions(): Extensions {
  return [
    // A trailing paragraph would be written by every reader. Without autolink a link does not grow, as on the node.
    StarterKit.configure({ trailingNode: false, link: { autolink: false, openOnClick: false, isAllowedUri: isSafeLink } }),
    TableKit,
    ImageBox,
    Extension.create({ name: "leaves", addProseMirrorPlugins: () => [trackingPlugin()] }),
  ];
}
