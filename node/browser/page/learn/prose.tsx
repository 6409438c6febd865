// Shows a part of a document for reading, with the editor's schema and images.
import { Editor, type JSONContent } from "@tiptap/core";
import { EditorState } from "@tiptap/pm/state";
import { useLayoutEffect, useRef } from "preact/hooks";
import { extensions } from "../editor/extensions.ts";
import { imagePlugin } from "../editor/images.ts";
import { useSpace } from "../state.ts";

/** An author must not choose classes or targets in another user's page, so links keep only href, and code no language. */
function safe(node: JSONContent): JSONContent {
  return {
    ...node,
    attrs: node.type === "codeBlock" ? undefined : node.attrs,
    marks: node.marks?.map(({ type, attrs }) => ({ type, attrs: { href: attrs?.href as unknown } })),
    content: node.content?.map(safe),
  };
}

export function Prose({ document, content }: { document: Uint8Array; content: JSONContent[] }) {
  const { client } = useSpace();
  const place = useRef<HTMLDivElement>(null);
  const reader = useRef<Editor | undefined>(undefined);
  useLayoutEffect(() => {
    const editorProps = { attributes: { role: "document", class: "prose lesson-prose" } };
    const editor = new Editor({ element: place.current, editable: false, injectCSS: false, extensions: extensions(), editorProps });
    editor.registerPlugin(imagePlugin(editor, client, document));
    reader.current = editor;
    return () => editor.destroy();
  }, []);
  // A transaction would drop what the schema forbids, such as an item that begins with the lesson's heading.
  useLayoutEffect(() => {
    if (!reader.current) return;
    const { view, schema, state } = reader.current;
    view.updateState(EditorState.create({ doc: schema.nodeFromJSON(safe({ type: "doc", content })), plugins: state.plugins }));
  }, [content]);
  return <div ref={place} />;
}
