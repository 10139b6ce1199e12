// The report of a cluster run. It shows one view at a time, which the fragment of the URL selects.

const MAX_LINKS = 20;

const result = data("overview");
const main = document.getElementById("main");
const calls = result.calls.map(([client, node, line, replyLine, outcome, text, micros, millis]) => (
  { client, node, line, replyLine, outcome, text, micros, millis }));
let timeline = null;

/** Returns the periods with faults, each as a pair of its first fault and the event that heals the cluster. */
function faultPeriods() {
  const periods = [];
  let start = null;
  for (const event of result.events) {
    start ??= event;
    if (event.name === "heal") {
      periods.push([start, event]);
      start = null;
    }
  }
  return start ? [...periods, [start, { after: result.statistics.messages, timeMicros: Infinity }]] : periods;
}

/** Turns each mention of a line of the log into a link to that message. */
function withLinks(text) {
  return withLineLinks(text, (line, words) => (line <= result.statistics.messages ? h("a", { href: "#messages-" + line }, words) : words));
}

function checkSection(name) {
  const { verdict, summary, details, lines } = result[name];
  return h("section", {}, h("h2", {}, badge(verdict), " ", name, ": ", withLinks(summary)),
    details.length > 0 ? h("pre", {}, withLinks(details.join("\n"))) : null,
    h("p", { class: "tools" }, lines.slice(0, MAX_LINKS).map((line) => h("a", { href: "#messages-" + line }, "line " + line))));
}

function omittedCalls() {
  const all = result.statistics.operations;
  return calls.length < all ? h("p", { class: "notice" }, "This report shows ", figure(calls.length), " of ", count(all, "operation"), ".") : null;
}

function showSummary() {
  fill(main, h("div", { class: "right" },
    h("h1", {}, badge(result.verdict), " ", result.title),
    h("ul", { class: "muted" }, result.figures.map((line) => h("li", {}, line))),
    result.reason ? h("p", { class: "notice" }, "Inconclusive, because ", result.reason, ".") : null,
    result.problems.map((problem) => h("p", { class: "stop" }, problem)),
    result.warnings.map((warning) => h("p", { class: "notice" }, "Warning: ", warning)),
    ["history", "messages", "availability"].filter((name) => result[name]).map(checkSection),
    h("h2", {}, "Latencies"), omittedCalls(),
    latencyPlot(calls, faultPeriods(), result.statistics.seconds),
    h("p", { class: "muted" }, "Blue: ok. Grey: failed. Red: outcome unknown. Shaded: during a fault."),
    latencyTable(result.statistics.latencies)));
}

function showTimeline() {
  const processes = [...new Set(calls.map((call) => call.client))];
  const numbers = new Map(processes.map((name, number) => [name, number]));
  const log = readLog({
    processes,
    operations: calls.map(({ client, node, line, replyLine, outcome, text, millis }) => [
      numbers.get(client), line, outcome === "pending" ? line : replyLine, outcome, text,
      "at " + node + " · " + (replyLine ? `lines ${line} and ${replyLine} · ${millis} ms` : "line " + line)]),
    faults: result.events.map(({ name, text, after }) => ({ name, value: text, position: after, line: after })),
  });
  // The position of a message is its line.
  log.scale.numbers = Array.from({ length: log.events }, (unused, line) => line || undefined);
  log.periods = faultPeriods().map(([start, end]) => ({ from: start.after, to: end.after }));
  timeline = new Timeline(log);
  const toMessages = () => location.assign("#messages-" + (timeline.selected?.from ?? Math.max(1, Math.ceil(timeline.from))));
  timeline.back.after(h("button", { onclick: toMessages }, "To its messages"));
  fill(main, omittedCalls(), timeline.element);
  const byLine = new Map(calls.flatMap((call, number) => [[call.line, number], [call.replyLine, number]]));
  const offending = result.history.lines.map((line) => log.operations[byLine.get(line)]).filter(Boolean);
  timeline.mark(offending, 0);
  timeline.select(offending[0]);
}

function showStandardError() {
  fill(main, h("div", { class: "right" }, h("p", { class: "muted" }, "These are the ends of the logs. The folder \"nodes\" next to this report has more."),
    Object.entries(result.stderr).map(([node, text], index) =>
      h("details", { open: index === 0 }, h("summary", {}, node), h("pre", {}, text || "(nothing)")))));
}

const VIEWS = [
  { id: "summary", title: "Summary", show: showSummary },
  { id: "timeline", title: "Timeline", show: showTimeline },
  { id: "messages", title: "Messages", show: (line) => messagesView(result, main, line) },
  { id: "stderr", title: "Standard error", show: showStandardError },
];

function route() {
  const [id, line] = location.hash.slice(1).split("-");
  const view = VIEWS.find((one) => one.id === id) ?? VIEWS[0];
  fill(document.getElementById("views"), VIEWS.map((one) => h("a", { href: "#" + one.id, "aria-current": one === view && "page" }, one.title)));
  timeline = null;
  view.show(Number(line));
}

document.title = result.title + " · Lockstep";
document.getElementById("what").textContent = result.program;
themeButton.addEventListener("click", () => timeline?.draw());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => timeline?.draw());
window.addEventListener("hashchange", route);
route();
