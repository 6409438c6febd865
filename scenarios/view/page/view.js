import {$, el, table, fold, ask, count, plural, seconds, instant, fragment, place} from './dom.js';
import {Timeline} from './timeline.js';
import {Network, legend} from './network.js';
import {drawHost, noHost} from './host.js';
import {setUpSearch} from './search.js';
import {Panels, linked} from './panels.js';

let run, timeline, network, panels;
let latest = null; // the latest request
let shown = null; // the response that is rendered
let wanted = null; // the latest request, while it is pending
let flight = null;  // aborts it

// show fetches and renders a moment. If several are pending, the last one wins.
async function show(want, push) {
  flight?.abort();
  const mine = flight = new AbortController();
  latest = wanted = want;
  document.body.classList.add('busy');
  try {
    const m = await ask('moment', {...want, ...Object.fromEntries(place)}, mine.signal);
    shown = m;
    draw(m);
    const here = fragment({at: m.at, host: m.host?.host ?? m.asleep, event: want.event || want.n ? m.host?.event.key : undefined}, panels.address());
    if (location.hash !== here) history[push ? 'pushState' : 'replaceState'](null, '', here);
    $('error').hidden = true;
  } catch (e) {
    if (e.name === 'AbortError') return;
    $('error').textContent = e.message;
    $('error').hidden = false;
  }
  if (flight === mine) {
    flight = wanted = null;
    document.body.classList.remove('busy');
  }
}

function draw(m) {
  timeline.move(m.at);
  const h = m.host, picked = h?.host ?? m.asleep ?? 0;
  const s = network.show(m.network, picked);
  $('slider').value = timeline.share(m.at);
  $('slider').setAttribute('aria-valuetext', seconds(m.at));
  $('at').value = instant(m.at);
  $('host').value = picked || '';
  $('nohost').disabled = !picked;
  $('back').disabled = h ? h.n <= 1 : m.before < 0;
  $('forward').disabled = h ? h.n >= h.total : m.after < 0;
  $('now').textContent = `${seconds(m.at)}` + (h ? `, host ${h.host}, step ${count(h.n)} of ${count(h.total)}: ${h.event.text}` + (h.event.at !== m.at ? `, at ${seconds(h.event.at)}` : '')
    : m.asleep ? `, host ${m.asleep} ${unrecorded(m.asleep) ? 'was not recorded' : 'has not booted yet'}` : since(m));
  const all = run.hosts.filter(x => !x.absent).length, up = all - s.down.size - s.unborn.size;
  const liars = run.hosts.filter(x => !x.absent && run.groups[x.group].liar).length;
  $('network-now').textContent = run.recording ? `Host 1 has connections to ${count(s.links.length)} of the ${plural(all - 1, 'peer')} that it met. Only host 1 was recorded.`
    : `${count(up)} of ${count(all)} hosts are up, ${plural(s.links.length, 'connection')}` + (s.cut ? `, ${count(s.cut)} blocked by a partition` : '')
    + (s.half ? `, ${count(s.half)} half-open` : '') + (liars ? `; ${plural(liars, 'Byzantine node')}, ${plural([...s.lies.values()].reduce((a, b) => a + b, 0), 'Byzantine action')} so far` : '') + '.';
  $('on').replaceChildren(...on(s.faults));
  $('regions').replaceChildren(table('Hosts by region', [['region'], ['hosts', 'n'], ['up', 'n'], ['down', 'n'], ['Byzantine', 'n'], ['other release', 'n'], ['connections', 'n'], ['blocked', 'n']], network.rows()));
  $('log').replaceChildren(...m.network.last.map(l => el('li', {}, el('time', {}, seconds(l.at)), l.host ? el('a', {href: fragment({at: l.at, host: l.host})}, `host ${l.host}`) : '', ` ${l.text}`)));
  $('older').hidden = !m.network.older;
  if (h) drawHost(h, network.words(h.host)); else noHost(m.asleep, unrecorded(m.asleep));
  const inApps = $('apps').contains(document.activeElement);
  $('noapps').hidden = Boolean(m.apps);
  $('apps').innerHTML = m.apps ?? ''; // the server's html/template has escaped all that users wrote
  if (inApps) $('apps-h').focus({preventScroll: true});
  panels.show(m);
  document.title = `${seconds(m.at)}${picked ? `, host ${picked}` : ''} · ${title()}`;
}

// on lists the active faults. Single-host faults of one kind share a line.
function on(faults) {
  const lines = [];
  for (const kind of new Set(faults.map(f => f.kind))) {
    const all = faults.filter(f => f.kind === kind), many = all.filter(f => f.hosts && f.end > f.begin);
    for (const f of all.filter(f => !many.includes(f) || many.length < 3)) {
      lines.push(el('li', {}, el('strong', {}, kind), ` from ${seconds(f.begin)} to ${seconds(f.end)}`
        + (f.sides ? `: ${plural(f.sides.from.size, 'host')} ${f.both ? `and ${count(f.sides.to.size)} others cannot reach each other` : `cannot reach ${count(f.sides.to.size)} others`}` : f.hosts ? `: ${named(f.hosts)}` : '')));
    }
    if (many.length >= 3) lines.push(el('li', {}, el('strong', {}, kind), ` ×${count(many.length)}, the last until ${seconds(Math.max(...many.map(f => f.end)))}: ${named(many.map(f => f.hosts).join(', '))}`));
  }
  return lines;
}

// named formats a list of hosts, and truncates a long one.
function named(list) {
  const text = list.replace(/,(?! )/g, ', ');
  return `${/[-,]/.test(list) ? 'hosts' : 'host'} ${text.length > 160 ? text.slice(0, text.lastIndexOf(',', 160)) + ' …' : text}`;
}

// since says what changed in the network at this time, or for how long nothing has.
function since(m) {
  const last = m.network.last[0];
  if (!last) return ': nothing has happened yet';
  return last.at === m.at ? `: ${last.host ? `host ${last.host} ` : ''}${last.text}` : `: no network change since ${seconds(last.at)}`;
}

// step moves one event forward or back: of the selected host, or else of the network.
function step(by) {
  const h = shown?.host;
  if (h) {
    const from = wanted?.host === h.host && wanted.n ? wanted.n : h.n, n = from + by;
    if (n >= 1 && n <= h.total) show({host: h.host, n});
    return;
  }
  const at = by < 0 ? shown?.before : shown?.after;
  if (!wanted && at >= 0) show({at: instant(at), host: shown.asleep});
}

const title = () => run.recording ? run.scenario : `${run.scenario}@${run.seed}`;
const unrecorded = h => run.recording && h > 1;
const host = () => shown?.host?.host ?? shown?.asleep;
const clamp = ns => Math.max(0, Math.min(run.end, Math.round(ns)));
const jump = (at, push) => show({at: instant(clamp(at)), host: host()}, push);
const edge = last => shown?.host ? show({host: host(), n: last ? shown.host.total : 1}) : jump(last ? run.end : 0);

function search() {
  panels.openTab('search');
  $('s-text').focus();
}

function keys(e) {
  const field = e.target.closest('input:not([type=range]), select, textarea');
  if (e.ctrlKey || e.metaKey || e.altKey || field) {
    if (e.key === 'Escape' && field) field.blur();
    return;
  }
  const deeds = {
    ArrowLeft: () => e.shiftKey ? jump(shown.at - 1e9) : step(-1), ArrowRight: () => e.shiftKey ? jump(shown.at + 1e9) : step(1),
    Home: () => edge(false), End: () => edge(true), '/': search,
  };
  if (!deeds[e.key] || !shown) return;
  e.preventDefault();
  deeds[e.key]();
}

// follow shows what the URL names. A link that names only panels keeps the moment.
function follow() {
  const p = new URLSearchParams(location.hash.slice(1));
  if (location.hash === '#moment') return;
  panels.follow(p);
  if (latest && p.size > 0 && !['at', 'host', 'app'].some(key => p.has(key))) return show(latest);
  for (const key of ['app', 'element', 'space']) if (p.get(key)) place.set(key, p.get(key)); else place.delete(key);
  const want = {at: p.get('at') ?? undefined, host: p.get('host') ?? undefined, event: p.get('event') ?? undefined};
  if (want.event && want.host) delete want.at;
  else if (!want.at && !want.host && run.explainable) return openAtCause();
  else if (!want.at) {
    const first = run.first ?? {at: 0};
    Object.assign(want, {at: instant(first.at), host: want.host ?? first.host});
  }
  show(want);
}

// openAtCause shows the violation until the explanation is ready, and then its key step, unless the user has moved on.
async function openAtCause() {
  const first = run.first ?? {at: run.end}, violation = run.verdicts.find(v => v.outcome === 'fail' && v.at === first.at && v.event);
  const waiting = violation ? {host: violation.host, event: violation.event} : {at: instant(first.at)}; // a host's last step may be unrelated
  show(waiting);
  const step = await panels.keyStep();
  if (latest !== waiting) return;
  if (step) panels.fitCause(step);
  const {at, host, key} = step ?? first;
  await show(key ? {host, event: key} : {at: instant(at), host: host || undefined});
  document.querySelector('#story .root, .story .marked[aria-current]')?.scrollIntoView({block: 'nearest'}); // the cause's sentence comes first
}

// outcome labels a verdict, with the scenario's expectations weighed in.
function outcome(v) {
  const text = v.grade === v.outcome ? v.outcome : {fail: 'failed as expected', pass: 'did not fail', vacuous: 'nothing to check'}[v.outcome];
  return el('span', {class: `badge ${v.grade}`}, text);
}

function verdicts(caption, list) {
  return el('div', {class: 'scroll tall', tabindex: 0, role: 'region', 'aria-label': caption}, table(caption, [['checker'], ['outcome'], ['time'], ['reason', 'wrap']],
    list.map(v => ({cells: [v.checker, outcome(v), v.at || v.event ? el('a', {href: fragment(v)}, seconds(v.at)) : '', v.linked ? linked(v.linked) : v.why]}))));
}

function describe() {
  const expected = run.grade === 'pass' && run.outcome === 'fail';
  $('title').textContent = title();
  $('outcome').textContent = expected ? 'failed as expected' : run.grade;
  $('outcome').className = `badge ${run.grade}`;
  $('outcome').hidden = false;
  $('facts').textContent = (run.recording ? `one real node, ${seconds(run.end)}` : `${plural(run.hosts.filter(h => !h.absent).length, 'host')}, ${seconds(run.end)} of virtual time`)
    + `, ${count(run.inputs)} inputs recorded, digest ${run.digest.slice(0, 16)}, ${run.build}`;
  $('why').textContent = (expected ? 'This scenario is meant to fail, so the run counts as a pass. Reported by ' : '') + (run.why || run.about);
  $('why').hidden = Boolean(run.explainable); // the explanation begins with it
  $('facts').title = $('facts').textContent;
  const failing = run.verdicts.filter(v => v.grade !== 'pass' || v.outcome === 'fail'), others = run.verdicts.filter(v => !failing.includes(v));
  $('verdicts').firstElementChild.append(' ', el('small', {}, `${plural(run.verdicts.length, 'checker')}, ${failing.length ? `${failing.length} did not pass` : 'none failed'}`));
  if (failing.length) $('verdicts').append(verdicts('Checkers that did not pass', failing));
  if (others.length) $('verdicts').append(fold('passed', !failing.length, `${plural(others.length, 'checker')} passed`, verdicts('Checkers that passed', others)));
  $('faults').firstElementChild.append(' ', el('small', {}, plural(run.faults.length, 'window')));
  $('faults').append(el('div', {class: 'scroll tall', tabindex: 0, role: 'region', 'aria-label': 'Faults'}, table('Fault windows and their effects', [['fault'], ['from'], ['to'], ['effect', 'wrap']],
    run.faults.map(f => ({cells: [f.kind, el('a', {href: fragment({at: f.begin})}, seconds(f.begin)), el('a', {href: fragment({at: f.end})}, seconds(f.end)), f.effects.join(', ') || 'no effect']})))));
  if (run.recording) for (const id of ['faults', 'regions', 'legend']) $(id).style.display = 'none';
  $('host').max = $('s-host').max = run.nodes;
}

async function start() {
  try {
    run = await ask('run');
  } catch (e) {
    $('error').textContent = `Cannot reach lgos-sim view. Is it still running? ${e.message}`;
    $('error').hidden = false;
    return;
  }
  describe();
  timeline = new Timeline($('timeline'), run, at => jump(at));
  network = new Network($('canvas'), $('tip'), run, h => show({at: instant(shown.at), host: h}, true));
  panels = new Panels(run, end => { timeline.spare(end); $('slider').value = timeline.share(timeline.at); });
  legend($('legend'));
  setUpSearch(run);
  $('slider').addEventListener('input', () => jump(timeline.time(+$('slider').value)));
  const press = {first: () => edge(false), last: () => edge(true), back: () => step(-1), forward: () => step(1), minus: () => jump(shown.at - 1e9), plus: () => jump(shown.at + 1e9),
    nohost: () => show({at: instant(shown.at)}, true)};
  for (const [id, deed] of Object.entries(press)) $(id).addEventListener('click', deed);
  $('copy').addEventListener('click', async () => {
    try { await navigator.clipboard.writeText(location.href); $('copy').textContent = 'Copied'; } catch { $('copy').textContent = 'Copy it from the address bar'; }
    setTimeout(() => { $('copy').textContent = 'Copy link'; }, 2000);
  });
  $('at').addEventListener('change', () => show({at: /^[\d.]+$/.test($('at').value) ? $('at').value + 's' : $('at').value.trim(), host: host()}, true));
  $('host').addEventListener('change', () => show({at: instant(shown.at), host: $('host').value || undefined}, true));
  $('skip').addEventListener('click', e => { e.preventDefault(); $('back').focus(); });
  document.addEventListener('keydown', keys);
  addEventListener('hashchange', follow);
  follow();
}

start();
