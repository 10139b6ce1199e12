// The report's two views (the overview of all runs, and a single run), with routing and keyboard shortcuts.

const ROWS_AT_ONCE = 500;
/** The width up to which the panes are stacked. The open list of causes would then push the violation off the first screen. */
const NARROW = 860;

const overview = data("overview");
const runs = overview.logs.flatMap((log) => log.runs.map((run) => ({
  ...run, log: log.name, several: log.runs.length > 1,
})));
const detailed = runs.filter((run) => run.details !== undefined).sort((one, other) => one.details - other.details);
const broken = overview.logs.filter((log) => log.error !== undefined);
const alone = runs.length === 1 && broken.length === 0 && detailed.length === 1;
const story = alone || overview.shown ? overview.story : undefined;
const main = document.getElementById("main");

function called(run) {
  return run.log + (run.several ? ", run " + run.run : "");
}

function figures(run) {
  if (story) {
    return count(run.matched, "event");
  }
  const figures = [count(run.matched, "event") + (run.verdict === "holds" ? "" : " matched")];
  if (run.states > 1) {
    figures.push("one of " + count(run.states, "state"));
  }
  if (run.peakStates > 1) {
    figures.push("at most " + count(run.peakStates, "state") + " at a time");
  }
  figures.push(count(run.examined, "step") + " compared", run.seconds.toFixed(run.seconds < 10 ? 1 : 0) + " s");
  return figures.join(" · ");
}

// ---- All runs

class Overview {
  constructor() {
    this.rows = [...runs].sort((one, other) => (one.details ?? 1e9) - (other.details ?? 1e9));
    this.shown = ROWS_AT_ONCE;
    this.query = "";
    this.body = h("tbody", {});
    this.more = h("button", { type: "button", class: "more", onclick: () => {
      this.shown += ROWS_AT_ONCE;
      this.fill();
    } });
    this.search = h("input", { type: "search", placeholder: "Filter", "aria-label": "Filter the runs",
      oninput: (event) => {
        this.query = event.target.value.toLowerCase();
        this.fill();
      } });
  }

  show() {
    if (overview.shown) {
      showResults(main, story.title, runs);
      return;
    }
    const total = Object.keys(VERDICT).map((verdict) => [verdict, runs.filter((run) => run.verdict === verdict).length])
      .filter(([, number]) => number > 0);
    main.className = "overview";
    fill(main,
      h("h1", {}, count(runs.length, "run") + " in " + count(overview.logs.length, "log")),
      h("ul", { class: "totals" }, total.map(([verdict, number]) => h("li", {}, badge(verdict), " " + figure(number))),
        broken.length ? h("li", {}, h("span", { class: "badge bad" }, "bad input"), " " + count(broken.length, "log")) : null),
      detailed.length < runs.length ? h("p", { class: "notice" }, detailed.length
        ? "This report has details for " + figure(detailed.length) + " of them, beginning with those that do not hold. Validate a log by itself to see its run."
        : "There are no details of these runs.") : null,
      broken.length ? h("section", {}, h("h2", {}, "Logs that cannot be read"), h("ul", { class: "broken" }, broken.map((log) =>
        h("li", {}, h("strong", {}, log.name + (log.line ? ", line " + log.line : "")), ": " + log.error)))) : null,
      h("div", { class: "tools" }, this.search),
      h("table", { class: "runs" },
        h("thead", {}, h("tr", {}, ["verdict", "log", "events", "why"].map((name) => h("th", { scope: "col" }, name)))), this.body),
      this.more);
    this.fill();
    document.title = "Lockstep report: " + overview.spec;
  }

  fill() {
    const rows = this.rows.filter((run) => [called(run), run.verdict, run.sentence || "", run.budget || "", ...run.warnings]
      .join("\n").toLowerCase().includes(this.query));
    this.body.replaceChildren(...rows.slice(0, this.shown).map((run) => h("tr", {},
      h("td", {}, badge(run.verdict)),
      h("td", { class: "name" }, run.details === undefined ? called(run) : h("a", { href: "#run-" + (run.details + 1) }, called(run))),
      h("td", { class: "number" }, figure(run.matched)),
      h("td", {}, run.sentence ? (run.event ? "Event " + figure(run.event) + ": " : "") + run.sentence : run.budget || "",
        run.warnings.length ? h("span", { class: "muted" }, (run.sentence || run.budget ? " · " : "") + count(run.warnings.length, "warning")) : null))));
    this.more.hidden = rows.length <= this.shown;
    this.more.textContent = "Show more of the " + figure(rows.length) + " runs";
  }

  key() {
    return false;
  }
}

// ---- One run

class RunPage {
  constructor(summary) {
    this.summary = summary;
    this.run = data("run-" + summary.details);
    this.words = new Words(this.run, reasonLine(this.run.stop, !story), !story);
    this.states = new States(this.run);
    this.panel = new StatePanel(this.run, this.words, this.states, !story);
    this.diagram = new Diagram(this.run, this.words, (row) => this.go(row));
    this.stop = firstMark(this.run)?.row ?? this.run.rows.findIndex((row) => row.k === BLOCKED || row.k === BROKEN || row.k === EXHAUSTED);
    this.found = h("output", { class: "muted" });
    this.search = h("input", {
      type: "search", placeholder: "Filter", "aria-label": "Filter by text", "aria-keyshortcuts": "/",
      oninput: () => this.filter(), onkeydown: (event) => this.searchKey(event),
    });
    this.missing = h("p", { class: "notice", role: "status", hidden: true });
    this.row = -1;
  }

  show(unit, number) {
    main.className = "run";
    fill(main, this.head(), this.missing, h("div", { class: "panes" },
      h("section", { class: "left", "aria-label": "Sequence diagram" }, this.tools(), this.diagram.element), this.panel.element));
    this.diagram.measure();
    this.go(Math.max(0, this.stop), false);
    this.follow(unit, number);
    document.title = story ? story.title : this.summary.verdict + ": " + called(this.summary);
  }

  head() {
    const summary = this.summary;
    if (overview.shown) {
      return shownHead(summary, this.run, (row) => this.go(row));
    }
    const notes = [...(story ? [] : summary.warnings).map((warning) => h("li", {}, h("strong", {}, "warning: "), warning))];
    if (this.run.leftOut > 0 && this.run.rows.length > 1) {
      notes.push(h("li", {}, "The first " + count(this.run.leftOut, "event") + " are not shown: a report has at most the last "
        + figure(overview.maxSteps) + " steps of a run."));
    }
    if (this.run.leftOutAfter > 0) {
      notes.push(h("li", {}, "The last " + count(this.run.leftOutAfter, "event") + " are not shown."));
    }
    if (summary.states > 1) {
      notes.push(h("li", {}, "Several behaviours agree with the log. This is one of them."));
    }
    if (this.run.messages.length && this.run.arrows === "guess") {
      notes.push(h("li", {}, "The acting processes and the routes of messages are guessed from the names in the spec."));
    }
    const why = summary.sentence ? h("p", { class: "why" },
      h("button", { type: "button", class: "link", onclick: () => this.go(this.stop), "aria-keyshortcuts": "n" },
        summary.event && this.words.unit === "line" ? "Line " + summary.eventLine
          : (summary.event ? "Event " + figure(summary.event) : "The start") + (summary.eventLine ? " (line " + summary.eventLine + ")" : "")),
      ": ", withLineLinks(worded(summary.sentence, !story), (line, words) => this.lineLink(this.stopFile(), line, words))) : null;
    return h("section", { class: "summary", "aria-label": "The verdict" },
      h("h1", {}, badge(summary.verdict), " ", story ? story.title : called(summary)),
      story ? h("p", {}, story.about) : null,
      why,
      summary.budget ? h("p", { class: "why" }, summary.budget) : null,
      this.causes(),
      h("p", { class: "muted" }, figures(summary)),
      notes.length ? h("ul", { class: "notes" }, notes) : null);
  }

  stopFile() {
    return this.run.texts[this.run.rows[this.stop]?.f] ?? "";
  }

  /** Returns a link to the event at a line of the log, or only the words if the report does not show that event. */
  lineLink(file, line, words) {
    const row = line ? this.run.rows.findIndex((one) => one.l === line && (this.run.texts[one.f] ?? "") === file) : -1;
    return row < 0 ? words : h("button", { type: "button", class: "link", onclick: () => this.go(row) }, words);
  }

  /** Returns the list of the events on which the violation depends, beginning with the latest. */
  causes() {
    const causes = this.run.causes;
    if (!causes) {
      return null;
    }
    if (causes.steps.length === 0) {
      return h("p", { class: "muted" }, "The search for the causes ran short of memory or time.");
    }
    const remark = (step) => (step.role === "context" ? h("span", { class: "muted" }, "meanwhile, in the same process")
      : h("details", { class: "muted", open: !this.run.stop.worded },
        h("summary", {}, step.role === "indirect" ? "indirectly" : "directly"), step.changes.join("; ")));
    const place = (step) => (step.hidden ? "hidden step"
      : this.lineLink(step.file, step.line, (step.file === this.stopFile() ? "" : step.file + ", ") + "line " + step.line));
    const entry = this.panel.entryAtFault(this.stop);
    return h("details", { class: "causes", open: !story && window.innerWidth > NARROW },
      h("summary", {}, "The violation depends on " + count(causes.steps.length, "event") + (causes.complete ? "" : ", and perhaps on earlier ones")),
      h("ul", {}, entry ? h("li", {}, entry) : null, [...causes.steps].reverse().map((step) =>
        h("li", {}, h("span", {}, place(step), ": " + step.call), remark(step)))));
  }

  tools() {
    const button = (label, text, step) => h("button", { type: "button", "aria-label": label, title: label, onclick: step }, text);
    return h("div", { class: "tools", role: "toolbar", "aria-label": "Events" },
      button("First", "⇤", () => this.move(-Infinity)), button("Previous", "↑", () => this.move(-1)),
      button("Next", "↓", () => this.move(1)), button("Last", "⇥", () => this.move(Infinity)),
      this.stop >= 0 ? h("button", { type: "button", class: "to-stop", onclick: () => this.go(this.stop) },
        firstMark(this.run)?.kind === "mistake" ? "The mistake" : "Where it stopped") : null,
      this.search, this.found);
  }

  /** Selects the event or the line that the address names, or says that the report does not show it. */
  follow(unit, number) {
    const row = this.run.rows.findLastIndex((one) => one.k !== HIDDEN && !isRemark(one)
      && (unit === "line" ? one.l === number : one.e - (one.x || 1) < number && number <= one.e));
    this.go(row, false);
    this.missing.hidden = !unit || row >= 0;
    this.missing.textContent = unit ? "This report does not show " + unit + " " + figure(number) + "." : "";
  }

  go(row, remember = true) {
    if (row < 0) {
      return;
    }
    if (this.diagram.place(row) < 0) {
      this.endFilter();
    }
    this.row = row;
    this.panel.show(row);
    this.diagram.select(row);
    if (remember) {
      // The address has the number that the row shows.
      const { e } = this.run.rows[row];
      const place = this.words.unit === "line" && this.words.lines.has(e) ? "line-" + this.words.lines.get(e) : this.words.noun + "-" + e;
      history.replaceState(null, "", (alone ? "#" : "#run-" + (this.summary.details + 1) + "/") + place);
      this.missing.hidden = true;
    }
  }

  move(by) {
    const view = this.diagram.view;
    if (view.length) {
      const place = Math.max(0, this.diagram.place(this.row));
      this.go(view[Math.max(0, Math.min(view.length - 1, place + by))]);
    }
  }

  filter() {
    const query = this.search.value.trim();
    const { values } = this.states;
    const wholeTexts = (row) => [this.words.wholeCall(row, values),
      ...this.words.exchanges(row).flatMap((each) => each.values).map((number) => number !== undefined && textOf(values.get(number)))].filter(Boolean);
    const view = query ? this.words.matching(query, wholeTexts) : this.run.rows.map((ignored, index) => index);
    this.diagram.filter(view);
    this.found.textContent = query ? count(view.length, this.words.noun) : "";
    if (view.length && !view.includes(this.row)) {
      this.go(view.find((row) => row > this.row) ?? view[view.length - 1]);
    } else if (view.length) {
      this.diagram.select(this.row);
    }
  }

  endFilter() {
    this.search.value = "";
    this.filter();
  }

  searchKey(event) {
    if (event.key === "Escape") {
      this.endFilter();
      this.diagram.element.focus();
    } else if (event.key === "Enter" || event.key === "ArrowDown") {
      this.diagram.element.focus();
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /** Handles a key press, and returns whether the key is a shortcut in this view. */
  key(event) {
    const reading = this.panel.element.contains(document.activeElement);
    switch (event.key) {
      case "j": this.move(1); return true;
      case "k": this.move(-1); return true;
      case "n": this.go(this.stop); return true;
      case "c": this.panel.toggle(); return true;
      case "Escape": this.endFilter(); return true;
      case "/": this.search.focus(); this.search.select(); return true;
      default:
    }
    if (reading) {
      return false;
    }
    switch (event.key) {
      case "ArrowDown": this.move(1); return true;
      case "ArrowUp": this.move(-1); return true;
      case "PageDown": this.move(this.diagram.screen()); return true;
      case "PageUp": this.move(-this.diagram.screen()); return true;
      case "Home": this.move(-Infinity); return true;
      case "End": this.move(Infinity); return true;
      default: return false;
    }
  }
}

// ---- Routing

let page = null;

function route() {
  const [, number, unit, event] = /^#(?:run-(\d+))?\/?(?:(event|step|line)-(\d+))?$/.exec(location.hash) || [];
  const wanted = number !== undefined ? detailed[Number(number) - 1]
    : event !== undefined || alone ? (page instanceof RunPage ? page.summary : detailed[0]) : undefined;
  if (!wanted) {
    page = new Overview();
    page.show();
  } else if (page instanceof RunPage && page.summary === wanted && event !== undefined) {
    page.follow(unit, Number(event));
  } else {
    page = new RunPage(wanted);
    page.show(unit, Number(event));
  }
  document.getElementById("home").hidden = false;
}

function isTyping(target) {
  return target instanceof HTMLInputElement && target.type === "search";
}

document.addEventListener("keydown", (event) => {
  const help = document.getElementById("help");
  if (event.ctrlKey || event.metaKey || event.altKey || help.open || isTyping(event.target)) {
    return;
  }
  const used = event.key === "?" ? (help.showModal(), true)
    : event.key === "g" && !alone ? ((location.hash = ""), true)
    : page.key(event);
  if (used) {
    event.preventDefault();
  }
});

document.getElementById("help-button").addEventListener("click", () => document.getElementById("help").showModal());
document.getElementById("skip").addEventListener("click", (event) => {
  event.preventDefault();
  (document.querySelector(".scroller") || main.querySelector("a, input")).focus();
});

// ---- Start-up

window.addEventListener("beforeprint", () => page instanceof RunPage && page.diagram.print(true));
window.addEventListener("afterprint", () => page instanceof RunPage && page.diagram.print(false));
window.addEventListener("hashchange", route);
if (story?.links.length) {
  const [first, ...others] = story.links;
  document.getElementById("home").href = first.to;
  document.getElementById("what").replaceChildren(...others.flatMap((link, index) =>
    [index ? " · " : "", h("a", { href: link.to }, link.text)]));
} else {
  document.getElementById("what").textContent = overview.shown ? "lockstep " + overview.shown : "Validation against " + overview.spec;
}
route();
