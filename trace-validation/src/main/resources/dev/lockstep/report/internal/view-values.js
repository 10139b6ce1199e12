// Draws TLA+ values for the state view, without TLA+ syntax, and marks how they differ from the values before a step.

const VIEW_NONE = /^(nobody|none|nil|null|noone|novalue|noval|nonode|undefined|defaultinitvalue)$/i;
const VIEW_TERM = /term|ballot|^(max|m)?v?bal$|view|epoch/i;
const VIEW_TERM_COLOURS = ["grey", "blue", "amber", "green", "purple", "pink", "teal", "red"];
const VIEW_WORD_COLOURS = [
  [/^(leader|primary|master|commit(ted)?|decided|chosen|done|completed?|serving|normal|up|paid|resolved|cs|critical)$/i, "green"],
  [/^(candidate|prepared|precommitted|waiting|pending|recovering|viewchange|suspect(ed)?)$/i, "amber"],
  [/^(abort(ed)?|failed|rejected|refused|error|wrong|crashed|down|dead)$/i, "red"],
  [/^(follower|backup|idle|init|initial|working|new|empty|unused|nothing|none|false|white)$/i, "grey"],
];
/** The number of chips, boxes or rows that are drawn of one value before the rest is folded. */
const VIEW_FEW = 12;
/** The number of parts that each click on a fold adds. */
const VIEW_MORE = 100;

/** Returns the text of an atom as a reader would write it. */
function viewWord(value) {
  if (value.text.startsWith('"')) {
    return value.text.slice(1, -1).replace(/\\(["\\])/g, "$1");
  }
  return value.text === "TRUE" || value.text === "FALSE" ? value.text.toLowerCase() : value.text;
}

function viewIsNumber(value) {
  return value?.kind === "a" && /^-?\d+$/.test(value.text);
}

function viewIsMap(value) {
  return value?.kind === "f" || value?.kind === "r" || value?.kind === "q";
}

/** Returns whether a value is a sequence or another function of integers. */
function viewIsIndexed(value) {
  return viewIsMap(value) && viewKeys(value).every((key) => /^-?\d+$/.test(key));
}

/** Returns the keys of a record, function or sequence as words. Different keys have different words. */
function viewKeys(value) {
  if (!value.words) {
    const words = value.kind === "q" ? value.parts.map((ignored, index) => String(index + 1))
      : value.kind === "r" ? value.names : value.keys.map((key) => plainText(key, Infinity));
    value.words = new Set(words).size === words.length ? words : value.keys.map(textOf);
  }
  return value.words;
}

/** Returns the part of a record, function or sequence with the given key, or undefined. */
function viewPart(value, key) {
  if (!viewIsMap(value)) {
    return undefined;
  }
  value.byWord ??= new Map(viewKeys(value).map((word, index) => [word, value.parts[index]]));
  return value.byWord.get(key);
}

/** Returns a copy of a compound value with only the parts that `keep(part, index)` accepts. A sequence keeps its indexes as keys. */
function viewFiltered(value, keep) {
  const kept = [...value.parts.keys()].filter((index) => keep(value.parts[index], index));
  const parts = kept.map((index) => value.parts[index]);
  return value.kind === "s" ? { kind: "s", keys: null, names: null, parts, text: null }
    : viewMap(value.kind === "r" ? "r" : "f", kept.map((index) => viewKeys(value)[index]), parts);
}

function viewMap(kind, names, parts) {
  return { kind, keys: names.map((text) => ({ kind: "a", text })), names, parts, text: null };
}

/** Returns a short text for a value, without TLA+ syntax. */
function plainText(value, maxLength = 80) {
  const text = (part, nested) => {
    if (part.kind === "a") {
      return viewWord(part);
    }
    const type = part.kind === "r" ? part.names.findIndex((name, at) => /^m?type$/.test(name) && part.parts[at].kind === "a") : -1;
    const words = [];
    for (let at = 0, length = 0; at < part.parts.length && length <= maxLength; at++) {
      if (at !== type) {
        const key = part.kind === "r" ? part.names[at] + " " : part.kind === "f" ? text(part.keys[at], true) + ": " : "";
        words.push(key + text(part.parts[at], true));
        length += words.at(-1).length + 2;
      }
    }
    const list = words.join(", ");
    if (type >= 0) {
      return viewWord(part.parts[type]) + (list ? "(" + list + ")" : "");
    }
    return part.kind === "s" ? "{" + list + "}" : part.kind === "q" ? "[" + list + "]" : nested ? "(" + list + ")" : list;
  };
  const whole = text(value, false);
  return whole.length > maxLength ? whole.slice(0, maxLength - 1) + "…" : whole;
}

/** Returns the exact texts of two different values. Long texts begin shortly before their first difference. */
function viewContrast(one, other) {
  const texts = [textOf(one), textOf(other)];
  let common = 0;
  while (common < texts[0].length && texts[0][common] === texts[1][common]) {
    common++;
  }
  const start = common > 30 ? common - 10 : 0;
  return texts.map((text) => (start ? "…" : "") + text.slice(start, start + 40) + (text.length > start + 40 ? "…" : ""));
}

/** Remembers which folds the reader has opened, from one state to the next. */
class ViewFolds {
  constructor(redraw) {
    this.clicks = new Map();
    this.redraw = redraw;
  }

  /** Returns how many parts the reader has asked for at a place, in addition to those that are always shown. */
  extra(place) {
    return (this.clicks.get(place) ?? 0) * VIEW_MORE;
  }

  /** Returns the button that shows more at a place, or folds it again if nothing is hidden. Returns null if there is no fold. */
  button(place, hidden, more = "+" + figure(hidden) + " more", fewer = "fewer") {
    const clicks = this.clicks.get(place) ?? 0;
    const onclick = () => {
      this.clicks.set(place, hidden ? clicks + 1 : 0);
      this.redraw(place);
    };
    return hidden || clicks
      ? h("button", { type: "button", class: "sv-more", "data-fold": place, "aria-expanded": String(!hidden), onclick }, hidden ? more : fewer)
      : null;
  }

  /** Returns the entries to show and the button for the others. Entries that have `changed` are preferred, and then the first or last. */
  choose(place, entries, few, fromEnd = false) {
    if (entries.length <= few + 1) {
      return [entries, null];
    }
    const ordered = fromEnd ? [...entries].reverse() : entries;
    const chosen = new Set([...ordered.filter((entry) => entry.changed), ...ordered.filter((entry) => !entry.changed)]
      .slice(0, few + this.extra(place)));
    return [entries.filter((entry) => chosen.has(entry)), this.button(place, entries.length - chosen.size)];
  }
}

/**
 * Draws values. Each method takes the value, the value before the step (undefined if it is not to be compared), and a context:
 * `place` identifies the value among the folds, `hint` is the hint of its variable, and `depth` is its nesting.
 */
class ViewPainter {
  constructor(settings, folds) {
    this.folds = folds;
    this.none = settings.hints.none ?? [];
    this.colours = new Map(Object.entries(settings.hints.colours ?? {}));
    this.orders = new Map(settings.records.map((fields) => [[...fields].sort().join(), fields]));
    this.fieldNames = new Set(settings.records.flat());
    this.typeFields = settings.envelope.type;
    this.nodes = new Set();
    /** The words that name a node or another element of a constant set, and so are not enumerations. */
    this.names = new Set(Object.values(settings.sets).flat());
  }

  isNone(value, hint = {}) {
    return value.kind === "a"
      && (VIEW_NONE.test(viewWord(value)) || [...this.none, ...(hint.none ?? [])].some((none) => String(none) === viewWord(value)));
  }

  isEmpty(value, hint) {
    if (value.kind === "a") {
      return value.text === "0" || value.text === "FALSE" || this.isNone(value, hint);
    }
    return value.kind === "s" || value.kind === "q" ? value.parts.length === 0 : value.parts.every((part) => this.isEmpty(part, hint));
  }

  /** Returns whether a value is a record, as opposed to a function of strings. */
  isRecord(value) {
    return value?.kind === "r" && !value.names.every((name) => this.nodes.has(name) || (this.names.has(name) && !this.fieldNames.has(name)));
  }

  /** Returns the fields to show of a record: those that the hint selects, or else all in the order of the spec. */
  fields(record, hint = {}) {
    const selected = (hint.fields ?? []).filter((field) => record.names.includes(field));
    return selected.length ? selected : this.orders.get([...record.names].sort().join()) ?? record.names;
  }

  inside(context, key) {
    return { ...context, place: context.place + "/" + key, depth: context.depth + 1 };
  }

  value(value, old, context) {
    if (old && same(value, old)) {
      old = undefined;
    }
    if (old && (value.kind === "a" || !this.areComparable(value, old))) {
      return this.change(old, value, this.value(value, undefined, context), context.hint);
    }
    if (value.kind === "a") {
      return this.atom(value, context);
    }
    if (value.parts.length === 0 && !old) {
      return h("span", { class: "sv-none" }, "empty");
    }
    if (context.depth > 3) {
      const text = h("span", { title: plainText(value, 1000) }, plainText(value));
      return old ? this.change(old, value, text, context.hint) : text;
    }
    if (value.kind === "s") {
      return this.chips(value, old, context);
    }
    const isSequence = value.kind === "q" && (!old || old.kind === "q") && !(context.hint.show === "table" && context.depth === 0);
    if (isSequence) {
      return new ViewBoxes(this, context).draw(value, old);
    }
    return this.isRecord(value) ? this.record(value, old, context) : this.table(value, old, context);
  }

  /** Returns whether two values can be compared part by part. A function may be a sequence in one state and not in the next. */
  areComparable(value, old) {
    if (this.isRecord(value) || this.isRecord(old)) {
      return value.kind === old.kind && value.names.join() === old.names.join();
    }
    return value.kind === old.kind || (viewIsMap(value) && viewIsMap(old));
  }

  /** Returns a short text for a value. A string keeps its quotes if it would otherwise read as a number or a Boolean. */
  text(value, hint, maxLength = 40) {
    if (value.kind === "a" && /^"(-?\d{1,20}|true|false)"$/i.test(value.text) && !this.nodes.has(viewWord(value)) && !this.isNone(value, hint)) {
      return value.text;
    }
    return this.isNone(value, hint) ? "none" : value.parts?.length === 0 ? "empty" : plainText(value, maxLength) || '""';
  }

  /** Draws "old → new", where `drawn` shows the new value. If both values would read the same, their exact texts are shown instead. */
  change(old, value, drawn, hint) {
    const text = this.text(old, hint);
    const [before, after] = text === this.text(value, hint) ? viewContrast(old, value) : [text, drawn];
    return h("span", { class: "sv-change" }, h("span", { class: "sv-old" }, before), " → ", after);
  }

  atom(value, context) {
    const word = viewWord(value);
    if (this.isNone(value, context.hint)) {
      return h("span", { class: "sv-none" }, "none");
    }
    const isEnumeration = !context.quiet && context.hint.show !== "plain" && !this.names.has(word)
      && (this.colours.has(word) || /^"[A-Za-z][A-Za-z_ -]{2,23}"$/.test(value.text));
    return isEnumeration ? this.badge(value)
      : h("span", { class: "sv-atom", title: word.length > 40 && word.slice(0, 1000) }, this.text(value));
  }

  /**
   * Returns the class that colours a word or a number, which is the same in every state. Consecutive numbers get different colours.
   * Only words that mean success or failure are green or red.
   */
  colour(word) {
    if (/^-?\d+$/.test(word)) {
      return "sv-" + VIEW_TERM_COLOURS[Number(word) <= 0 ? 0 : 1 + ((Number(word) - 1) % (VIEW_TERM_COLOURS.length - 1))];
    }
    const neutral = ["blue", "purple", "teal", "pink", "amber"];
    const hash = [...word].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)) % 65521, 0);
    return "sv-" + (this.colours.get(word) ?? VIEW_TERM_COLOURS.find((name) => name === word)
      ?? VIEW_WORD_COLOURS.find(([words]) => words.test(word))?.[1] ?? neutral[hash % neutral.length]);
  }

  badge(value, hint) {
    const word = this.text(value, hint);
    return h("span", { class: "sv-badge " + this.colour(word) }, word);
  }

  pair(label, shown) {
    return h("span", { class: "sv-pair" }, h("span", { class: "sv-label" }, label), " ", shown);
  }

  record(value, old, context) {
    const fields = this.fields(value, context.hint).map((name) => ({ name, changed: old && !same(viewPart(value, name), viewPart(old, name)) }));
    const [shown, more] = this.folds.choose(context.place, fields, 2 * VIEW_FEW);
    return h("span", { class: "sv-record" }, shown.flatMap(({ name }) => {
      const field = this.value(viewPart(value, name), viewPart(old, name), this.inside(context, name));
      return [this.typeFields.includes(name) && /^"/.test(viewPart(value, name).text) ? h("b", {}, field) : this.pair(name, field), " "];
    }), more);
  }

  chips(value, old, context) {
    const had = old && new Set(old.parts.map(textOf));
    const has = old && new Set(value.parts.map(textOf));
    const entries = [
      ...value.parts.map((part) => ({ part, changed: had && !had.has(textOf(part)) && "added" })),
      ...(old?.parts ?? []).filter((part) => !has.has(textOf(part))).map((part) => ({ part, changed: "removed" })),
    ];
    const [shown, more] = this.folds.choose(context.place, entries, context.depth > 1 ? VIEW_FEW / 2 : VIEW_FEW);
    // Long elements that are cut to the same text are shown from their first difference on.
    const twin = (part) => part.kind === "a" && part.text.length > 40 && shown.find((other) => other.part !== part && this.text(other.part) === this.text(part))?.part;
    return h("span", { class: "sv-chips" }, shown.flatMap(({ part, changed }, index) => [
      h("span", { class: "sv-chip" + (changed ? " sv-" + changed : "") },
        // Before a number, a plus or a minus would read as its sign.
        changed ? h("span", { class: "sv-sign", role: "img", "aria-label": changed }, viewIsNumber(part) ? changed : changed === "added" ? "+" : "−") : null,
        twin(part) ? viewContrast(part, twin(part))[0] : part.kind === "q" ? this.text(part, context.hint, 60).replace(/^\[|\]$/g, "")
          : this.value(part, undefined, { ...this.inside(context, index), quiet: true })), " "]), more);
  }

  /** Returns an entry for each key that either of two functions has. */
  entries(value, old) {
    const keys = [...new Set([...viewKeys(value), ...(old ? viewKeys(old) : [])])];
    return keys.map((key) => {
      const [now, was] = [viewPart(value, key), viewPart(old, key)];
      return { key, now, was, changed: old && (!was ? "added" : !now ? "removed" : !same(now, was) && "changed") };
    });
  }

  cell({ key, now, was, changed }, context) {
    return h("td", { class: changed && changed !== "changed" ? "sv-" + changed : "" },
      now || was ? this.value(now ?? was, was, this.inside(context, key)) : null);
  }

  /** Returns whether a function is small enough for a table with one column for each key. */
  fitsInRow(value) {
    return viewIsMap(value) && value.parts.length > 0 && value.parts.length <= 8 && value.parts.every((part) => part.kind === "a")
      && viewKeys(value).reduce((sum, key, at) => sum + 2 + Math.max(key.length, value.parts[at].text.length), 0) <= 44;
  }

  /** Draws functions with the same keys as the rows of one table. Each row is `{label, value, old, context}`. */
  rows(rows) {
    const entries = rows.map(({ value, old }) => this.entries(value, viewIsMap(old) ? old : undefined));
    const isLabelled = rows[0].label !== undefined;
    return h("table", { class: "sv-table sv-across" },
      h("tr", {}, isLabelled ? h("td", {}) : null, entries[0].map(({ key }) => h("th", { scope: "col" }, key))),
      rows.map((row, index) => h("tr", {}, isLabelled ? h("th", { scope: "row", class: "sv-label" }, row.label) : null,
        entries[index].map((entry) => this.cell(entry, row.context)))));
  }

  keyName(context) {
    return context.depth === 0 ? context.hint.keys : undefined;
  }

  key(word, context) {
    const name = this.keyName(context);
    const text = (name ? name + " " : "") + (word.length > 60 ? word.slice(0, 59) + "…" : word);
    return h("span", { class: name && VIEW_TERM.test(name) ? "sv-term " + this.colour(word) : "sv-key" }, text);
  }

  table(value, old, context) {
    // In a message or a chip, a vector takes one line.
    if (context.quiet && !old && this.fitsInRow(value)) {
      return h("span", { class: "sv-record" }, viewKeys(value).flatMap((key, at) => [this.pair(key, this.atom(value.parts[at], context)), " "]));
    }
    if (this.fitsInRow(value) && !this.keyName(context) && (!old || old.parts.length <= 8)) {
      return this.rows([{ value, old, context }]);
    }
    const entries = this.entries(value, old);
    const [shown, more] = this.folds.choose(context.place, entries, context.depth ? VIEW_FEW / 2 : 8, /^\d+$/.test(entries[0]?.key));
    const columns = this.columns(shown.flatMap(({ now, was }) => [now, was]).filter(Boolean), context.hint);
    const cells = (entry) => (columns
      ? columns.map((key) => this.cell({ ...entry, key, now: viewPart(entry.now, key), was: viewPart(entry.was, key) }, this.inside(context, entry.key)))
      : [this.cell(entry, context)]);
    return h("span", { class: "sv-scroll" }, h("table", { class: "sv-table" },
      columns ? h("tr", {}, h("td", {}), columns.map((column) => h("th", { scope: "col" }, column))) : null,
      shown.map((entry) => h("tr", {}, h("th", { scope: "row" }, this.key(entry.key, context)), cells(entry)))), more);
  }

  /** Returns the columns of a table whose rows are the given values, or null if they do not have the same few keys. */
  columns(rows, hint) {
    const [first] = rows;
    if (!first?.keys || !rows.every((row) => row.keys && row.names.length === first.names.length && row.names.join() === first.names.join())) {
      return null;
    }
    const columns = this.isRecord(first) ? this.fields(first, hint) : viewKeys(first);
    const isFlat = (part) => part.kind === "a" || ((part.kind === "s" || part.kind === "q") && part.parts.every((inner) => inner.kind === "a"));
    return columns.length <= 8 && rows.every((row) => columns.every((column) => isFlat(viewPart(row, column)))) ? columns : null;
  }
}
