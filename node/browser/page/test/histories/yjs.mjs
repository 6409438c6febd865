// Editors with the page's extensions, bound to Yjs by y-prosemirror with its defaults.
import {Editor, Extension, getSchema} from '@tiptap/core';
import {prosemirrorJSONToYDoc, redo, undo, ySyncPlugin, yUndoPlugin, yUndoPluginKey} from 'y-prosemirror';
import * as Y from 'yjs';
import {extensions} from '../../editor/extensions.ts';

const schema = getSchema(extensions());

/** The most rounds in which editors may answer each other's edits with edits of their own. */
const maxRounds = 10;

class User {
  doc = new Y.Doc();

  constructor(number, update) {
    this.doc.clientID = number;
    Y.applyUpdate(this.doc, update);
    const plugins = () => [ySyncPlugin(this.doc.getXmlFragment('prosemirror')), yUndoPlugin()];
    const binding = Extension.create({name: 'binding', priority: 1000, addProseMirrorPlugins: plugins});
    this.editor = new Editor({element: document.createElement('div'), injectCSS: false, extensions: [...extensions(), binding]});
  }

  /** Yjs takes an edit at once. This is called before each action, which is a step of its own for undo. */
  setSlow() {
    yUndoPluginKey.getState(this.editor.state).undoManager.stopCapturing();
  }

  travel(direction) {
    ({undo, redo})[direction](this.editor.state);
  }
}

export class Yjs {
  errors = [];
  users = [];

  constructor(content) {
    this.first = Y.encodeStateAsUpdate(prosemirrorJSONToYDoc(schema, content));
  }

  open(late) {
    this.users.push(new User(this.users.length + 1, late ? Y.encodeStateAsUpdate(this.users[0].doc) : this.first));
  }

  async share(users) {
    const docs = users.map(user => this.users[user].doc);
    for (let round = 0; round < maxRounds && docs.some(doc => !Y.equalSnapshots(Y.snapshot(doc), Y.snapshot(docs[0]))); round++) {
      const update = Y.mergeUpdates(docs.map(doc => Y.encodeStateAsUpdate(doc)));
      for (const doc of docs) Y.applyUpdate(doc, update, 'network');
    }
  }
}
