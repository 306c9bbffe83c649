"use strict";
const byId = id => document.getElementById(id);
const data = JSON.parse(byId("data").textContent);

/** A browser becomes slow with more bars than these. */
const MOST_BARS = 4000;
/** Up to this many operations of a counterexample get a row each, with room for a label. */
const FEW = 30;
const ROW = 26, AXIS = 40, PAD = 10;

/** The data's times count from an origin, because JavaScript would round nanoseconds since 1970. */
const exact = time => String(BigInt(data.origin) + BigInt(time));
const AXIS_TITLE = data.origin === "0" ? "time →" : `time after ${data.origin} →`;

function shape(name, attributes, parent, text) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, value);
  if (text !== undefined) node.textContent = text;
  parent.appendChild(node);
  return node;
}

const ruler = document.createElement("canvas").getContext("2d");
const widthOf = text => ruler.measureText(text).width;

/** The text, or as much of its start as fits before an ellipsis. */
function fitted(text, width) {
  if (widthOf(text) <= width) return text;
  const letters = [...text].slice(0, width / 3);
  while (letters.length && widthOf(`${letters.join("")}…`) > width) letters.pop();
  return `${letters.join("")}…`;
}

const isOpen = o => o.kind === "info" || o.ignored;

function tipOf(o) {
  const end = { ok: "answered", fail: "failed", info: "outcome unknown since" }[o.kind];
  return `${o.text}\nclient ${o.client}, called ${exact(o.call)}, ${end} ${exact(o.end)}` + (o.reason ? `\n${o.reason}` : "");
}

function showTip(event, text) {
  const tip = byId("tip");
  tip.textContent = text;
  tip.style.display = "block";
  tip.style.left = `${Math.min(event.clientX + 14, innerWidth - 340)}px`;
  tip.style.top = `${event.clientY + 14}px`;
}

const hideTip = () => { byId("tip").style.display = "none"; };

/** Operations as bars in rows, below the rows of the annotations. */
class Chart {
  /** rowEach: whether each operation has its own row, rather than each client. */
  constructor(svg, operations, notes, rowEach) {
    Object.assign(this, { svg, operations, notes, rowEach });
    this.fit();
    svg.addEventListener("wheel", event => {
      event.preventDefault();
      const at = this.timeAt(event);
      const factor = event.deltaY > 0 ? 1.25 : this.to - this.from > 1 ? 0.8 : 1;
      this.from = at - (at - this.from) * factor;
      this.to = at + (this.to - at) * factor;
      this.draw();
    }, { passive: false });
    svg.addEventListener("pointerdown", event => { this.grip = this.timeAt(event); });
    svg.addEventListener("pointermove", event => {
      if (this.grip === undefined || !(event.buttons & 1)) return;
      const shift = this.grip - this.timeAt(event);
      this.from += shift;
      this.to += shift;
      this.draw();
    });
    addEventListener("pointerup", () => { this.grip = undefined; });
    addEventListener("resize", () => this.draw());
  }

  fit() {
    let from = Infinity, to = -Infinity;
    for (const o of this.operations) { from = Math.min(from, o.call); to = Math.max(to, o.end); }
    if (from > to) { from = 0; to = 1; }
    const margin = Math.max(1, to - from) * 0.04;
    this.from = from - margin;
    this.to = to + margin;
    this.draw();
  }

  x(time) {
    return this.left + (time - this.from) / (this.to - this.from) * (this.right - this.left);
  }

  timeAt(event) {
    const x = event.clientX - this.svg.getBoundingClientRect().left;
    return this.from + (x - this.left) / (this.right - this.left) * (this.to - this.from);
  }

  draw() {
    const rowOf = o => this.rowEach ? o : `client ${o.client}`;
    const labels = new Map([...this.notes.map(n => [`note ${n.lane}`, n.lane]), ...this.operations.map(o => [rowOf(o), o.client])]);
    const tops = new Map([...labels.keys()].map((row, number) => [row, PAD + number * ROW]));
    const width = Math.max(300, this.svg.clientWidth), bottom = PAD + labels.size * ROW;
    ruler.font = `${this.svg.id === "small" ? 13 : 11}px system-ui, sans-serif`;
    this.left = Math.min(width / 3, [...labels.values()].reduce((most, it) => Math.max(most, widthOf(it)), 0) + 2 * PAD + 1);
    this.right = width - PAD;
    this.svg.setAttribute("height", bottom + AXIS);
    this.svg.replaceChildren();
    this.drawAxis(bottom);
    for (const [row, top] of tops) {
      shape("text", { x: this.left - PAD, y: top + 14, "text-anchor": "end", class: "label" }, this.svg, fitted(labels.get(row), this.left - 2 * PAD));
    }
    for (const n of this.notes.filter(it => it.end >= this.from && it.start <= this.to)) {
      this.drawBar(tops.get(`note ${n.lane}`), n.start, n.end, "note", n.text, `${n.lane}: ${n.text}\n${exact(n.start)} to ${exact(n.end)}`);
    }
    for (const o of this.chosen()) this.drawOperation(o, tops.get(rowOf(o)));
  }

  /** Of too many operations in view, an even sample. Those of the counterexample come last, on top. */
  chosen() {
    const inView = this.operations.filter(o => o.call <= this.to && (isOpen(o) || o.end >= this.from));
    const others = inView.filter(o => !o.member), every = Math.ceil(others.length / MOST_BARS);
    if (this.svg.id === "whole") {
      const count = `${inView.length.toLocaleString("en")} operations in view`;
      byId("shown").textContent = every > 1 ? `${count}. One in ${every} is drawn${data.counterexample.length ? ", and the counterexample" : ""}: zoom in to see all.` : count;
    }
    return [...others.filter((_, number) => number % every === 0), ...inView.filter(o => o.member)];
  }

  drawAxis(bottom) {
    const rough = Math.max(1, (this.to - this.from) * 130 / (this.right - this.left));
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = power * [1, 2, 5, 10].find(it => it * power >= rough);
    for (let number = Math.ceil(this.from / step); number * step <= this.to; number++) {
      const x = this.x(number * step), text = (number * step + 0).toLocaleString("en");
      shape("line", { x1: x, x2: x, y1: 0, y2: bottom + 4, class: "lane" }, this.svg);
      if (x + widthOf(text) / 2 <= this.right) shape("text", { x, y: bottom + 17, "text-anchor": "middle", class: "label tick" }, this.svg, text);
    }
    shape("line", { x1: this.left, x2: this.right, y1: bottom, y2: bottom, class: "lane" }, this.svg);
    shape("text", { x: this.right, y: bottom + 33, "text-anchor": "end", class: "label" }, this.svg, AXIS_TITLE);
  }

  drawOperation(o, top) {
    const look = o.kind === "fail" ? "fail" : o.blocked ? "blocked" : o.look ? "look" : "write";
    if (isOpen(o) && o.end < this.to) {
      const y = top + ROW - 6;
      shape("line", { x1: Math.max(this.left, this.x(o.end)), x2: this.right, y1: y, y2: y, class: `open ${look}` }, this.svg);
    }
    const text = o.text + (o.ignored ? " (answer ignored)" : o.kind === "info" ? " (outcome unknown)" : "");
    if (o.end >= this.from) this.drawBar(top, o.call, o.end, `op ${look}${o.member ? " member" : ""}`, text, tipOf(o));
  }

  drawBar(top, start, end, look, text, tip) {
    const left = Math.max(this.left, this.x(start)), right = Math.max(left + 3, Math.min(this.right, this.x(end)));
    const rect = shape("rect", { x: left, y: top, width: right - left, height: ROW - 6, class: look }, this.svg);
    rect.addEventListener("pointermove", event => showTip(event, tip));
    rect.addEventListener("pointerleave", hideTip);
    const inside = { x: left + 4, room: right - left - 8 };
    const places = this.rowEach ? [inside, { x: right + 4, room: this.right - right - 4 }, { x: left - 4, room: left - this.left - 4, anchor: "end" }] : [inside];
    const place = places.find(it => it.room >= widthOf(text)) ?? places.reduce((one, other) => one.room >= other.room ? one : other);
    if (place.room >= Math.min(60, widthOf(text))) {
      shape("text", { x: place.x, y: top + 14, "text-anchor": place.anchor ?? "start" }, this.svg, fitted(text, place.room));
    }
  }
}

function showCounterexample() {
  for (const element of document.querySelectorAll("[data-violation]")) element.hidden = false;
  byId("smallest").textContent = data.smallest;
  new Chart(byId("small"), data.counterexample, [], data.counterexample.length <= FEW);
  for (const o of data.counterexample.filter(it => it.ignored)) {
    byId("ignored").appendChild(document.createElement("p")).textContent =
      `“${o.text}” of client ${o.client} was answered at ${exact(o.end)}. The counterexample ignores that answer: no order exists even if the operation took effect later, or never.`;
  }
  byId("why").textContent = data.why;
  for (const row of data.candidates) {
    const line = byId("candidates").insertRow();
    for (const cell of row) line.insertCell().textContent = cell;
  }
}

byId("title").textContent = data.title;
byId("verdict").textContent = data.verdict + data.detail;
byId("verdict").className = data.verdict;
document.title = `${data.title}: ${data.verdict}`;
if (data.counterexample.length) showCounterexample();

const keys = [...new Set(data.operations.map(o => o.key))];
for (const key of ["all", ...keys]) byId("key").append(new Option(key));
const chart = new Chart(byId("whole"), data.operations, data.notes, false);

function filter() {
  const key = keys[byId("key").selectedIndex - 1], only = byId("only").checked;
  chart.operations = data.operations.filter(o => (key === undefined || o.key === key) && (!only || o.key === data.partition));
  chart.fit();
}

byId("key").onchange = byId("only").onchange = filter;
byId("all").onclick = () => { byId("key").selectedIndex = 0; byId("only").checked = false; filter(); };
