// Draws a log or a queue for the state view as a row of numbered boxes, and those of several nodes as one grid.

/** The maximum length of a text that a box shows on one line. */
const VIEW_BOX_LINE = 22;
/** The maximum length of the text in a box. */
const VIEW_BOX_TEXT = 120;

/**
 * The boxes of one sequence. The context of a whole variable has more members than `ViewPainter` describes: `lookUp(path, isBefore)` returns
 * another value of the same card, `labelOf(path)` returns its label, and `legend` collects the sentences below the cards.
 */
class ViewBoxes {
  constructor(painter, context) {
    this.painter = painter;
    this.context = context;
    this.hint = context.depth === 0 ? context.hint : { none: context.hint.none };
  }

  number(path, isBefore) {
    const value = typeof path === "string" ? this.context.lookUp(path, isBefore) : undefined;
    return typeof path === "number" ? path : viewIsNumber(value) ? Number(value.text) : undefined;
  }

  /** Returns the entries of a sequence, or of a function of integers, by their index. */
  indexed(value, isBefore) {
    const offset = this.number(this.hint.offset, isBefore) ?? 0;
    return new Map(value.parts.map((part, at) => [offset + (value.kind === "q" ? at + 1 : Number(viewKeys(value)[at])), part]));
  }

  /** Returns how many entries a step took from the head of a queue. A log, whose entries keep their places, gives 0. */
  taken(value, old) {
    const isLog = this.hint.offset !== undefined || this.hint.prefix || this.hint.colour || value.kind !== "q" || old.kind !== "q";
    if (isLog || value.parts.length === 0 || old.parts.length < 2 || same(value.parts[0], old.parts[0])) {
      return 0;
    }
    const taken = Math.max(1, old.parts.length - value.parts.length);
    return old.parts.slice(taken).every((part, at) => same(part, value.parts[at])) ? taken : 0;
  }

  entries(value, old) {
    const taken = old ? this.taken(value, old) : 0;
    const now = this.indexed(value, false);
    const was = !old ? now : this.indexed(taken ? { kind: "q", parts: old.parts.slice(taken) } : old, true);
    const entries = [...new Set([...was.keys(), ...now.keys()])].sort((one, other) => one - other).map((index) => {
      const [part, before] = [now.get(index), was.get(index)];
      const changed = !before ? "added" : !part ? "removed" : !same(part, before) && "overwritten";
      return { index, part: part ?? before, before, changed };
    });
    return [...(old?.parts ?? []).slice(0, taken).map((part) => ({ index: null, part, changed: "removed" })), ...entries];
  }

  /** Returns the value that colours an entry, if there is one, and the text of the entry without it. */
  content(entry, index, isBefore) {
    const part = entry.kind === "s" && entry.parts.length === 1 && this.hint.show === "boxes" ? entry.parts[0] : entry;
    const { colour } = this.hint;
    if (part.kind === "s" && colour && part.parts.length > 1 && part.parts.every((each) => viewPart(each, colour))) {
      return { text: [...new Set(part.parts.map((each) => plainText(viewPart(each, colour))))].join("/").slice(0, VIEW_BOX_TEXT) };
    }
    if (!this.painter.isRecord(part)) {
      const terms = colour && this.context.lookUp(colour, isBefore);
      const term = viewIsMap(terms) ? viewPart(terms, String(index - (this.number(this.hint.offset, isBefore) ?? 0))) : undefined;
      return { term, name: colour, text: term === part ? "" : this.painter.text(part, this.hint, VIEW_BOX_TEXT) };
    }
    const name = colour ?? part.names.find((field) => VIEW_TERM.test(field) && viewIsNumber(viewPart(part, field)));
    const fields = this.hint.fields?.length === 0 ? [] : this.painter.fields(part, this.hint);
    const shown = fields.filter((field) => field !== name);
    const line = shown.map((field) => this.words(viewPart(part, field))).join(" ");
    const text = line.length <= VIEW_BOX_LINE ? line : shown.map((field) => this.named(field, viewPart(part, field))).join(", ");
    return { term: viewPart(part, name), name, text: text.length > VIEW_BOX_TEXT ? text.slice(0, VIEW_BOX_TEXT - 1) + "…" : text };
  }

  /** Returns the text of a value without the names of its fields, for which one line has no room. */
  words(value) {
    return this.painter.isRecord(value) ? this.painter.fields(value).map((field) => this.words(viewPart(value, field))).join(" ")
      : this.painter.text(value, this.hint, VIEW_BOX_TEXT);
  }

  /** Returns the text of a field with its name, for a box of several lines. A nested record gives its own fields. */
  named(field, value) {
    return this.painter.isRecord(value) ? this.painter.fields(value).map((inner) => this.named(inner, viewPart(value, inner))).join(", ")
      : field + "\u00a0" + this.painter.text(value, this.hint, VIEW_BOX_TEXT);
  }

  draw(value, old) {
    const entries = this.entries(value, old);
    const [shown, more] = this.painter.folds.choose(this.context.place, entries, this.context.depth ? VIEW_FEW / 2 : VIEW_FEW, true);
    const prefix = this.number(this.hint.prefix, false);
    return h("span", { class: "sv-boxes" }, more, shown.flatMap((entry, at) => [
      at > 0 && shown[at - 1].index !== null && entry.index > shown[at - 1].index + 1 ? h("span", { class: "sv-none" }, "…") : null,
      this.box(entry, prefix)]), entries.length ? null : h("span", { class: "sv-none" }, "empty"));
  }

  /** Adds the sentences that explain a box to the legend. */
  explain(term, name, hasPrefix, changed) {
    const { legend, labelOf } = this.context;
    if (term) {
      legend.add("The colour of a box and its bold " + (viewIsNumber(term) ? "number" : "word") + " show “" + labelOf(name) + "”.");
    }
    if (hasPrefix) {
      legend.add("Boxes up to “" + labelOf(this.hint.prefix) + "” are solid, and later ones are dashed.");
    }
    if (changed === "overwritten" || changed === "removed") {
      legend.add(changed === "removed" ? "This step removed the boxes that are struck out." : "This step overwrote the boxes that have an arrow.");
    }
  }

  box({ index, part, before, changed }, prefix) {
    const { term, name, text: short } = this.content(part, index, changed === "removed");
    const termText = term ? plainText(term, 16) : "";
    const isInPrefix = prefix !== undefined && changed !== "removed" && index <= prefix;
    const title = [index === null ? "" : "Entry " + index + ": ", plainText(part, 400),
      isInPrefix ? " (within " + this.hint.prefix + ")" : "",
      changed === "overwritten" ? ", overwrites " + plainText(before, 400) : changed ? ", " + changed : ""].join("");
    const classes = ["sv-box", term ? this.painter.colour(plainText(term)) : "sv-grey", changed ? "sv-" + changed : "",
      prefix === undefined ? "" : isInPrefix ? "sv-solid" : "sv-dashed"];
    if (this.context.depth === 0) {
      this.explain(term, name, prefix !== undefined, changed);
    }
    const former = changed === "overwritten" ? this.content(before, index, true) : null;
    const isNewTerm = former?.term && term && !same(former.term, term);
    const [formerText, text] = former?.text === short && short.includes("…") ? viewContrast(before, part) : [former?.text, short];
    return h("span", { class: "sv-slot", title, role: "img", "aria-label": title },
      this.context.depth === 0 ? h("span", { class: "sv-index" }, index === null ? "out" : String(index)) : null,
      h("span", { class: classes.filter(Boolean).join(" ") },
        term ? h("b", {}, isNewTerm ? h("span", { class: "sv-former" }, plainText(former.term, 16) + " → ") : null, termText) : null,
        text ? h("span", { class: text.length > VIEW_BOX_LINE ? "sv-lines" : null }, former && formerText !== text ? h("span", { class: "sv-former" }, formerText + " → ") : null, text) : null));
  }
}

/** The sequences that several nodes have of one variable, with a row for each node and a column for each index. */
class ViewGrid {
  /** Returns the items of the cards that go into grids, by their path. */
  static select(items) {
    const grids = new Map();
    for (const item of items.filter(({ node, form, old }) => node !== null && form === "boxes" && (!old || viewIsIndexed(old)))) {
      grids.set(item.path, [...(grids.get(item.path) ?? []), item]);
    }
    return new Map([...grids].filter(([, sequences]) => sequences.length > 1));
  }

  constructor(painter, items) {
    this.painter = painter;
    this.items = items;
  }

  draw() {
    const [{ path, label, context: { hint } }] = this.items;
    const rows = this.items.map(({ node, value, old, context }) => {
      const boxes = new ViewBoxes(this.painter, context);
      return { node, boxes, entries: boxes.entries(value, old), prefix: boxes.number(hint.prefix, false) };
    });
    const all = rows.flatMap(({ entries }) => entries);
    // The entries that a step took from the head of a queue have no index, and come first.
    const indexes = [...new Set(all.map(({ index }) => index))].sort((one, other) => (one ?? -Infinity) - (other ?? -Infinity));
    const changed = new Set(all.filter((entry) => entry.changed).map(({ index }) => index));
    const [columns, more] = this.painter.folds.choose("grid/" + path, indexes.map((index) => ({ index, changed: changed.has(index) })), VIEW_FEW, true);
    const shown = columns.map(({ index }) => index);
    const cells = ({ boxes, entries, prefix }) => [
      more ? h("td", { class: "sv-none" }, entries.some(({ index }) => !shown.includes(index)) ? "…" : "") : null,
      ...shown.map((index) => h("td", {}, entries.filter((entry) => entry.index === index).map((entry) => boxes.box(entry, prefix)))),
      all.length ? null : h("td", { class: "sv-none" }, "empty")];
    return h("div", { class: "sv-grid" + (hint.colour && hint.prefix ? " sv-logs" : ""), title: label === path ? null : path }, h("table", {},
      h("tr", {}, h("th", { class: "sv-label" }, label), more ? h("td", {}, more) : null,
        shown.map((index) => h("th", { scope: "col", class: "sv-index" }, index === null ? "out" : String(index)))),
      rows.map((row) => h("tr", { "data-row": row.node }, h("th", { scope: "row" }, row.node), cells(row)))));
  }
}
