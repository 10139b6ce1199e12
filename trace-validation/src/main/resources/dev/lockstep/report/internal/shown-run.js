// The parts of a page whose runs are given and not validated: the counterexamples of check and of the site, and the findings of drive.

function shownBadge(result) {
  return h("span", { class: "badge " + VERDICT[result.verdict] }, result.word);
}

/** Returns the mark at which a page opens, if the run has marks. */
function firstMark(run) {
  return run.marks?.find((mark) => mark.kind === "mistake") ?? run.marks?.[0];
}

/** Returns the top of a result's page. `run` is null if the result has no run, and `go` selects a row. */
function shownHead(result, run, go) {
  const marks = (run?.marks ?? []).map((mark) => {
    const row = run.rows[mark.row];
    const start = run.rows[0].e === row.e;
    const place = isRemark(row) ? (start ? "At the start" : "After step " + figure(row.e)) : start ? "The start" : "Step " + figure(row.e);
    return h("p", { class: "why" }, h("button", { type: "button", class: "link", onclick: () => go(mark.row) }, place), ": " + mark.title);
  });
  const notes = [...result.notes];
  if (run?.messages.length && run.arrows === "guess") {
    notes.push("The acting processes and the routes of messages are guessed from the names in the spec.");
  }
  return h("section", { class: "summary shown", "aria-label": "The verdict" },
    h("h1", {}, shownBadge(result), " ", result.title),
    result.notice ? h("p", { class: "notice" }, result.notice) : null,
    result.paragraphs.map((text) => h("p", { class: "told" }, text)),
    result.listing ? h("pre", { class: "told" }, result.listing) : null,
    marks,
    // In a low window, the open definitions would push the cards out of view.
    result.definitions.length ? h("details", { class: "versions", open: !run || window.innerHeight >= 1000 }, h("summary", {}, "What differs from the right spec"),
      h("div", {}, result.definitions.map((texts) => showDefinitions(...texts)))) : null,
    notes.length ? h("ul", { class: "notes muted" }, notes.map((note) => h("li", {}, note))) : null);
}

/** Fills `main` with the list of several results, or with the only result if it has no run. */
function showResults(main, title, results) {
  document.title = title;
  if (results.length === 1) {
    main.className = "run";
    fill(main, shownHead(results[0], null, null));
    return;
  }
  main.className = "overview";
  fill(main, h("h1", {}, title), h("table", { class: "runs results" },
    h("thead", {}, h("tr", {}, ["verdict", "name", "result"].map((name) => h("th", { scope: "col" }, name)))),
    h("tbody", {}, results.map((result) => h("tr", {},
      h("td", {}, shownBadge(result)),
      h("td", { class: "name" }, result.details === undefined ? result.title : h("a", { href: "#run-" + (result.details + 1) }, result.title)),
      h("td", {}, result.summary, result.details === undefined ? result.notes.map((note) => h("p", { class: "muted" }, note)) : null))))));
}

function showMarkPart(part) {
  if (part.guard) {
    return showConjunct(part.guard);
  }
  if (part.listing) {
    return h("pre", {}, part.listing);
  }
  if (part.table) {
    const [headings, ...rows] = part.table;
    return h("table", { class: "differences" },
      h("thead", {}, h("tr", {}, headings.map((name) => h("th", { scope: "col" }, name)))),
      h("tbody", {}, rows.map(([place, expected, actual]) => h("tr", {},
        h("th", { scope: "row" }, place), h("td", {}, code(expected)), h("td", {}, h("code", { class: "strong" }, actual))))));
  }
  return h("div", {}, h("p", {}, part.text),
    part.steps ? h("ul", { class: "allowed" }, part.steps.map((step) => h("li", {}, code(step)))) : null);
}

/** Returns the explanations of one row. */
function showMarks(run, index) {
  return run.marks.filter((mark) => mark.row === index).map((mark) =>
    h("section", { class: "stop " + mark.kind }, h("h3", {}, mark.title), mark.parts.map(showMarkPart)));
}
