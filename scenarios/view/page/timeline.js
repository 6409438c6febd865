import {el, seconds, plural} from './dom.js';

const paceTop = 18, paceHigh = 40, lane = 17;
const activeShare = .8; // the least part of the width for the time that is not compressed
const tickGap = 70; // the fewest pixels between two times on the axis

// Timeline draws the whole run: its activity, the fault windows, the violations, and the selected time.
// A long quiet period has a smaller scale, but only after the violations and the explanation.
export class Timeline {
  constructor(box, run, go) {
    Object.assign(this, {box, run, go, at: 0});
    this.quiet = run.calm; // where the smaller scale may begin
    const failures = run.verdicts.filter(v => v.outcome === 'fail' && v.at < run.end); // a final check does not say when things went wrong
    this.spare(Math.max(0, ...failures.map(v => v.at)));
    new ResizeObserver(() => this.draw()).observe(box);
  }

  // spare keeps the full scale up to a time.
  spare(ns) {
    this.quiet = Math.max(this.quiet, ns);
    this.compressed = !this.run.recording && this.quiet > 0 && this.quiet < this.run.end * activeShare;
    this.draw();
  }

  // share returns the position of a time, from 0 to 1.
  share(ns) {
    const {quiet, run: {end}} = this;
    if (!this.compressed) return end ? ns / end : 0;
    return ns <= quiet ? activeShare * ns / quiet : activeShare + (1 - activeShare) * (ns - quiet) / (end - quiet);
  }

  // time is the inverse of share.
  time(share) {
    const {quiet, run: {end}} = this;
    if (!this.compressed) return share * end;
    return share <= activeShare ? quiet * share / activeShare : quiet + (end - quiet) * (share - activeShare) / (1 - activeShare);
  }

  x(ns) { return this.share(ns) * (this.wide - 2) + 1; }

  // ticks returns the seconds to mark on the axis. Of a compressed quiet period, it marks only the end.
  ticks() {
    const last = this.compressed ? this.quiet : this.run.end;
    const least = last / 1e9 * tickGap / this.x(last);
    const every = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200].find(s => s >= least) ?? Math.ceil(least / 3600) * 3600;
    const ticks = Array.from({length: Math.floor(last / 1e9 / every) + 1}, (_, i) => i * every);
    return this.compressed ? [...ticks, this.run.end / 1e9] : ticks;
  }

  draw() {
    const {run} = this, width = this.box.clientWidth;
    if (!width) return;
    this.wide = width;
    const kinds = [...new Set(run.faults.map(f => f.kind))];
    const failing = run.verdicts.filter(v => v.outcome === 'fail');
    const lanesTop = paceTop + paceHigh + 6, marksTop = lanesTop + kinds.length * lane + 4;
    const axis = marksTop + failing.length * lane + 4, high = axis + 18;
    const compressedLabel = width < 500 ? 'compressed' : `compressed after ${+(this.quiet / 1e9).toFixed(1)} s`;
    const svg = el('svg:svg', {viewBox: `0 0 ${width} ${high}`, role: 'img', 'aria-label': this.summary(failing)});
    const defs = el('svg:defs', {}, el('svg:pattern', {id: 'hatch', width: 6, height: 6, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)'},
      el('svg:rect', {width: 6, height: 6, class: 't-hatch', fill: 'var(--fault)'}), el('svg:line', {x1: 0, y1: 0, x2: 0, y2: 6, stroke: 'var(--faultline)', 'stroke-width': 1.2})));
    svg.append(defs);
    for (const f of run.faults) { // an active fault shades the whole height
      const w = Math.max(1, this.x(f.end) - this.x(f.begin));
      if (f.end > f.begin) svg.append(el('svg:rect', {x: this.x(f.begin), y: paceTop, width: w, height: paceHigh, fill: 'var(--fault)', opacity: .28}));
    }
    const most = Math.max(1, ...run.pace.inputs), step = run.pace.every;
    let path = `M1 ${paceTop + paceHigh}`;
    run.pace.inputs.forEach((n, i) => {
      const y = paceTop + paceHigh - n / most * paceHigh;
      path += `L${this.x(Math.min(i * step, run.end)).toFixed(1)} ${y.toFixed(1)}L${this.x(Math.min((i + 1) * step, run.end)).toFixed(1)} ${y.toFixed(1)}`;
    });
    svg.append(el('svg:path', {d: path + `L${this.x(run.end)} ${paceTop + paceHigh}Z`, class: 't-pace'}),
      el('svg:text', {x: 8, y: paceTop - 6, class: 'name'}, `inputs${run.recording || width < 500 ? '' : ' on all hosts'}, peak ${Math.round(most / (step / 1e9)).toLocaleString('en-US')} per second`));
    kinds.forEach((kind, i) => {
      const y = lanesTop + i * lane, of = run.faults.filter(f => f.kind === kind);
      for (const f of of) {
        svg.append(el('svg:rect', {x: this.x(f.begin), y: y + 1, width: Math.max(1.5, this.x(f.end) - this.x(f.begin)), height: lane - 4, rx: 1.5, class: 't-fault', fill: 'url(#hatch)'},
          el('svg:title', {}, `${kind}, ${seconds(f.begin)} to ${seconds(f.end)}`)));
      }
      const from = Math.max(2, Math.min(this.x(Math.min(...of.map(f => f.begin))) + 4, width - 110));
      svg.append(el('svg:text', {x: from, y: y + lane - 6, class: 'name'}, of.length > 1 ? `${kind} ×${of.length}` : kind));
    });
    if (!run.recording && run.calm < run.end) svg.append(el('svg:line', {x1: this.x(run.calm), x2: this.x(run.calm), y1: paceTop, y2: axis, class: 't-calm'}),
      el('svg:text', {x: width - 8, y: paceTop - 6, class: 'name', 'text-anchor': 'end'}, this.compressed ? compressedLabel : `quiet period from ${+(run.calm / 1e9).toFixed(1)} s`));
    for (const [i, v] of failing.entries()) {
      const x = this.x(v.at), y = marksTop + i * lane + 8, left = x > width - 160;
      svg.append(el('svg:path', {d: `M${x - 4} ${y - 4}L${x + 4} ${y + 4}M${x + 4} ${y - 4}L${x - 4} ${y + 4}`, class: 't-bad'}),
        el('svg:line', {x1: x, x2: x, y1: paceTop, y2: y - 6, class: 't-bad', 'stroke-width': 1, 'stroke-dasharray': '2 3'}),
        el('svg:text', {x: x + (left ? -8 : 8), y: y + 4, class: 't-badtext', 'text-anchor': left ? 'end' : 'start'}, `${v.checker} fails`));
    }
    svg.append(el('svg:line', {x1: 0, x2: width, y1: axis, y2: axis, class: 't-axis'}));
    for (const s of this.ticks()) {
      const x = this.x(s * 1e9);
      svg.append(el('svg:line', {x1: x, x2: x, y1: axis, y2: axis + 4, class: 't-axis'}), el('svg:text', {x, y: axis + 15, 'text-anchor': s ? (x > width - 20 ? 'end' : 'middle') : 'start'}, `${+s.toFixed(1)} s`));
    }
    this.head = el('svg:g', {}, el('svg:line', {x1: 0, x2: 0, y1: 0, y2: axis, class: 't-head'}), el('svg:path', {d: 'M-5 0h10l-5 7z', class: 't-grip'}));
    svg.append(this.head);
    const pick = e => this.go(Math.round(this.time(Math.max(0, Math.min(1, (e.clientX - svg.getBoundingClientRect().left - 1) / (svg.getBoundingClientRect().width - 2))))));
    svg.addEventListener('pointerdown', e => { if (e.button === 0) { svg.setPointerCapture(e.pointerId); pick(e); } });
    svg.addEventListener('pointermove', e => { if (e.buttons & 1) pick(e); });
    this.box.replaceChildren(svg);
    this.move(this.at);
  }

  summary(failing) {
    const r = this.run;
    if (r.recording) return `${seconds(r.end)} of one real node`;
    return `${seconds(r.end)} of virtual time, quiet period from ${seconds(r.calm)}; ${plural(r.faults.length, 'fault window')}; `
      + (failing.length ? failing.map(v => `${v.property || v.checker} fails at ${seconds(v.at)}`).join(', ') : 'no checker fails');
  }

  move(at) {
    this.at = at;
    this.head?.setAttribute('transform', `translate(${this.x(at).toFixed(2)} 0)`);
  }
}
