// The page's editors, each on a real node.
import {setImmediate as turn} from 'node:timers/promises';
import {firstElement} from '../../bytes.ts';
import {createEditor} from '../../editor/surface.ts';
import {call, share} from '../nodes.mjs';
import {press} from './generator.mjs';

/** Far more than a history needs. */
const maxWrites = 500;

class User {
  /** While the node is slow, it acts on a write but its reply waits here. Later edits then wait in the editor. */
  #replies;

  constructor(who, id, errors) {
    let writes = 0;
    const client = {
      read: async (request, fields) => call(who, request, fields),
      write: async (request, fields) => {
        writes++;
        if (writes > maxWrites) throw new Error('the editor keeps writing');
        const body = call(who, request, fields);
        if (this.#replies) await new Promise(resume => this.#replies.push(resume));
        return {body};
      },
      subscribe: (view, fields, show) => {
        this.refresh = () => show(call(who, view, fields));
        return () => {};
      },
    };
    const listener = {
      show: ({problem}) => problem && errors.push(problem),
      refused: (action, why) => errors.push(new Error(`could not ${action}: ${why.message}`)),
    };
    this.editor = createEditor(document.createElement('div'), client, id, listener).editor;
    this.editor.setEditable(true, false);
    this.refresh();
  }

  setSlow(slow) {
    if (!slow) this.#replies?.forEach(resume => resume());
    this.#replies = slow ? this.#replies ?? [] : undefined;
  }

  travel(direction) {
    press(this.editor, direction === 'undo' ? 'z' : 'y', {ctrlKey: true});
  }
}

export class Lgos {
  errors = [];
  users = [];

  constructor(content) {
    call(0, 'begin apart');
    this.id = firstElement(call(0, 'create_document', {title: 't', content: JSON.stringify(content)}).op);
    share([0, 1, 2]);
  }

  /** Opens another editor. One that comes late shares the first user's node. */
  open(late) {
    this.users.push(new User(late ? 0 : this.users.length, this.id, this.errors));
  }

  async share(users) {
    for (const user of share(users)) this.users[user].refresh();
    await turn();
  }
}
