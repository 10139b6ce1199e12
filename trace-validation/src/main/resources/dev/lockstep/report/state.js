// The panel that shows the state after a step as cards, and below them the exact values before and after the step, with the logged values.

const INLINE = 44;
/** The index that a logged value has instead of a variable's if it shows a definition. */
const DEFINITION = -1;

/** The maximum length of an unchanged nested value that is shown inline, where it may wrap. */
const WRAPPED = 200;
const CONTEXT = 3;
const FEW = 10;

/** Renders a single value. */
function showValue(value, room = INLINE) {
  return showParts(value, (value.parts ? partsOf(value) : []).map(([name, part]) => ({
    name, changed: false, show: () => showValue(part, WRAPPED),
  })), room);
}

/** Renders two values side by side, and highlights the parts that only one of them has. */
function showPair(before, after) {
  if (same(before, after)) {
    return [showValue(before), showValue(after)];
  }
  if (before.kind === "a" && after.kind === "a" && before.text.length > WRAPPED) {
    const marked = viewContrast(before, after);
    return [before, after].map((value, at) => h("details", {}, h("summary", {}, h(at ? "ins" : "del", {}, marked[at])), showValue(value)));
  }
  if (before.kind === "a" || before.kind !== after.kind || before.label || after.label) {
    return [h("del", {}, showValue(before)), h("ins", {}, showValue(after))];
  }
  const left = [];
  const right = [];
  for (const [name, old, now] of matched(before, after)) {
    if (old && now && same(old, now)) {
      left.push({ name, changed: false, show: () => showValue(old, WRAPPED) });
      right.push({ name, changed: false, show: () => showValue(now, WRAPPED) });
    } else if (old && now) {
      const both = showPair(old, now);
      left.push({ name, changed: true, show: () => both[0] });
      right.push({ name, changed: true, show: () => both[1] });
    } else if (old) {
      left.push({ name, changed: true, mark: "del", show: () => showValue(old, WRAPPED) });
      right.push({ changed: true, missing: true });
    } else {
      left.push({ changed: true, missing: true });
      right.push({ name, changed: true, mark: "ins", show: () => showValue(now, WRAPPED) });
    }
  }
  return [showParts(before, left, INLINE), showParts(after, right, INLINE)];
}

/** Pairs the corresponding parts of two values of the same kind. Returns triples of name, old part and new part. */
function matched(before, after) {
  if (before.kind === "q") {
    return matchedSequences(before.parts, after.parts);
  }
  const key = before.names ? (value, index) => value.names[index] : (value, index) => textOf(value.parts[index]);
  const old = new Map(before.parts.map((part, index) => [key(before, index), part]));
  const pairs = [];
  const seen = new Set();
  after.parts.forEach((part, index) => {
    const name = key(after, index);
    seen.add(name);
    pairs.push([after.names ? name : null, old.get(name), part]);
  });
  before.parts.forEach((part, index) => {
    const name = key(before, index);
    if (!seen.has(name)) {
      pairs.splice(Math.min(index, pairs.length), 0, [before.names ? name : null, part, undefined]);
    }
  });
  return pairs;
}

function matchedSequences(before, after) {
  let start = 0;
  const shorter = Math.min(before.length, after.length);
  while (start < shorter && same(before[start], after[start])) {
    start++;
  }
  let end = 0;
  while (end < shorter - start && same(before[before.length - 1 - end], after[after.length - 1 - end])) {
    end++;
  }
  const pairs = before.slice(0, start).map((part, index) => [null, part, after[index]]);
  const old = before.slice(start, before.length - end);
  const now = after.slice(start, after.length - end);
  if (old.length === now.length) {
    old.forEach((part, index) => pairs.push([null, part, now[index]]));
  } else {
    old.forEach((part) => pairs.push([null, part, undefined]));
    now.forEach((part) => pairs.push([null, undefined, part]));
  }
  for (let index = end; index > 0; index--) {
    pairs.push([null, before[before.length - index], after[after.length - index]]);
  }
  return pairs;
}

function showParts(value, parts, room) {
  if (value.kind === "a") {
    return h("span", { class: "atom" }, value.text);
  }
  const [open, close] = brackets(value);
  if (textOf(value).length <= room) {
    const shown = parts.filter((part) => !part.missing).flatMap((part, index) => [index ? BETWEEN[value.kind] : null, showPart(value, part)]);
    return h("span", { class: "inline" }, open, shown, close);
  }
  const lines = h("span", { class: "lines" });
  let quiet = [];
  const flush = (last) => {
    const first = lines.childElementCount === 0;
    const head = first ? 0 : CONTEXT;
    const tail = last ? 0 : CONTEXT;
    const keep = first && last ? FEW : head + tail;
    if (quiet.length > keep + 2) {
      const middle = quiet.slice(first && last ? FEW : head, quiet.length - tail);
      lines.append(...quiet.slice(0, first && last ? FEW : head).map((part) => line(value, part)),
        more(value, middle, parts.some((part) => part.changed)), ...quiet.slice(quiet.length - tail).map((part) => line(value, part)));
    } else {
      lines.append(...quiet.map((part) => line(value, part)));
    }
    quiet = [];
  };
  for (const part of parts) {
    if (part.changed) {
      flush(false);
      lines.append(line(value, part));
    } else {
      quiet.push(part);
    }
  }
  flush(true);
  return h("span", { class: "block" }, open, lines, close);
}

function more(value, parts, compared) {
  const button = h("button", {
    type: "button", class: "more",
    onclick: () => button.replaceWith(...parts.map((part) => line(value, part))),
  }, "… " + figure(parts.length) + " more" + (compared ? ", unchanged" : ""));
  return button;
}

function line(value, part) {
  return h("span", { class: "line" + (part.changed ? " changed" : "") }, showPart(value, part));
}

function showPart(value, part) {
  if (part.missing) {
    return h("span", { class: "missing", "aria-hidden": "true" }, "·");
  }
  const shown = part.name === null ? part.show()
    : h("span", {}, h("span", { class: "key" }, part.name), h("span", { class: value.label ? "" : "to" }, mapsTo(value)), part.show());
  return part.mark ? h(part.mark, {}, shown) : shown;
}

/** Returns a legend for readers who do not know TLA+, if the shown values use its special syntax. */
function notation(shown) {
  return /:>|@@|<<|\|->/.test(shown.textContent)
    ? h("p", { class: "muted" }, code("s1 :> 0"), " says that s1 has 0, and ", code("@@"), " joins such parts. ",
      code("<< >>"), " is a sequence. ", code("|->"), " stands between a field and its value.")
    : null;
}

/** The panel that shows the details of the selected row. */
class StatePanel {
  constructor(run, words, states, isLog) {
    this.run = run;
    this.words = words;
    this.states = states;
    this.isLog = isLog;
    this.onlyChanged = false;
    this.index = 0;
    this.view = run.variables.length ? new StateView(run.view, run.variables, states.after(0)) : null;
    this.view?.addEndpoints(() => run.messages.flatMap((flight) => (flight[7] === undefined ? [] : states.values.get(flight[7]))));
    this.element = h("section", { class: "panel", tabindex: "0", "aria-label": "The selected event" });
  }

  toggle() {
    const hadFocus = this.element.contains(document.activeElement);
    const { scrollTop } = this.element;
    this.onlyChanged = !this.onlyChanged;
    this.show(this.index);
    this.element.scrollTop = scrollTop;
    if (hadFocus) {
      (this.element.querySelector(".heading input") ?? this.element).focus({ preventScroll: true });
    }
  }

  show(index) {
    this.index = index;
    const row = this.run.rows[index];
    const stopped = row.k === BLOCKED || row.k === BROKEN;
    this.element.className = "panel" + (stopped ? " stopped" : "");
    fill(this.element,
      h("h2", {}, this.title(index, row), " ", row.k === COMMENT ? null : h("code", {}, this.words.call(index))),
      row.k === COMMENT ? h("p", {}, this.words.call(index)) : null,
      this.facts(index, row),
      this.run.marks ? showMarks(this.run, index) : stopped ? showStop(this.run.stop, this.isLog) : null,
      showSource(this.run, index),
      this.view ? this.cards(index, row) : null,
      this.exchanges(index),
      this.view ? this.state(index, row) : null);
    this.element.scrollTop = 0;
  }

  title(index, row) {
    switch (row.k) {
      case START:
        return "Before the first " + this.words.noun;
      case HIDDEN:
        return "Hidden step before " + this.words.place(row);
      case EXHAUSTED:
        return "After " + count(row.e - 1, "event");
      case COMMENT:
      case REFUSED:
        return row.e === 0 ? "Before the first " + this.words.noun : "After " + this.words.noun + " " + figure(row.e);
      default:
        return index === 0 ? "The start" : this.words.place(row).replace(/^./, (letter) => letter.toUpperCase());
    }
  }

  facts(index, row) {
    const facts = [];
    if (row.l !== undefined) {
      facts.push((row.f !== undefined ? this.run.texts[row.f] + ", " : "") + "line " + row.l + (this.words.unit === "line" ? ", event " + figure(row.e) : ""));
    }
    if (this.words.lane(row.n)) {
      facts.push("at " + this.words.lane(row.n));
    }
    if (row.t !== undefined) {
      facts.push(this.run.texts[row.t]);
    }
    if (row.p) {
      facts.push("step " + row.p[0] + " of " + row.p[1] + " that the event amounts to");
    }
    if (row.k === HIDDEN) {
      facts.push("the log does not show this step; it makes the next event possible");
    }
    if (row.k === EXHAUSTED) {
      facts.push(this.run.texts[row.c]);
    }
    if (row.k === REFUSED) {
      facts.push(this.words.note(index));
    }
    const list = h("ul", { class: "facts brief" }, facts.map((fact) => h("li", {}, fact)));
    if (row.w !== undefined && row.k === BLOCKED) {
      list.append(h("li", {}, h("details", {}, h("summary", {}, "as the log has it"), h("code", {}, this.run.texts[row.w]))));
    } else if (row.w !== undefined) {
      list.append(h("li", {}, "logged as ", h("code", {}, this.run.texts[row.w])));
    }
    const whole = this.words.wholeCall(index, this.states.values);
    if (whole) {
      list.append(h("li", {}, h("details", {}, h("summary", {}, "the whole step"), h("code", {}, whole))));
    }
    return list;
  }

  exchanges(index) {
    const items = this.words.exchanges(index).map((exchange) => h("li", { class: "message" }, this.exchange(exchange)));
    return items.length ? h("ul", { class: "facts" }, items) : null;
  }

  exchange({ text, values }) {
    const whole = values.filter((number) => number !== undefined);
    return whole.length === 0 ? text
      : h("details", {}, h("summary", {}, text), whole.map((number) => h("div", {}, showValue(this.states.values.get(number)))));
  }

  logged(row) {
    const logged = new Map();
    for (let at = 0; at < (row.s || []).length; at += 3) {
      const [variable, place, value] = row.s.slice(at, at + 3);
      if (!logged.has(variable)) {
        logged.set(variable, []);
      }
      logged.get(variable).push([this.run.texts[place], this.run.texts[value]]);
    }
    return logged;
  }

  /** Returns whether a row leaves the state as it is. */
  isStill(index, row) {
    return row.k === START || row.k === BLOCKED || row.k === EXHAUSTED || isRemark(row) || index === 0;
  }

  cards(index, row) {
    const flights = this.run.messages.filter((flight) => flight[7] !== undefined && flight[3] <= index)
      .map(([, , , , end, fate, flags, number]) => ({ end, fate, isRepeated: flags & AGAIN, value: this.states.values.get(number) }));
    const texts = (some) => new Set(some.map((flight) => textOf(flight.value)));
    const read = texts(flights.filter(({ end, fate }) => fate === RECEIVED && end <= index));
    const underWay = texts(flights.filter(({ end, fate, isRepeated }) => !isRepeated && (fate === UNDER_WAY || end > index)));
    const ending = (wanted) => flights.filter(({ end, fate }) => fate === wanted && end === index).map((flight) => flight.value);
    this.view.show(this.states.after(index), this.isStill(index, row) ? null : this.states.after(index - 1), {
      actor: this.run.lanes[row.n],
      rejected: row.k === BLOCKED ? this.words.call(index) : undefined,
      received: ending(RECEIVED),
      lost: ending(LOST),
      // A network that is a set keeps a message after its receipt.
      isOld: (message) => read.has(textOf(message)) && !underWay.has(textOf(message)),
    });
    return this.view.element;
  }

  /** Returns a sentence about the log entry that a rejected event names, or null. */
  entryAtFault(index) {
    return this.run.rows[index]?.k === BLOCKED && this.view ? this.view.describeEntry(this.states.after(index), this.words.call(index)) : null;
  }

  state(index, row) {
    const still = this.isStill(index, row);
    const after = this.states.after(index);
    const before = still ? after : this.states.after(index - 1);
    const withLog = this.isLog;
    const logged = withLog ? this.logged(row) : new Map();
    const changed = this.run.variables.map((ignored, variable) => !same(before[variable], after[variable]));
    const order = this.run.variables.map((ignored, variable) => variable)
      .sort((one, other) => changed[other] - changed[one] || one - other);
    const shown = order.filter((variable) => still || !this.onlyChanged || changed[variable] || logged.has(variable));
    const hiddenCount = order.length - shown.length;
    const head = [...(still ? [row.k === START ? "value" : "value there"] : ["before", "after"]), ...(withLog ? ["log"] : [])];
    const table = h("table", { class: "state" + (still ? " still" : "") + (withLog ? " logged" : "") },
      h("caption", { class: "unseen" }, still ? "The state" : "The state before and after the step"),
      h("thead", {}, h("tr", {}, h("th", { scope: "col" }, "variable"), head.map((name) => h("th", { scope: "col" }, name)))),
      h("tbody", {}, shown.map((variable) =>
        this.variable(variable, before[variable], after[variable], changed[variable], still, withLog ? logged.get(variable) || [] : null)),
      (logged.get(DEFINITION) || []).map(([place, value]) => this.definition(place, value, head.length - 1))));
    const number = changed.filter(Boolean).length;
    const heading = "The state in TLA+" + (still ? "" : number === 0 ? ": nothing changed" : ": " + count(number, "variable") + " changed");
    return h("section", { class: "variables" },
      h("div", { class: "heading" }, h("h3", {}, heading),
        still ? null : h("label", {}, this.box(), " changed only")),
      table, notation(table), hiddenCount ? h("p", { class: "muted" }, count(hiddenCount, "variable") + " did not change") : null);
  }

  box() {
    const box = h("input", { type: "checkbox", onchange: () => this.toggle() });
    box.checked = this.onlyChanged;
    return box;
  }

  /** Returns the row of a logged value that the spec computes from its variables. */
  definition(place, value, columns) {
    return h("tr", { class: "unchanged" }, h("th", { scope: "row" }, place),
      h("td", { colspan: String(columns), class: "muted" }, "computed by a definition"),
      h("td", { class: "log", "data-label": "log" }, h("code", {}, value)));
  }

  variable(variable, before, after, changed, still, logged) {
    const name = h("th", { scope: "row" }, this.run.variables[variable]);
    const log = logged && h("td", { class: "log", "data-label": "log" }, logged.map(([place, value]) =>
      h("div", {}, place === this.run.variables[variable] ? null : h("span", { class: "place" }, place + " "), h("code", {}, value))));
    if (still) {
      return h("tr", {}, name, h("td", { "data-label": "value" }, showValue(after)), log);
    }
    if (!changed) {
      return h("tr", { class: "unchanged" }, name, h("td", { colspan: "2", "data-label": "unchanged" }, showValue(after)), log);
    }
    const [left, right] = showPair(before, after);
    return h("tr", { class: "changed" }, name, h("td", { "data-label": "before" }, left), h("td", { "data-label": "after" }, right), log);
  }
}
