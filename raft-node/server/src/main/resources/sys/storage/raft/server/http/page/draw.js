
"use strict";

/** Numbers of the members, each of which has a column; the simulated clusters have room for five. */
let columns = [0, 1, 2, 3, 4];
/** The members' names by their numbers. A simulated member has only its number. */
let names = {};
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

const nameOf = number => names[number] ?? String(number);
const setOf = numbers => `{${numbers.map(nameOf).join(",")}}`;
const colour = (element, term) => element.style.setProperty("--term", `var(--t${term % 6})`);

const PARTS = { DOWN: "down", SILENT: "no answer", UNKNOWN: "unknown", REMOVED: "removed", BLANK: "new", LEARNER: "learner", FOLLOWER: "follower", CANDIDATE: "candidate", LEADER: "leader" };

function drawMember(number, member) {
  const name = nameOf(number);
  const circle = make("b", "", /(?<!\d)\d{1,3}$/.exec(name)?.[0] ?? [...name].slice(0, 2).join(""));
  const label = name === circle.textContent ? "" : make("span", "name", name);
  const box = make("div", `member ${member ? member.part.toLowerCase() : "absent"}`, make("span", "", member ? PARTS[member.part] : "\u00a0"), circle, label, member && member.term ? `term ${member.term}` : "\u00a0");
  if (member && member.term) colour(box, member.term);
  return box;
}

const isUnheard = member => member.part === "SILENT" || member.part === "UNKNOWN";

/** Whether a member's log is an old one, which its disk held when it was seen last. */
const isGone = member => member.part === "DOWN" || isUnheard(member);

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
  if (content.learners.length) return `learner${content.learners.length > 1 ? "s" : ""} ${content.learners.map(nameOf).join(",")}`;
  return `list of ${content.voters.length}`;
}

function entryTitle(entry) {
  const { content, index, term } = entry;
  const what = "value" in content ? `a client's write, k = ${letter(content.value)}`
    : "kind" in content ? `a client's command, ${commandText(content)}`
    : !("voters" in content) ? "an internal entry (a new leader's first entry, or a setting)"
    : content.outgoing.length ? `the old and the new list of voters; a commit needs a majority of both ${setOf(content.outgoing)} and ${setOf(content.voters)}`
    : `a list of voters; a commit needs a majority of ${setOf(content.voters)}` + (content.learners.length ? `. Learners copy the log but cannot vote yet: ${content.learners.map(nameOf).join(", ")}` : "");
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
const supporters = claim => setOf([...new Set(claim.majorities.flatMap(it => it.agree))].sort((a, b) => a - b));

function drawClaim(claim) {
  const needs = `a majority of ${claim.majorities.length > 1 ? "both lists" : setOf(claim.majorities[0].voters)}`;
  const words = claim.leads ? `Member ${nameOf(claim.member)} is leader. To commit, it needs ${needs}:`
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

/** The acknowledged writes that the log of a claim's member holds. */
function writesOf(claim, moment) {
  const { log } = moment.frame.members.find(it => it.number === claim.member);
  return moment.requests.filter(it => it.write && log.some(entry => entry.index === it.index && entry.content.value === it.value));
}

/** What two majorities have done, or could do. */
function conflict(one, other, moment) {
  const pair = writesOf(one, moment).flatMap(mine => writesOf(other, moment).map(theirs => [mine, theirs]))
    .findLast(([mine, theirs]) => mine.index === theirs.index && mine !== theirs);
  if (!pair) return `${supporters(one)} and ${supporters(other)} can each make progress without the other knowing.`;
  const reads = pair.map(write => moment.requests.find(it => !it.write && it.answeredBy !== null && it.value === write.value));
  const [first, second] = reads.map(it => it && `read ${letter(it.value)} from member ${it.answeredBy}`);
  return `Entry ${pair[0].index} is “${valueOf(pair[0])}” for ${supporters(one)} and “${valueOf(pair[1])}” for ${supporters(other)}. `
    + (first && second ? `One client ${first}, and another ${second}.` : "Both clients were told “written”.");
}

/** Without a majority in sight, a real member cannot tell whether the others carry on. */
function unknownOutcome({ frame, self }) {
  const silent = frame.members.filter(it => it.part === "SILENT").map(it => nameOf(it.number));
  if (silent.includes(self)) return ["bad", "The state of the cluster is unknown.", `${self} does not answer. Open the page of another member.`];
  if (!silent.length) return ["", "Waiting for the members' reports.", ""];
  return ["bad", "No leader with a majority answers.", `${self} gets no answer from ${silent.join(", ")}. A silent member is down, or cut off from ${self} and perhaps still working.`];
}

/** What the majorities come to, in a sentence. */
function outcome(moment) {
  const { claims, members, sides } = moment.frame;
  const deciding = claims.filter(decides);
  const written = moment.requests.filter(it => it.write && it.index !== null);
  const lost = moment.requests.filter(it => it.lost);
  if (deciding.length > 1) return ["bad", "Two majorities with no member in common.", conflict(deciding[0], deciding[1], moment)];
  if (lost.length) return ["bad", `${lost.length > 1 ? "Writes are" : "A write is"} lost: ${lost.map(valueOf).join(", ")}.`, `${lost.length > 1 ? "Their clients" : "Its client"} had been told “written”.`];
  if (!deciding.length && members.some(isUnheard)) return unknownOutcome(moment);
  if (!deciding.length) return ["", "Nothing can be committed.", "Writes wait until a leader has a majority."];
  if (sides.length > 1 || claims.length > 1) return ["good", `Only ${supporters(deciding[0])} can make progress.`, "Other clients have to wait."];
  if (!deciding[0].leads) return ["", "No leader yet.", "Writes wait until one is elected."];
  const leader = `One leader, backed by a majority${deciding[0].majorities.length > 1 ? " of both lists" : ""}.`;
  const silent = members.filter(it => it.part === "SILENT").map(it => nameOf(it.number));
  if (silent.length) return ["", leader, `No answer from ${silent.join(", ")}.`];
  const agree = new Set(written.map(it => it.index)).size === written.length;
  return written.length > 1 && agree ? ["good", leader, "No acknowledged write is lost."] : ["", leader, ""];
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
  const root = make("section", "cluster", head, scene, claims, requests, make("div", "verdicts", result, end));
  root.dataset.mode = mode;

  function begin(moment) {
    first = Math.max(...moment.frame.members.flatMap(it => it.log.map(entry => entry.index)));
  }

  function show(moment, cuts) {
    const { frame } = moment;
    names = moment.names ?? {};
    root.style.setProperty("--columns", columns.length);
    members.replaceChildren(make("span"), ...columns.map(number => drawMember(number, frame.members.find(it => it.number === number))));
    logs.replaceChildren(...drawLogs(frame.members, first));
    gaps.forEach((place, at) => {
      place.style.left = `calc(${members.firstChild.offsetWidth}px + (100% - ${members.firstChild.offsetWidth}px) * ${at + 1} / ${columns.length})`;
      place.classList.toggle("cut", cuts.includes(at + 1));
    });
    claims.replaceChildren(...frame.claims.map(drawClaim));
    requests.replaceChildren(...(moment.told ? moment.told.map(it => make("li", "", `${it.time} ${it.text}`)) : moment.requests.slice(-4).map(drawRequest)));
    const [look, strong, rest] = outcome(moment);
    result.className = `outcome ${look}`;
    result.replaceChildren(make("b", "", strong), ` ${rest}`);
    if (!("linearizable" in moment)) return;
    [verdict.className, verdict.textContent] = checkerLine(moment.linearizable, look === "bad");
  }
  return { root, begin, show };
}
