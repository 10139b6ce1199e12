// The report of `lockstep history`. It lists the histories, and shows one of them with its timeline and its findings.

const PAGE_SIZE = 50;

const overview = data("overview");
const main = document.getElementById("main");
let timeline = null;

/** Appends elements for one page of items to a parent, and a button that shows the next page. */
function some(parent, items, element, from = 0) {
  const next = from + PAGE_SIZE;
  parent.append(...items.slice(from, next).map((item, index) => element(item, from + index)));
  if (next < items.length) {
    const more = h("button", { class: "more" }, figure(items.length - next) + " more");
    more.addEventListener("click", () => {
      more.remove();
      some(parent, items, element, next);
    });
    parent.append(more);
  }
  return parent;
}

function operationButton(operation) {
  return h("button", { class: "operation", onclick: () => timeline.select(operation) }, describe(timeline.log, operation));
}

/** Adds its operations to an anomaly. The first sentences of a cycle describe its edges, in the order of its transactions. */
function readAnomaly(anomaly, log) {
  const operations = anomaly.transactions.map(({ number }) => log.operations[number]);
  return { ...anomaly, operations };
}

function anomalySection({ name, meaning, excluded, operations, sentences, edges }, index) {
  const edge = (operation, i) => h("li", {}, operationButton(operation),
    h("p", { class: "edge" }, h("span", { class: "badge bad" }, String(i + 1)), " ", sentences[i], "."));
  const names = operations.slice(0, 3).map((operation) => operation.name).join(", ") + (operations.length > 3 ? ", …" : "");
  const section = h("details", { name: "anomaly", open: index === 0 },
    h("summary", { onclick: () => section.open || timeline.mark(operations, edges) },
      name, " ", h("span", { class: "muted" }, "(", meaning, ") ", names), " ", excluded ? null : h("span", { class: "badge good" }, "allowed")),
    edges > 0 ? some(h("ol", { class: "cycle" }), operations.slice(0, edges), edge) : null,
    some(h("ul"), sentences.slice(edges), (sentence) => h("li", {}, sentence, ".")),
    some(h("div"), [...new Set(operations.slice(edges))], operationButton));
  return section;
}

function levelsSection(run) {
  return h("details", { open: true }, h("summary", {}, "Levels"), h("table", { class: "levels" },
    Object.entries(run.levels).map(([level, verdict]) => h("tr", {},
      h("th", { scope: "row", class: run.strongest.includes(level) ? "strong" : "" }, level), h("td", {}, badge(verdict))))));
}

function faultsSection(faults) {
  const item = (fault) => h("li", {},
    h("button", { class: "link", onclick: () => timeline.selectFault(fault) }, "line " + fault.line), " ", h("code", {}, fault.name, " ", fault.value));
  return h("details", { class: "faults" }, h("summary", {}, count(faults.length, "event") + " of the nemesis"), some(h("ul"), faults, item));
}

function showHistory(file) {
  const run = data("run-" + file.details);
  const log = readLog(run);
  timeline = new Timeline(log);
  const anomalies = (run.anomalies ?? []).map((anomaly) => readAnomaly(anomaly, log)).sort((one, other) => other.excluded - one.excluded);
  const shortest = anomalies.filter((anomaly) => anomalies.find(({ name }) => name === anomaly.name) === anomaly);
  const others = anomalies.filter((anomaly) => !shortest.includes(anomaly));
  const offending = run.offending.map((number) => log.operations[number]);
  main.append(h("div", { class: "panes" }, timeline.element, h("section", { class: "right", "aria-label": "Findings" },
    run.warnings.map((warning) => h("p", { class: "notice" }, "Warning: ", warning)),
    shortest.map(anomalySection),
    others.length > 0 ? h("details", {}, h("summary", {}, count(others.length, "more example")), others.map((one) => anomalySection(one))) : null,
    run.levels ? levelsSection(run) : null,
    run.text ? h("details", { open: anomalies.length === 0 || file.verdict === "inconclusive" }, h("summary", {}, "Explanation"), h("pre", {}, run.text))
      : h("p", { class: "muted" }, "Nothing wrong was found."),
    offending.length > 0 ? some(h("div", {}, h("h3", {}, "Offending operations")), offending, operationButton) : null,
    log.faults.length > 0 ? faultsSection(log.faults) : null)));
  timeline.mark(shortest[0]?.operations ?? offending, shortest[0]?.edges ?? 0);
  timeline.select(offending[0]);
  timeline.scroller.focus({ preventScroll: true, focusVisible: false });
}

function verdictOf(file) {
  return file.verdict ? badge(file.verdict) : h("span", { class: "badge bad" }, "bad input");
}

function route() {
  const files = overview.files;
  const file = files[Number(location.hash.replace("#history-", "")) - 1]
    ?? files.find(({ verdict }) => verdict === "violated") ?? files.find(({ verdict }) => verdict !== "holds") ?? files[0];
  const list = document.getElementById("files");
  list.hidden = files.length === 1;
  fill(list, files.map((one, index) =>
    h("a", { href: "#history-" + (index + 1), "aria-current": one === file && "page" }, verdictOf(one), " ", one.name)));
  document.title = file.name + " · Lockstep";
  fill(main, h("div", { class: "summary" }, h("h1", {}, verdictOf(file), " ", file.name), h("p", { class: "muted" }, file.summary)));
  timeline = null;
  if (file.details !== undefined) {
    showHistory(file);
  }
}

document.getElementById("what").textContent = "Histories of " + overview.model;
themeButton.addEventListener("click", () => timeline?.draw());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => timeline?.draw());
window.addEventListener("hashchange", route);
route();
