
const byId = id => document.getElementById(id);

/** A change stays for so long, in milliseconds: the joint phase of a change of members may be shorter. */
const STAY = 200;
const MOST_MOMENTS = 3000;
const MOST_TOLD = 6;

const moments = [];
let at = -1;
let playing = true;
let timer = 0;
let cluster = null;

/** What a laboratory adds: it cuts the network in a place. */
let onCut = null;
let cutsNow = () => [];

/** What the names have in common, without the sign before the number. */
function clusterName(names) {
  let name = names[0];
  while (!names.every(it => it.startsWith(name))) name = name.slice(0, -1);
  return name.replace(names.length > 1 ? /\W*$/ : /\W*\d*$/, "");
}

function show() {
  const moment = moments[at];
  if (!moment) return;
  const numbers = Object.keys(moment.names).map(Number);
  if (!cluster || numbers.length !== columns.length) {
    columns = numbers;
    cluster = panel("Members and their logs", moment.mode, { press: onCut });
    byId("clusters").className = "one";
    byId("clusters").replaceChildren(cluster.root);
  }
  columns = numbers;
  cluster.show(moment, cutsNow());
  const names = Object.values(moment.names);
  byId("cluster").textContent = document.title = `Raft cluster ${clusterName(names)}`;
  byId("self").replaceChildren(`As seen by member ${moment.self}.`, ...(moment.keysHidden ? [" Keys are hidden: ", signIn(), "."] : []));
  byId("now").max = moments.length - 1;
  byId("now").value = at;
  byId("clock").textContent = new Date(moment.frame.atNanos / 1e6).toTimeString().slice(0, 8);
  byId("play").textContent = playing ? "❚❚ Pause" : "▶ Live";
}

function signIn() {
  const link = make("a", "", "sign in to see them");
  link.href = "?sign-in=true";
  return link;
}

/** One change after the other; of those that only make a log longer, some are left out when there are many. */
function advance() {
  timer = 0;
  if (!playing || at >= moments.length - 1) return;
  const goal = at + Math.max(1, Math.floor((moments.length - 1 - at) / 8));
  do at++; while (at < goal && !moments[at].notices.length);
  show();
  timer = setTimeout(advance, STAY);
}

function arrived(moment) {
  const told = moments.length ? moments[moments.length - 1].told : [];
  const time = new Date(moment.frame.atNanos / 1e6).toTimeString().slice(0, 8);
  moment.requests = [];
  moment.told = [...told, ...moment.notices.map(it => `${time} ${it}`)].slice(-MOST_TOLD);
  moments.push(moment);
  if (moments.length > MOST_MOMENTS) { moments.shift(); at = Math.max(0, at - 1); }
  byId("now").max = moments.length - 1;
  if (playing && !timer) advance();
}

function pause(there) {
  playing = false;
  at = Math.min(Math.max(there, 0), moments.length - 1);
  show();
}

function toggle() {
  playing = !playing;
  if (playing) at = moments.length - 1;
  show();
}

function say(text, bad) {
  byId("message").textContent = text;
  byId("message").className = bad ? "bad" : "";
}

let lost = false;

function listen() {
  const events = new EventSource("events");
  events.onopen = () => { if (lost) say(""); lost = false; };
  events.onmessage = event => arrived(JSON.parse(event.data));
  events.onerror = () => {
    say("This member is not responding. The page shows the last known state and keeps trying to reconnect.", true);
    lost = true;
    // A browser asks again by itself when a connection breaks, and not when it is refused.
    if (events.readyState === EventSource.CLOSED) setTimeout(listen, 2000);
  };
}

byId("now").step = 1;
byId("now").min = 0;
byId("now").oninput = event => pause(Number(event.target.value));
byId("play").onclick = toggle;
byId("before").onclick = () => pause(at - 1);
byId("after").onclick = () => pause(at + 1);
addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const deed = { " ": toggle, ArrowLeft: () => pause(at - 1), ArrowRight: () => pause(at + 1) }[event.key];
  if (!deed || (event.key === " " && event.target.matches("button"))) return;
  event.preventDefault();
  deed();
});
byId("play").textContent = "❚❚ Pause";
listen();
