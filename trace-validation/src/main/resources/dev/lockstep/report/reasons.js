// Renders the reason why a run stopped, as text and tables.

/** Returns a one-line summary of the reason, for the row in the diagram. A run that is not a log is a scenario. */
function reasonLine(stop, isLog) {
  if (!stop) {
    return "";
  }
  const reason = stop.reason;
  const guard = nearestFirst(reason)[0];
  if (guard && !stop.worded) {
    const conjunct = guard.causes ? guard.causes[0] : guard;
    return "false: " + conjunct.text + " (" + conjunct.module + ", line " + conjunct.line + ")";
  }
  const difference = (reason.differences || [])[0];
  if (difference) {
    return difference.spec.length > 100 && difference.notes.length ? difference.place + ": " + difference.notes[0]
      : difference.place + (isLog ? ": log " : ": code ") + difference.expected + ", spec " + difference.spec;
  }
  return worded(reason.sentence, isLog);
}

/** Returns the sentence of a reason, in words that suit a log or a scenario. */
function worded(sentence, isLog) {
  return isLog ? sentence
    : sentence.replace(/than logged$/, "than the code has").replace(/, in every behaviour that agrees with the whole log$/, "");
}

function nearestFirst(reason) {
  return [...(reason.conjuncts || [])].sort((one, other) => other.held - one.held);
}

function code(text) {
  return h("code", {}, text);
}

/** Returns the values that a conjunct reads. Long values are folded, so that the cards below them stay in sight. */
function showValuesOf(conjunct) {
  const values = Object.entries(conjunct.values);
  const list = h("dl", { class: "values" }, values.map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, code(value)))));
  return values.flat().join("").length > 150 ? h("details", {}, h("summary", {}, "the values that it reads"), list) : list;
}

function showConjunct(conjunct) {
  const often = conjunct.candidates > 1
    ? h("p", { class: "muted" }, (conjunct.falseIn === conjunct.candidates
      ? "In each of the " + figure(conjunct.candidates)
      : "In " + figure(conjunct.falseIn) + " of the " + figure(conjunct.candidates))
      + " cases that the log leaves open; the nearest is ", code(conjunct.instance), " with")
    : null;
  return h("div", { class: "conjunct" },
    h("p", {}, h("span", { class: "bad" }, "false: "), h("code", { class: "strong" }, conjunct.summary || conjunct.text), " ",
      h("span", { class: "muted" }, conjunct.module + ", line " + conjunct.line + ", column " + conjunct.column)),
    often,
    conjunct.causes ? null : showValuesOf(conjunct),
    conjunct.notes.map((note) => h("p", { class: "hint" }, note)),
    (conjunct.causes || []).map(showConjunct));
}

/** Returns the lines of the spec that define the action of a row, if they are known. */
function showSource(run, index) {
  const place = run.placeOfRow?.[index];
  return place ? h("details", { class: "source", open: "" }, h("summary", {}, "The action, at " + place), h("pre", { class: "told" }, run.sources[place].join("\n"))) : null;
}

function showDifferences(differences, source) {
  return h("table", { class: "differences" },
    h("caption", { class: "unseen" }, "Where " + source + " and spec differ"),
    h("thead", {}, h("tr", {}, ["place", source, "spec"].map((name) => h("th", { scope: "col" }, name)))),
    h("tbody", {}, differences.map((difference) => h("tr", {},
      h("th", { scope: "row" }, difference.place),
      h("td", {}, h("ins", { class: "logged" }, difference.expected),
        difference.expected === difference.logged ? null : h("p", { class: "muted" }, "logged as ", code(difference.logged))),
      h("td", {}, code(difference.spec), difference.notes.map((note) => h("p", { class: "hint" }, note)))))));
}

function showReason(reason, source) {
  const parts = [];
  if (reason.nearest && reason.kind === "unknown-action") {
    parts.push(h("p", {}, "Did you mean ", code(reason.nearest), "?"));
  } else if (reason.known) {
    parts.push(h("p", {}, "Its actions: ", reason.known.join(", ")));
  }
  nearestFirst(reason).forEach((conjunct) => parts.push(showConjunct(conjunct)));
  if (reason.note) {
    parts.push(h("p", { class: "hint" }, reason.note));
  }
  if (reason.nearest && reason.steps > 1) {
    parts.push(h("p", {}, "The nearest is ", code(reason.nearest), ":"));
  }
  if (reason.differences && reason.differences.length) {
    parts.push(showDifferences(reason.differences, source));
  }
  (reason.blocked || []).forEach((blocked) => parts.push(h("div", { class: "conjunct" },
    h("p", { class: "strong" }, (blocked.node ? blocked.node + ": " : "") + blocked.file + ", line " + blocked.line
      + ": " + blocked.reason.sentence),
    showReason(blocked.reason, source))));
  return parts;
}

/** Returns the section with the full explanation of why a run stopped. */
function showStop(stop, isLog) {
  const before = stop.kind === "invariant-broken" || stop.kind === "initial-state-impossible";
  const details = [
    ...showReason(stop.reason, isLog ? "log" : "code"),
    before ? null : h("p", {}, stop.allowed.length ? "The spec allows here: "
      : stop.moreAllowed ? "The spec has too many steps to list those that it allows here." : "The spec allows no step here."),
    before || !stop.allowed.length ? null
      : h("ul", { class: "allowed" }, stop.allowed.map((call) => h("li", {}, code(call))),
        stop.moreAllowed ? h("li", {}, "and more") : null),
  ];
  return h("section", { class: "stop", "aria-label": "Why it stopped" },
    h("h3", {}, stop.kind === "invariant-broken" ? "" : "Impossible: ", worded(stop.reason.sentence, isLog)),
    stop.worded ? h("details", {}, h("summary", {}, "the rule in the spec"), details) : details,
    isLog ? h("p", { class: "advice" }, h("strong", {}, "What to do: "), stop.advice) : null);
}
