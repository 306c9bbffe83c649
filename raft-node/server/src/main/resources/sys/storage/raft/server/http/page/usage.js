
/** The prefixes through which the viewer has drilled down, the shown one last. */
let trail = [""];

function sizeText(bytes) {
  const unit = Math.floor((String(bytes).length - 1) / 3);
  return `${(bytes / 1000 ** unit).toFixed(unit ? 1 : 0)} ${["B", "kB", "MB", "GB", "TB"][unit]}`;
}

function usageBar(look, part, whole) {
  const element = make("i", look);
  element.style.width = `${whole ? 100 * part / whole : 0}%`;
  return element;
}

function usageTable(titles, rows) {
  const line = (tag, cells) => make("tr", "", ...cells.map(it => make(tag, "", it)));
  return make("table", "", line("th", titles), ...rows.map(cells => line("td", cells)));
}

function prefixName(row) {
  if (!row.directory) return row.name;
  const button = make("button", "link", row.name);
  button.onclick = () => countUsage([...trail, row.name]);
  return button;
}

function prefixTable({ rows, rest, total }) {
  const whole = total.bytes + total.historyBytes;
  const cells = (name, row) => [
    name,
    make("span", "bars", usageBar("data", row.bytes, whole), usageBar("past", row.historyBytes, whole)),
    row.keys.toLocaleString("en"), sizeText(row.bytes), sizeText(row.historyBytes), row.writesPerSecond.toFixed(1), row.watches,
  ];
  return usageTable(["Prefix", "Share", "Keys", make("span", "data", "Bytes"), make("span", "past", "History"), "Writes/s", "Watches"], [
    ...rows.map(row => cells(prefixName(row), row)),
    ...(rest.keys + rest.historyBytes + rest.watches ? [cells(make("em", "", "the rest"), rest)] : []),
    cells(make("em", "", "total"), total),
  ]);
}

function quotaTables(quotas) {
  if (!quotas.length) return [];
  const outOf = (used, limit, text) => limit ? `${text(used)} of ${text(limit)}` : text(used);
  const share = it => Math.max(it.maxKeys && it.keys / it.maxKeys, it.maxBytes && it.bytes / it.maxBytes);
  return [usageTable(["Quota", "Used", "Keys", "Bytes"], quotas.map(it => [
    it.prefix,
    make("span", "bars", usageBar("data", Math.min(1, share(it)), 1)),
    outOf(it.keys, it.maxKeys, count => count.toLocaleString("en")),
    outOf(it.bytes, it.maxBytes, sizeText),
  ]))];
}

function holderTables({ holders, limits }) {
  const count = it => it.toLocaleString("en");
  return [
    usageTable(["Holder", "Connections", "Watches", "Leases", "Sessions", "Memory"], holders.map(it => [
      it.holder, ...[it.connections, it.watches, it.leases, it.sessions].map(count), sizeText(it.memoryBytes),
    ])),
    ...limits.map(it => make("p", "", `A limit of ${it.member} is ${Math.round(100 * it.usedRatio)}% used: ${it.text}.`)),
  ];
}

function clientTable(clients) {
  if (!clients.length) return make("p", "faint", "No client completed a request meanwhile.");
  return usageTable(["Client", "Share", "Requests/s"], clients.map(it => [
    it.user ? `${it.user} at ${it.address}` : it.address,
    make("span", "bars", usageBar("data", it.requestsPerSecond, clients.reduce((sum, client) => sum + client.requestsPerSecond, 0))),
    it.requestsPerSecond.toFixed(1),
  ]));
}

const HISTORY = "History is the memory that past changes take: a small record of each, and the values that were replaced or deleted.";

let counting = null;
let usageAllowed = null;

function forgetUsage() {
  counting?.abort();
  trail = [""];
  usageAllowed = null;
  byId("up").hidden = true;
  byId("tables").replaceChildren();
}

function allowUsage(allowed) {
  if (allowed === usageAllowed) return;
  forgetUsage();
  usageAllowed = allowed;
  byId("count").disabled = !allowed;
  byId("counted").textContent = allowed ? "The member counts only when you ask." : "Sign in as a user with the role root to count.";
}

async function countUsage(wanted) {
  if (byId("count").disabled) return;
  const { signal } = counting = new AbortController();
  byId("count").disabled = true;
  byId("counted").textContent = "Counting…";
  try {
    const response = await fetch(`usage?prefix=${encodeURIComponent(wanted.at(-1))}`, { headers: loginHeaders, signal });
    const report = await response.json();
    if (!response.ok) throw new Error(report.detail);
    trail = wanted;
    byId("up").hidden = trail.length === 1;
    byId("counted").textContent = [`${trail.at(-1) || "All keys"} at revision ${report.revision}.`, ...report.notes].join(" ");
    byId("tables").replaceChildren(prefixTable(report), make("p", "faint", HISTORY), ...quotaTables(report.quotas), clientTable(report.clients), ...holderTables(report));
  } catch (error) {
    if (!signal.aborted) byId("counted").textContent = `The count failed: ${error.message}.`;
  } finally {
    byId("count").disabled = !usageAllowed;
  }
}

byId("count").onclick = () => countUsage(trail);
byId("up").onclick = () => countUsage(trail.slice(0, -1));
