import {$, el, table, ask, fragment, seconds, plural} from './dom.js';
import {linked} from './panels.js';

// setUpSearch fills in the event kinds and handles the search form.
export function setUpSearch(run) {
  $('s-kind').append(...run.kinds.map(k => el('option', {}, k)), el('optgroup', {label: 'needs a host'}, run.bulk_kinds.map(k => el('option', {}, k))));
  let params, rows = [];
  const find = async () => {
    try {
      const a = await ask('search', params);
      rows.push(...a.found.map(f => ({cells: [el('a', {href: fragment({at: f.at, host: f.host, event: f.key}), class: 'mono'}, seconds(f.at)), f.host || 'simulator', f.kind, linked(f.linked)]})));
      $('found').textContent = rows.length ? `${plural(rows.length, 'event')}${a.next ? ', and more' : ''}.` : 'No events match.';
      $('results').replaceChildren(...rows.length ? [table('Matching events, earliest first', [['time'], ['host', 'n'], ['kind'], ['details', 'wrap']], rows)] : []);
      $('more').hidden = !a.next;
      params.after = a.next;
    } catch (e) {
      $('found').textContent = e.message;
      $('results').replaceChildren();
      $('more').hidden = true;
    }
  };
  $('search').addEventListener('submit', e => {
    e.preventDefault();
    const from = $('s-from').value.trim();
    params = {text: $('s-text').value.trim(), kind: $('s-kind').value, host: $('s-host').value, op: $('s-op').value.trim(), from: /^[\d.]+$/.test(from) ? from + 's' : from};
    rows = [];
    find();
  });
  $('more').addEventListener('click', find);
}
