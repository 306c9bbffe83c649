
const byId = id => document.getElementById(id);

/** A change stays for so long, in milliseconds: the joint phase of a change of members may be shorter. */
const STAY = 200;
/** Changes that have waited for so long are left out, so that the live picture is never older. */
const MOST_DELAY = 1500;
/** The member reports twice a second. After this time without a report, the page knows nothing. */
const SILENCE = 2000;
/** After this time without a report, a new connection may do better than the old one. */
const GIVE_UP = 10000;
const AGAIN = 1000;
const MOST_MOMENTS = 3000;
const MOST_TOLD = 6;

const moments = [];
let at = -1;
let playing = true;
let timer = 0;
let cluster = null;
let reportedAtNanos = 0;

/** What a laboratory adds: it cuts the network in a place. */
let onCut = null;
let cutsNow = () => [];

/** What a member's own page adds: a login. */
let loginHeaders = {};
let onReport = () => {};

const timeText = nanos => new Date(nanos / 1e6).toTimeString().slice(0, 8);

/** Pods are named after their cluster, with a number at the end. Other names tell nothing about it. */
function clusterName(members) {
  const stems = new Set(members.map(it => /^(.+)-\d+$/.exec(nameOf(it.number))?.[1] ?? ""));
  return stems.size === 1 ? [...stems][0] : "";
}

function show() {
  const moment = moments[at];
  if (!moment) return;
  const { members } = moment.frame;
  const resized = members.length !== columns.length;
  columns = members.map(it => it.number);
  if (!cluster || resized) {
    cluster = panel("Members and their logs", moment.mode, { press: onCut });
    byId("clusters").className = "one";
    byId("clusters").replaceChildren(cluster.root);
  }
  cluster.show(moment, cutsNow());
  byId("cluster").textContent = document.title = `Raft cluster ${clusterName(members)}`.trim();
  byId("self").textContent = `As seen by member ${moment.self}${playing ? "" : ", in the past"}.`;
  byId("play").textContent = playing ? "❚❚ Pause" : "▶ Live";
  showTime();
}

function showTime() {
  byId("now").max = moments.length - 1;
  byId("now").value = at;
  byId("clock").textContent = timeText(playing && at === moments.length - 1 ? reportedAtNanos : moments[at].frame.atNanos);
}

/** One change after the other; of those that only make a log longer, some are left out when there are many. */
function advance() {
  timer = 0;
  if (!playing || at >= moments.length - 1) return;
  const goal = at + Math.max(1, Math.floor((moments.length - 1 - at) / 8));
  do at++; while (at < goal && !moments[at].notices.length);
  at = Math.max(at, moments.findLastIndex(it => it.arrivedAt < performance.now() - MOST_DELAY));
  show();
  timer = setTimeout(advance, STAY);
}

const stateOf = moment => JSON.stringify([moment.self, moment.names, moment.frame.members, moment.frame.claims]);
const unheard = moment => moment.frame.members.filter(isUnheard).map(it => it.number).join();

function arrived(moment) {
  const last = moments.at(-1);
  reportedAtNanos = moment.frame.atNanos;
  if (last && !moment.notices.length && stateOf(last) === stateOf(moment)) { showTime(); return; }
  const news = moment.notices.map(text => ({ time: timeText(reportedAtNanos), text }));
  // A notice that repeats, such as that of a pre-vote, replaces its earlier copy.
  moment.told = [...(last?.told ?? []).filter(it => !moment.notices.includes(it.text)), ...news].slice(-MOST_TOLD);
  moment.requests = [];
  moment.arrivedAt = performance.now();
  moments.push(moment);
  if (moments.length > MOST_MOMENTS) { moments.shift(); at = Math.max(0, at - 1); }
  if (playing && (!last || unheard(last) !== unheard(moment))) { at = moments.length - 1; show(); }
  else if (playing && !timer) advance();
  showTime();
}

function pause(there) {
  if (!moments.length) return;
  playing = false;
  at = Math.min(Math.max(there, 0), moments.length - 1);
  show();
}

function toggle() {
  if (playing) { pause(at); return; }
  playing = true;
  at = moments.length - 1;
  show();
}

function say(text, bad) {
  byId("message").textContent = text;
  byId("message").className = bad ? "bad" : "";
}

let lost = false;

/** All that the page knows comes from its member, so without it every claim ends. */
function lose() {
  if (lost) return;
  lost = true;
  say("This member is not responding. The page keeps trying to reconnect.", true);
  const last = moments.at(-1);
  if (!last) return;
  const members = last.frame.members.map(it => ({ ...it, part: last.names[it.number] === last.self ? "SILENT" : "UNKNOWN" }));
  const frame = { ...last.frame, atNanos: reportedAtNanos, members, claims: [] };
  arrived({ ...last, frame, notices: [`${last.self} does not answer this page`] });
}

let connection = null;
let alarms = [];

function expectReport() {
  alarms.forEach(clearTimeout);
  alarms = [setTimeout(lose, SILENCE), setTimeout(listen, GIVE_UP)];
}

function reported(moment) {
  expectReport();
  if (lost) say("");
  lost = false;
  onReport(moment);
  arrived(moment);
}

/** Reads the server-sent events itself, because an EventSource cannot send a login. */
async function listen() {
  connection?.abort();
  const { signal } = connection = new AbortController();
  expectReport();
  try {
    const response = await fetch("events", { headers: loginHeaders, signal });
    if (!response.ok) { lose(); say(`The member refuses to report, with status ${response.status}. The page keeps trying.`, true); }
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let part = await reader.read(); !part.done && !signal.aborted; part = await reader.read()) {
      const lines = (rest + part.value).split("\n");
      rest = lines.pop();
      for (const line of lines) if (line.startsWith("data: ")) reported(JSON.parse(line.slice("data: ".length)));
    }
  } catch (failure) {
    if (!signal.aborted) console.debug(failure);
  }
  if (signal.aborted) return;
  lose();
  alarms.push(setTimeout(listen, AGAIN));
}

/** Starts again at the present, without what an earlier login has shown. */
function restart() {
  moments.length = 0;
  at = -1;
  playing = true;
  cluster = null;
  byId("clusters").replaceChildren();
  listen();
}

byId("now").step = 1;
byId("now").min = 0;
byId("now").oninput = event => pause(Number(event.target.value));
byId("play").onclick = toggle;
byId("before").onclick = () => pause(at - 1);
byId("after").onclick = () => pause(at + 1);
addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches("form *")) return;
  const deed = { " ": toggle, ArrowLeft: () => pause(at - 1), ArrowRight: () => pause(at + 1) }[event.key];
  if (!deed || (event.key === " " && event.target.matches("button"))) return;
  event.preventDefault();
  deed();
});
byId("play").textContent = "❚❚ Pause";
listen();
