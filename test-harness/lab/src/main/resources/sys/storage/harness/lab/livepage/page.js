
const byId = id => document.getElementById(id);
const MILLI = 1e6;
/** Longest wait for the next change, in milliseconds of the reader's time. */
const PATIENCE = 500;

let clicks = [];
let played = { beginNanos: 0, endNanos: 0, clusters: [] };
let times = [];
let now = 0;
let playing = false;
let busy = false;

/** The step of the tour, the moment at which its button acts, and that of the next step while time goes on to it. */
let step = 0;
let stepAt = 0;
let goal = null;

const TITLES = { "unsafe-no-joint": "Without joint consensus", safe: "With joint consensus" };
const panels = {};

function cutsAt(time) {
  const cut = clicks.filter(it => it.at <= time && it.press.startsWith("cut")).pop();
  return cut ? cut.press.split(" ").slice(1).map(Number) : [];
}

function momentAt(moments, time) {
  let low = 0, high = moments.length - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (moments[middle].frame.atNanos <= time) low = middle; else high = middle - 1;
  }
  return moments[low];
}

function show() {
  for (const cluster of played.clusters) panels[cluster.mode].show(momentAt(cluster.moments, now), cutsAt(now));
  byId("now").value = now;
  byId("clock").textContent = `${((now - played.beginNanos) / MILLI).toFixed(1)} ms`;
  byId("play").textContent = playing ? "❚❚ Pause" : "▶ Play";
  showTour();
}

function showTour() {
  const at = TOUR[step];
  byId("place").textContent = at ? `Tour, step ${step + 1} of ${TOUR.length}` : step === TOUR.length ? "End of the tour" : "";
  const text = at ? at.text : step === TOUR.length ? END : FREE;
  const sentence = typeof text === "string" ? text : text(...played.clusters.map(it => momentAt(it.moments, stepAt)));
  if (byId("sentence").textContent !== sentence) byId("sentence").textContent = sentence;
  byId("next").textContent = step === TOUR.length ? "Repeat the tour" : !at ? "Take the tour" : goal !== null && !playing && !busy ? "Continue" : at.label;
  enableNext(!at || !(busy || playing));
  byId("leave").hidden = !at;
  byId("buttons").hidden = Boolean(at);
}

let focusNext = false;

/** A button that cannot be pressed loses the focus: it gets it back, for who uses the keyboard. */
function enableNext(on) {
  const next = byId("next");
  if (!on && !next.disabled) focusNext = document.activeElement === next;
  next.disabled = !on;
  if (on && focusNext) next.focus({ preventScroll: true });
  focusNext &&= !on;
}

function say(text, bad) {
  byId("message").textContent = text;
  byId("message").className = bad ? "bad" : "";
}

/** Plays all clicks on the server; on failure everything stays as it was. */
async function load(wanted, until) {
  busy = true;
  showTour();
  try {
    const answer = await fetch("play", { method: "POST", body: JSON.stringify({ clicks: wanted, until: Math.round(until) }) });
    if (!answer.ok) { say(await answer.text(), true); return false; }
    played = await answer.json();
    clicks = wanted;
    say("");
    times = [...new Set(played.clusters.flatMap(it => it.moments.map(moment => moment.frame.atNanos)).concat(clicks.map(it => it.at)))].sort((a, b) => a - b);
    byId("now").min = played.beginNanos;
    byId("now").max = played.endNanos;
    for (const { mode, moments } of played.clusters) panels[mode].begin(moments[0]);
    drawMarks();
    return true;
  } catch (failure) {
    say("The server is not responding. Run make live again and open the URL it prints.", true);
    return false;
  } finally {
    busy = false;
    showTour();
  }
}

const voterLists = claim => claim.majorities.map(it => setOf(it.voters)).join(" and ");

function drawMarks() {
  const place = (time, look, title) => {
    const mark = make("button", look);
    mark.tabIndex = -1; // The arrow keys go there as well.
    mark.onclick = () => go(time);
    mark.style.left = `${100 * (time - played.beginNanos) / (played.endNanos - played.beginNanos)}%`;
    mark.title = title;
    return mark;
  };
  const marks = clicks.map(it => place(it.at, "", it.press));
  for (const { mode, moments } of played.clusters) {
    moments.slice(1).forEach((moment, before) => {
      for (const leader of leaders(moment)) {
        const earlier = leaders(moments[before]).find(it => it.member === leader.member && it.term === leader.term);
        if (earlier && voterLists(earlier) !== voterLists(leader)) {
          marks.push(place(moment.frame.atNanos, "list", `${TITLES[mode]}: leader ${leader.member} starts to use ${voterLists(leader)}`));
        }
      }
    });
  }
  byId("marks").replaceChildren(...marks);
}

/** What comes later than this moment is cut off, and something else happens. */
async function press(what) {
  if (busy) return false;
  const at = Math.round(now);
  const kept = clicks.filter(it => it.at <= at);
  const undone = kept.length < clicks.length;
  const done = await load([...kept, { at, press: what }], at);
  if (done) {
    if (undone) say("You acted at an earlier point in time, so your later actions were discarded.");
    play(true);
  }
  return done;
}

async function toggleCut(gap) {
  const cuts = cutsAt(now);
  const next = cuts.includes(gap) ? cuts.filter(it => it !== gap) : [...cuts, gap].sort();
  const wasOnTour = step < TOUR.length;
  leaveTour();
  if (await press(["cut", ...next].join(" ")) && wasOnTour) say("You changed the network yourself, so the tour has ended.");
}

let lastTick = 0;

function play(on) {
  playing = on;
  if (on) { lastTick = performance.now(); requestAnimationFrame(tick); }
  show();
}

/** Time goes on at the chosen speed; where nothing is to be seen for long, it hurries. */
function tick(tock) {
  if (!playing) return;
  const passed = Math.max(0, tock - lastTick);
  lastTick = tock;
  const next = times.find(it => it > now) ?? played.endNanos;
  const before = times.findLast(it => it <= now) ?? played.beginNanos;
  const speed = Math.max(Number(byId("speed").value), (next - before) / MILLI / PATIENCE);
  const end = goal !== null && goal >= now ? goal : played.endNanos;
  now = Math.min(now + passed * speed * MILLI, next, end);
  if (now >= end) playing = false;
  if (now === goal) { step++; stepAt = now; goal = null; }
  show();
  if (playing) requestAnimationFrame(tick);
}

function go(time) {
  now = Math.min(Math.max(time, played.beginNanos), played.endNanos);
  play(false);
}

async function toggle() {
  if (playing) { play(false); return; }
  if (now >= played.endNanos && !busy && !await load(clicks, played.endNanos + 2000 * MILLI)) return;
  play(true);
}

const back = () => go(times.findLast(it => it < now) ?? played.beginNanos);
const forth = () => go(times.find(it => it > now) ?? played.endNanos);

function leaveTour() {
  step = TOUR.length + 1;
  goal = null;
}

async function nextStep() {
  const at = TOUR[step];
  if (!at) {
    if (!await load([], 0)) return;
    step = 0;
    stepAt = played.beginNanos;
    go(stepAt);
  } else if (goal !== null) {
    if (now > goal) now = stepAt;
    play(true);
  } else {
    now = stepAt; // Whatever the reader has looked at meanwhile.
    if (!await press(at.press)) return;
    goal = times.find(time => time >= stepAt && at.until(momentAt(played.clusters[0].moments, time))) ?? played.endNanos;
  }
}

async function copy(mode) {
  const text = played.clusters.find(it => it.mode === mode).scenario;
  try {
    await navigator.clipboard.writeText(text);
    say("Copied. Save it to a file and replay it with: make simulate SCRIPT=file");
  } catch {
    byId("text").querySelector("textarea").value = text;
    byId("text").showModal();
  }
}

byId("time").append(byId("pace"));
say("Starting two clusters …");
for (const [mode, title] of Object.entries(TITLES)) {
  panels[mode] = panel(title, mode, { press: toggleCut, copy: () => copy(mode) });
  byId("clusters").append(panels[mode].root);
}
for (const button of document.querySelectorAll("[data-press]")) {
  button.onclick = () => { leaveTour(); press(button.dataset.press); };
  button.title = `Key: ${button.dataset.key}`;
}
byId("wipe").onchange = event => { leaveTour(); press(`wipe ${event.target.value}`); event.target.value = ""; };
byId("next").onclick = nextStep;
byId("leave").onclick = () => { leaveTour(); show(); };
byId("play").onclick = toggle;
byId("before").onclick = back;
byId("after").onclick = forth;
byId("now").oninput = event => go(Number(event.target.value));
addEventListener("resize", () => show());
addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches("select, textarea")) return;
  const button = document.querySelector(`[data-key="${CSS.escape(event.key.toLowerCase())}"]`);
  const act = () => step < TOUR.length ? say(`The key ${event.key.toUpperCase()} works after the tour. Choose “Skip the tour” to use it now.`) : button.click();
  const deed = { " ": toggle, ArrowLeft: back, ArrowRight: forth }[event.key] ?? (button && act);
  if (!deed || (event.key === " " && event.target.matches("button"))) return;
  event.preventDefault();
  deed();
});
load([], 0).then(done => { if (done) { stepAt = played.beginNanos; go(stepAt); } });
