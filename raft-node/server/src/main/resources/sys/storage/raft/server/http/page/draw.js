
"use strict";

/** Numbers of the members, each of which has a column; the simulated clusters have room for five. */
let columns = [0, 1, 2, 3, 4];
const ROWS = 6;

/** An element; children that are strings are text and nothing else. */
function make(name, look, ...children) {
  const element = document.createElement(name);
  if (look) element.className = look;
  element.append(...children);
  return element;
}

/** 1, 2, 3 are a, b, c; 27 is aa. */
function letter(value) {
  return value < 1 ? "nothing" : (value > 26 ? letter(Math.floor((value - 1) / 26)) : "") + String.fromCharCode(97 + (value - 1) % 26);
}

const setOf = numbers => `{${numbers.join(",")}}`;
const colour = (element, term) => element.style.setProperty("--term", `var(--t${term % 6})`);

const PARTS = { DOWN: "down", SILENT: "no answer", REMOVED: "removed", BLANK: "new", LEARNER: "learner", FOLLOWER: "follower", CANDIDATE: "candidate", LEADER: "leader" };

function drawMember(number, member) {
  const circle = make("b", "", String(number));
  const box = make("div", `member ${member ? member.part.toLowerCase() : "absent"}`, make("span", "", member ? PARTS[member.part] : "\u00a0"), circle, member && member.term ? `term ${member.term}` : "\u00a0");
  if (member && member.term) colour(box, member.term);
  return box;
}

/** Whether a member's log is an old one, which its disk held when it was seen last. */
const isGone = member => member.part === "DOWN" || member.part === "SILENT";

/** A client's command as the box of an entry has room for it. */
function commandText({ kind, key, text }) {
  if (key === null) return kind === "put" ? "write" : kind;
  return kind === "put" ? `${key} = ${text}` : `${kind} ${key}`;
}

function entryText(content) {
  if ("kind" in content) return commandText(content);
  if ("value" in content) return `k = ${letter(content.value)}`;
  if (!("voters" in content)) return "·";
  if (content.outgoing.length) return "old + new";
  if (content.learners.length) return `learner${content.learners.length > 1 ? "s" : ""} ${content.learners.join(",")}`;
  return `list of ${content.voters.length}`;
}

function entryTitle(entry) {
  const { content, index, term } = entry;
  const what = "value" in content ? `a client's write, k = ${letter(content.value)}`
    : "kind" in content ? `a client's command, ${commandText(content)}`
    : !("voters" in content) ? "an internal entry (a new leader's first entry, or a setting)"
    : content.outgoing.length ? `the old and the new list of voters; a commit needs a majority of both ${setOf(content.outgoing)} and ${setOf(content.voters)}`
    : `a list of voters; a commit needs a majority of ${setOf(content.voters)}` + (content.learners.length ? `. Learners copy the log but cannot vote yet: ${content.learners.join(", ")}` : "");
  return `Entry ${index}, term ${term}: ${what}`;
}

/** Says in the first row where a log ends that does not come so far. */
function behind(member, index, from) {
  const last = member && member.log.length ? member.log[member.log.length - 1].index : 0;
  return index === from && last > 0 && last < from ? make("div", "entry behind", `… ${last}`) : make("span");
}

/** The last rows of all logs side by side, from the reader's first entry on. */
function drawLogs(members, first) {
  const last = Math.max(0, ...members.flatMap(it => it.log.map(entry => entry.index)));
  const from = Math.max(1, first, last - ROWS + 1);
  const rows = [];
  for (let index = from; index < from + ROWS; index++) {
    const row = make("div", "row", make("span", "index", index > last ? "\u00a0" : String(index)));
    for (const number of columns) {
      const member = members.find(it => it.number === number);
      const entry = member && member.log.find(it => it.index === index);
      if (!entry) { row.append(behind(member, index, from)); continue; }
      const open = index > member.commitIndex && !isGone(member);
      const write = "value" in entry.content || "kind" in entry.content;
      const box = make("div", `entry ${open ? "open" : ""} ${write ? "value" : ""} ${isGone(member) ? "old" : ""}`, entryText(entry.content));
      box.title = entryTitle(entry);
      colour(box, entry.term);
      row.append(box);
    }
    rows.push(row);
  }
  return rows;
}

const SETS = { ONLY: "members", OLD: "in the old list", NEW: "in the new list" };

function drawMajority(majority) {
  const { voters, agree, needed, reached, set } = majority;
  const bracket = make("div", "row bracket");
  const column = voter => columns.indexOf(voter) + 2;
  const from = column(voters[0]), to = column(voters[voters.length - 1]) + 1;
  bracket.style.setProperty("--from", from);
  bracket.style.setProperty("--to", to);
  bracket.style.setProperty("--span", to - from);
  for (const voter of voters) {
    const dot = make("i", agree.includes(voter) ? "yes" : "");
    dot.style.gridColumn = column(voter);
    bracket.append(dot);
  }
  const words = `${reached ? "✓" : "✗"} ${agree.length} of ${voters.length} ${SETS[set]}` + (reached ? ": a majority" : `: needs ${needed}`);
  return make("div", `majority ${reached ? "reached" : "missed"}`, bracket, make("p", "count", words));
}

const decides = claim => claim.majorities.every(it => it.reached);

/** The voters that count towards a claim, as text. */
const supporters = claim => setOf([...new Set(claim.majorities.flatMap(it => it.agree))].sort());

function drawClaim(claim) {
  const needs = `a majority of ${claim.majorities.length > 1 ? "both lists" : setOf(claim.majorities[0].voters)}`;
  const words = claim.leads ? `Member ${claim.member} is leader. To commit, it needs ${needs}:`
    : decides(claim) ? `${supporters(claim)} has no leader yet, but enough votes to elect one:`
    : `${supporters(claim)} cannot elect a leader without ${needs}:`;
  return make("div", "claim", make("p", "", words), ...claim.majorities.map(drawMajority));
}

const valueOf = request => `k\u00a0=\u00a0${letter(request.value)}`;

function drawRequest(request) {
  const value = valueOf(request), by = request.answeredBy;
  const line = (look, sign, ...words) => make("li", "", make("span", look, `${sign} `), ...words);
  if (by === null) return line("no", "…", request.write ? `Write ${value}` : "Read k", `: waiting for an answer on member ${request.side}'s side`);
  if (!request.write) return line("yes", "✓", `Read k: member ${by} says `, make("b", "", letter(request.value)));
  const told = `: member ${by} says “written”, entry ${request.index}`;
  return request.lost ? line("no", "✗", "Write ", make("s", "", value), told, ". ", make("b", "no", "Lost.")) : line("yes", "✓", `Write ${value}${told}`);
}

/** What the majorities come to, in a sentence. */
function outcome(moment) {
  const { claims, sides } = moment.frame;
  const deciding = claims.filter(decides);
  const written = moment.requests.filter(it => it.write && it.index !== null);
  const lost = moment.requests.filter(it => it.lost);
  const names = deciding.map(supporters);
  if (sides.length > 1 && deciding.length > 1) {
    const twice = written.filter(it => written.some(other => other !== it && other.index === it.index));
    const conflict = rest => ["bad", "Two majorities with no member in common.", rest];
    if (twice.length < 2) return conflict(`${names[0]} and ${names[1]} can each make progress without the other knowing.`);
    const [one, other] = twice.map(write => moment.requests.find(it => !it.write && it.answeredBy !== null && it.value === write.value));
    return conflict(`Entry ${twice[0].index} is “${valueOf(twice[0])}” for ${names[0]} and “${valueOf(twice[1])}” for ${names[1]}. ` + (one && other
      ? `One client read ${letter(one.value)} from member ${one.answeredBy}, and another read ${letter(other.value)} from member ${other.answeredBy}.`
      : "Both clients were told “written”."));
  }
  if (lost.length) return ["bad", `A write is lost: ${lost.map(valueOf).join(", ")}.`, "Its client had been told “written”."];
  if (sides.length > 1 && deciding.length === 1) return ["good", `Only ${names[0]} can make progress.`, "Other clients have to wait."];
  if (!deciding.length) return ["", "Nothing can be committed.", "Writes wait until enough members can reach each other."];
  if (!deciding[0].leads) return ["", "No leader yet.", "Writes wait until one is elected."];
  const leader = `One leader, backed by a majority${deciding[0].majorities.length > 1 ? " of both lists" : ""}.`;
  return written.length > 1 ? ["good", leader, "No acknowledged write is lost."] : ["", leader, ""];
}

/** The checker sees only the clients' answers, so it can pass while the logs already conflict. */
function checkerLine(linearizable, conflict) {
  if (linearizable === false) return ["no", "✗ Checker: not linearizable (no order of requests explains the answers)"];
  if (!linearizable) return ["", "Checker: inconclusive"];
  if (conflict) return ["", "Checker: no client has seen a contradiction yet"];
  return ["yes", "✓ Checker: linearizable (clients see what a single server could have answered)"];
}

/**
 * One cluster on the page.
 *
 * press: cuts or joins the network in a place; copy: copies the run as a scenario. Where they are
 * missing, there are no buttons for it.
 */
function panel(title, mode, { press, copy } = {}) {
  let first = 0;
  const members = make("div", "row"), logs = make("div", "log"), scene = make("div", "scene", members, logs);
  const gaps = (press ? columns.slice(1) : []).map(gap => {
    const button = make("button", "", "✂");
    const place = make("div", "gap", button);
    button.title = `Cut or heal the network between members ${gap - 1} and ${gap}`;
    button.setAttribute("aria-label", button.title);
    button.onclick = () => press(gap);
    scene.append(place);
    return place;
  });
  scene.classList.toggle("cuttable", gaps.length > 0);
  const claims = make("div", "claims"), requests = make("ul", "requests"), result = make("p", "outcome"), verdict = make("span");
  const head = make("div", "head", make("h2", "", title, " ", make("code", "", mode))), end = make("div", "end", verdict);
  if (copy) {
    const button = make("button", "", "Copy as scenario");
    button.onclick = copy;
    head.append(button);
  }
  const root = make("section", "cluster", head, scene, claims, result, requests, end);
  root.dataset.mode = mode;

  function begin(moment) {
    first = Math.max(...moment.frame.members.flatMap(it => it.log.map(entry => entry.index)));
  }

  function show(moment, cuts) {
    const { frame } = moment;
    root.style.setProperty("--columns", columns.length);
    members.replaceChildren(make("span"), ...columns.map(number => drawMember(number, frame.members.find(it => it.number === number))));
    logs.replaceChildren(...drawLogs(frame.members, first));
    gaps.forEach((place, at) => {
      place.style.left = `calc(${members.firstChild.offsetWidth}px + (100% - ${members.firstChild.offsetWidth}px) * ${at + 1} / ${columns.length})`;
      place.classList.toggle("cut", cuts.includes(at + 1));
    });
    claims.replaceChildren(...frame.claims.map(drawClaim));
    requests.replaceChildren(...(moment.told ? moment.told.map(it => make("li", "", it)) : moment.requests.slice(-4).map(drawRequest)));
    const [look, strong, rest] = outcome(moment);
    result.className = `outcome ${look}`;
    result.replaceChildren(make("b", "", strong), ` ${rest}`);
    if (!("linearizable" in moment)) return;
    [verdict.className, verdict.textContent] = checkerLine(moment.linearizable, look === "bad");
  }
  return { root, begin, show };
}
