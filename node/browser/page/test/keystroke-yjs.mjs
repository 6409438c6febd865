// The page's editor on Yjs and y-prosemirror, for BenchmarkKeystroke of internal/live/browsertest. That provides `send`.
import {Editor, Extension, getSchema} from '@tiptap/core';
import {prosemirrorJSONToYDoc, ySyncPlugin, yUndoPlugin} from 'y-prosemirror';
import * as Y from 'yjs';
import {extensions} from '../editor/extensions.ts';

const docs = new Map();
let editor;

function docNamed(name) {
  if (!docs.has(name)) {
    docs.set(name, new Y.Doc());
    docs.get(name).on('update', (update, origin) => origin !== 'network' && globalThis.send(name, update.toBase64()));
  }
  return docs.get(name);
}

globalThis.receive = (name, update) => Y.applyUpdate(docNamed(name), Uint8Array.fromBase64(update), 'network');

globalThis.create = (name, content) => {
  Y.applyUpdate(docNamed(name), Y.encodeStateAsUpdate(prosemirrorJSONToYDoc(getSchema(extensions()), {type: 'doc', content})));
};

/** Opens a document, and reports whether it has arrived. */
globalThis.show = name => {
  if (!docs.has(name)) return false;
  editor?.destroy();
  const paper = document.createElement('div');
  paper.className = 'paper';
  paper.style.height = '100vh';
  document.body.replaceChildren(paper);
  const plugins = () => [ySyncPlugin(docs.get(name).getXmlFragment('prosemirror')), yUndoPlugin()];
  editor = new Editor({
    element: paper.appendChild(document.createElement('div')),
    injectCSS: false,
    extensions: [...extensions(), Extension.create({name: 'binding', priority: 1000, addProseMirrorPlugins: plugins})],
    editorProps: {attributes: {class: 'prose'}},
  });
  return true;
};
