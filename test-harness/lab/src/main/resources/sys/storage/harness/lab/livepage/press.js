
/** Buttons of a cluster that runs in a laboratory. */
let cuts = [];

/** A button's result has its own line, because a kill also changes the message about the connection. */
const result = make("p");
result.id = "result";
result.role = "status";
byId("buttons").after(result);

function report(text, bad) {
  result.textContent = text;
  result.className = bad ? "bad" : "";
}

async function learnCuts() {
  cuts = await (await fetch("cuts")).json();
  show();
}

async function press(what) {
  report("…");
  try {
    const answer = await fetch("press", { method: "POST", body: what });
    report(await answer.text(), !answer.ok);
    await learnCuts();
  } catch {
    report("The server is not responding. Run make live again and open the URL it prints.", true);
  }
}

onCut = gap => {
  const next = cuts.includes(gap) ? cuts.filter(it => it !== gap) : [...cuts, gap].sort();
  press(["cut", ...next].join(" "));
};
cutsNow = () => cuts;
byId("buttons").hidden = false;
byId("pace").remove();
document.querySelector("[data-press=start]").remove();
for (const button of document.querySelectorAll("[data-press]")) {
  button.onclick = () => press(button.dataset.press);
  button.title = `Key: ${button.dataset.key}`;
}
byId("wipe").onchange = event => { press(`wipe ${event.target.value}`); event.target.value = ""; };
addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches("select")) return;
  document.querySelector(`[data-key="${CSS.escape(event.key.toLowerCase())}"]`)?.click();
});
learnCuts();
