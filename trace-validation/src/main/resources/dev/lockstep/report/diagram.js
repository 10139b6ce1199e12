// The sequence diagram, with a lane for each node and a row for each step. Time runs downwards.
// Only the visible rows are drawn. All lengths are in pixels.

const START = 0;
const STEP = 1;
const HIDDEN = 2;
const OBSERVATION = 3;
const BLOCKED = 4;
const BROKEN = 5;
const EXHAUSTED = 6;
const COMMENT = 7;
const REFUSED = 8;
const LOSSES = 9;

const RECEIVED = 0;
const LOST = 1;
const UNDER_WAY = 2;
const SENT = 3;
const REMOVED = 4;

const AGAIN = 1;
const OVERTAKEN = 2;
const RESENT = 4;

const ROW = 44;
const MARK = 17;
/** The vertical padding of a comment row, whose height otherwise follows its text. */
const AROUND = 12;
const GUTTER = 72;
/** The preferred and the minimum width for the last lane's labels. Below the minimum, the diagram scrolls sideways. */
const LABELS = 300;
const NARROW_LABELS = 180;
/** The distance from a lane to its labels. */
const INDENT = 17;
const LINE = 16;
/** The maximum number of lines for the name of a step, and for its note. */
const MAX_LINES = 10;
/** If a message spans more rows than this, only its two ends are drawn, unless one of them is selected. */
const FAR = 40;
const STUB = 34;
const PRINTED = 80;

function cut(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

/** Measures text in one font, and wraps it into lines. */
class Ruler {
  constructor(font) {
    this.context = document.createElement("canvas").getContext("2d");
    this.context.font = font;
    this.widths = new Map();
  }

  /** Returns the width of a text. Character widths are cached, because a run can have tens of thousands of labels. */
  width(text) {
    let width = 0;
    for (const letter of text) {
      if (!this.widths.has(letter)) {
        this.widths.set(letter, this.context.measureText(letter).width);
      }
      width += this.widths.get(letter);
    }
    return width;
  }

  /** Wraps a text, after a comma if possible and otherwise after a space or a bracket. Excess lines are cut off. */
  lines(text, room) {
    const lines = [];
    let rest = text;
    while (rest) {
      let end = 0;
      for (let width = 0; end < rest.length && (width += this.width(rest[end])) <= room;) {
        end++;
      }
      if (end < rest.length && lines.length === MAX_LINES - 1) {
        return [...lines, cut(rest, end)];
      }
      if (end < rest.length) {
        const fitting = rest.slice(0, end);
        const comma = fitting.lastIndexOf(",");
        const bracket = fitting.search(/(?<=\S)\([^(]*$/);
        end = 1 + (comma > end / 2 ? comma : Math.max(fitting.lastIndexOf(" "), bracket)) || Math.max(1, end);
      }
      lines.push(rest.slice(0, end).trimEnd());
      rest = rest.slice(end).trimStart();
    }
    return lines;
  }
}

/** Returns whether a row is a remark between two events. */
function isRemark(row) {
  return row.k === COMMENT || row.k === REFUSED;
}

/** Produces the texts that describe the rows of a run. */
class Words {
  constructor(run, reasonLine, isLog) {
    this.run = run;
    // A counterexample, which has marks, consists of steps, as in the terminal.
    this.noun = run.marks ? "step" : "event";
    // Reasons and causes name the lines of a log, so the rows do too, unless a line would be ambiguous.
    const events = run.rows.filter((row) => row.e > 0 && [STEP, OBSERVATION, BLOCKED, BROKEN].includes(row.k));
    this.lines = new Map(events.map((row) => [row.e, row.l]));
    this.unit = isLog && events.length && events.every((row) => row.l && row.f === events[0].f)
      && new Set(this.lines.values()).size === this.lines.size ? "line" : this.noun;
    this.reasonLine = reasonLine;
    // The indexes of the messages, by the row that sends them and by the row in which they end.
    const { messages } = run;
    this.sent = Map.groupBy([...messages.keys()].filter((index) => messages[index][3] >= 0), (index) => messages[index][3]);
    this.ended = Map.groupBy([...messages.keys()].filter((index) => messages[index][4] >= 0 && messages[index][5] !== SENT && !(messages[index][6] & RESENT)),
      (index) => messages[index][4]);
    this.searchable = null;
  }

  lane(number) {
    return number === undefined || number < 0 ? "" : this.run.lanes[number];
  }

  call(index) {
    const row = this.run.rows[index];
    switch (row.k) {
      case START:
        return this.run.leftOut > 0 ? "state after " + count(this.run.leftOut, "event") : this.run.texts[row.c] || "initial state";
      case OBSERVATION:
        return "observation, no step";
      case BROKEN:
        return this.run.texts[row.c] || (index === 0 ? "initial state" : "");
      case EXHAUSTED:
        return "the verdict ends here";
      default:
        return this.run.texts[row.c];
    }
  }

  /** Returns the second line of a row, which notes anything unusual and lists the row's messages. */
  note(index) {
    const row = this.run.rows[index];
    const notes = [];
    if (row.k === BLOCKED || row.k === BROKEN) {
      return this.run.texts[row.y] ?? this.reasonLine;
    }
    if (row.k === EXHAUSTED) {
      return this.run.texts[row.c];
    }
    if (row.k === REFUSED) {
      return "impossible: " + this.run.texts[row.y];
    }
    if (row.k === LOSSES) {
      return this.lost(index);
    }
    if (row.y !== undefined) {
      notes.push(this.run.texts[row.y]);
    }
    if (row.k === HIDDEN) {
      notes.push("hidden: not in the log");
    }
    if (row.p) {
      notes.push("step " + row.p[0] + " of " + row.p[1] + " of one event");
    }
    notes.push(...this.exchanges(index).map((exchange) => exchange.text));
    return notes.join(" · ");
  }

  /** Returns a text with the number of messages of each type that are lost in a row. */
  lost(index) {
    const byLabel = Map.groupBy(this.ended.get(index) ?? [], (number) => this.run.texts[this.run.messages[number][0]]);
    return [...byLabel].map(([label, lost]) => "✕ " + figure(lost.length) + " " + label).join(" · ");
  }

  /** Returns the number of a row's line or event, or a range if the row merges several events. */
  event(row) {
    if (this.unit === "line") {
      return String(this.lines.get(row.e) ?? "");
    }
    return row.x ? figure(row.e - row.x + 1) + "–" + figure(row.e) : figure(row.e);
  }

  /** Returns "line 7" or "event 6". A hidden step has the place of the next event. */
  place(row) {
    return this.unit + (row.x ? "s " : " ") + this.event(row);
  }

  /** Returns a description and the full values of the messages that a row sends, receives or loses. */
  exchanges(index) {
    const endings = Map.groupBy((this.ended.get(index) ?? []).map((number) => this.run.messages[number]), (message) => this.ending(index, message));
    const found = [...endings].map(([text, alike]) =>
      ({ text: text + (alike.length > 1 ? " (" + figure(alike.length) + " times)" : ""), values: [...new Set(alike.map((message) => message[7]))] }));
    const groups = new Map();
    for (const number of this.sent.get(index) || []) {
      const message = this.run.messages[number];
      const [label, , to, , ended, fate, marks, value] = message;
      if (marks & AGAIN || fate === SENT) {
        continue;
      }
      const then = fate === LOST ? " (lost)" : fate === UNDER_WAY ? " (still in flight at the end)"
        : fate === RECEIVED && ended - index > FAR ? " (received at " + this.place(this.run.rows[ended]) + ")" : "";
      const key = label + then;
      if (!groups.has(key)) {
        groups.set(key, { label: this.run.texts[label], then, to: [], values: [] });
      }
      const group = groups.get(key);
      if (to >= 0 && !group.to.includes(this.lane(to))) {
        group.to.push(this.lane(to));
      }
      if (!group.values.includes(value)) {
        group.values.push(value);
      }
    }
    for (const group of groups.values()) {
      found.push({
        text: "→ " + group.label + (group.to.length ? " to " + group.to.join(", ") : "") + group.then,
        values: group.values,
      });
    }
    return found;
  }

  ending(index, [label, from, to, sent, , fate, marks]) {
    const name = this.run.texts[label];
    const sender = this.lane(from) ? " from " + this.lane(from) : "";
    if (fate === REMOVED) {
      return name + sender + (to >= 0 ? " to " + this.lane(to) : "") + " leaves the network";
    }
    if (fate === LOST) {
      return "✕ " + (marks & AGAIN ? "another copy of " : "") + name + sender + " lost"
        + (to >= 0 ? " on its way to " + this.lane(to) : "");
    }
    return "← " + name + sender + (marks & AGAIN ? ", once more" : marks & OVERTAKEN ? ", overtaken by a later one" : "")
      + (sent < 0 ? ", sent earlier" : index - sent > FAR ? ", sent at " + this.place(this.run.rows[sent]) : "");
  }

  /** Returns the step in full if `call` abbreviates it, and otherwise null. */
  wholeCall(index, values) {
    const row = this.run.rows[index];
    if (!row.a) {
      return null;
    }
    const name = this.run.texts[row.c];
    return name.slice(0, name.indexOf("(")) + "(" + row.a.map((number) => textOf(values.get(number))).join(", ") + ")";
  }

  /** Returns the label of a row for screen readers. */
  label(index) {
    const row = this.run.rows[index];
    const parts = [];
    if (row.k === BLOCKED && row.y === undefined) {
      parts.push("impossible:");
    } else if (row.k === HIDDEN) {
      parts.push("hidden step before " + this.place(row) + ":");
    }
    if (row.k !== START && row.k !== HIDDEN && row.k !== EXHAUSTED && !isRemark(row)) {
      parts.push(this.place(row));
    }
    if (this.lane(row.n)) {
      parts.push("at " + this.lane(row.n));
    }
    parts.push(this.call(index), this.note(index));
    return parts.filter(Boolean).join(" ");
  }

  /** Returns the indexes of the rows that contain every word of the query, in their labels or in `wholeTexts(index)`. */
  matching(query, wholeTexts = () => []) {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    if (!this.searchable) {
      this.searchable = this.run.rows.map((row, index) => {
        const logged = (row.s || []).filter((ignored, at) => at % 3 !== 0).map((text) => this.run.texts[text]);
        const more = [row.w, row.t].filter((text) => text !== undefined).map((text) => this.run.texts[text]);
        return [this.label(index), "line " + (row.l || ""), ...wholeTexts(index), ...logged, ...more].join("\n").toLowerCase();
      });
    }
    return [...this.searchable.keys()].filter((index) => words.every((word) => this.searchable[index].includes(word)));
  }
}

class Diagram {
  /** Creates the diagram of a run. `choose` is called with the index of a row that was clicked. */
  constructor(run, words, choose) {
    this.run = run;
    this.words = words;
    this.choose = choose;
    this.view = run.rows.map((ignored, index) => index);
    this.places = null;
    this.tops = [0];
    this.selected = -1;
    this.printing = false;
    this.isWire = run.messages.some((message) => message[5] === SENT);
    this.outside = run.rows.some((row) => row.n === undefined && row.k !== START && row.k !== EXHAUSTED && row.k !== COMMENT);
    this.head = h("div", { class: "lanes", "aria-hidden": "true" });
    this.rows = h("div", { class: "rows", role: "presentation" });
    this.drawing = svgElement("svg", { class: "drawing", "aria-hidden": "true" });
    this.canvas = h("div", { class: "canvas", role: "presentation" }, this.drawing, this.rows);
    this.empty = h("p", { class: "empty", hidden: true }, "No " + words.noun + " has this text.");
    this.scroller = h("div", {
      class: "scroller", tabindex: "0", role: "listbox", "aria-label": "Events of the run, one after the other",
    }, this.head, this.canvas, this.empty);
    this.element = this.scroller;
    this.pending = false;
    this.scroller.addEventListener("scroll", () => this.later(), { passive: true });
    this.rows.addEventListener("click", (event) => {
      const row = event.target.closest("[data-row]");
      if (row) {
        this.choose(Number(row.dataset.row));
      }
    });
    new ResizeObserver(() => {
      const before = this.visible;
      this.measure();
      // A new width changes the row heights, which could move the selected row out of view.
      if (this.visible !== before && this.selected >= 0) {
        this.select(this.selected);
      } else {
        this.draw();
      }
    }).observe(this.scroller);
  }

  later() {
    if (!this.pending) {
      this.pending = true;
      requestAnimationFrame(() => {
        this.pending = false;
        this.draw();
      });
    }
  }

  measure() {
    const lanes = Math.max(1, this.run.lanes.length);
    if (this.visible !== this.scroller.clientWidth) {
      this.visible = this.scroller.clientWidth;
      this.lineCounts = new Array(this.run.rows.length);
    }
    const first = GUTTER + (this.outside ? 36 : 16);
    const style = getComputedStyle(this.scroller);
    this.calls = new Ruler("bold 12.5px " + style.getPropertyValue("--mono"));
    this.notes = new Ruler("11.5px " + style.fontFamily);
    const names = new Ruler("600 14px " + style.fontFamily);
    const least = Math.min(110, this.run.lanes.slice(0, -1).reduce((widest, name) => Math.max(widest, names.width(name) + 12), 48));
    const room = this.scroller.clientWidth - first - LABELS;
    this.spacing = lanes === 1 ? 0 : Math.max(least, Math.min(this.isWire ? 64 : 230, room / (lanes - 1)));
    this.first = first;
    this.width = Math.max(this.scroller.clientWidth, this.x(lanes - 1) + NARROW_LABELS);
    this.canvas.style.width = this.width + "px";
    this.head.style.width = this.width + "px";
    this.head.replaceChildren(
      h("span", { class: "lane number" }, this.words.unit),
      ...this.run.lanes.map((name, lane) => {
        const label = h("span", { class: "lane", title: name }, cut(name, 24));
        label.style.left = this.x(lane) - 6 + "px";
        label.style.maxWidth = (lane + 1 < lanes ? this.spacing - 8 : this.width - this.x(lane)) + "px";
        return label;
      }));
    this.stack();
    this.canvas.style.height = this.tops[this.view.length] + "px";
  }

  /** Computes the top of each row, and the bottom of the last one. */
  stack() {
    const ruler = h("p", { class: "comment" });
    this.rows.append(ruler);
    this.remarkWidth = Math.max(160, this.scroller.clientWidth - GUTTER - 8);
    ruler.style.width = this.remarkWidth + "px";
    this.tops = [0];
    this.view.forEach((index, place) => {
      const row = this.run.rows[index];
      let height;
      if (row.k === COMMENT) {
        ruler.textContent = this.run.texts[row.c];
        height = ruler.offsetHeight + AROUND;
      } else {
        this.lineCounts[index] ??= this.label(index).length;
        height = ROW + LINE * Math.max(0, this.lineCounts[index] - 2);
      }
      this.tops.push(this.tops[place] + height);
    });
    ruler.remove();
  }

  /** Returns the width for a row's labels. It extends to the edge of the diagram, but is at most the visible width. */
  room(index) {
    const x = this.labelX(index);
    return Math.max(NARROW_LABELS, Math.min(this.width - x, this.visible - GUTTER)) - INDENT - 8;
  }

  /** Returns the lines of text next to a row's mark, each with its CSS class and its ruler. */
  label(index) {
    const room = this.room(index);
    return [
      ...this.calls.lines(this.words.call(index), room).map((text) => [text, "call", this.calls]),
      ...this.notes.lines(this.words.note(index), room).map((text) => [text, "note", this.notes]),
    ];
  }

  /** Returns the position, among the shown rows, of the row at a vertical offset. */
  at(height) {
    let low = 0;
    let high = this.view.length;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.tops[middle] <= height) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  x(lane) {
    return lane === undefined || lane < 0 ? GUTTER + 10 : this.first + lane * this.spacing;
  }

  /** Returns the position of the lane beside which a row's labels stand. They must not cover the horizontal arrows of a wire spec. */
  labelX(index) {
    return this.x(this.isWire ? this.run.lanes.length - 1 : this.run.rows[index].n);
  }

  /** Shows only the rows with the given indexes. */
  filter(view) {
    this.view = view;
    this.places = new Map(view.map((row, place) => [row, place]));
    this.empty.hidden = view.length > 0;
    this.measure();
    this.draw();
  }

  place(row) {
    if (!this.places) {
      return row;
    }
    const place = this.places.get(row);
    return place === undefined ? -1 : place;
  }

  screen() {
    return Math.max(1, Math.floor((this.scroller.clientHeight - this.head.offsetHeight) / ROW) - 1);
  }

  select(row) {
    this.selected = row;
    const place = this.place(row);
    if (place >= 0) {
      const top = this.tops[place];
      const bottom = this.tops[place + 1];
      const height = this.scroller.clientHeight - this.head.offsetHeight;
      if (top < this.scroller.scrollTop + ROW) {
        this.scroller.scrollTop = Math.max(0, top - ROW);
      } else if (bottom + ROW > this.scroller.scrollTop + height) {
        this.scroller.scrollTop = bottom + ROW - height;
      }
      const x = this.x(this.run.rows[row].n);
      const right = this.labelX(row) + INDENT + this.room(row) + 8 - this.scroller.clientWidth;
      this.scroller.scrollLeft = Math.min(Math.max(this.scroller.scrollLeft, right), x - GUTTER);
    }
    this.draw();
    this.scroller.setAttribute("aria-activedescendant", place >= 0 ? "row-" + row : "");
  }

  /** Turns print mode on or off. In print mode, the rows around the selected one are drawn. */
  print(on) {
    this.printing = on;
    this.draw();
  }

  range() {
    if (this.printing) {
      const from = Math.max(0, Math.min(this.place(this.selected) - PRINTED / 2, this.view.length - PRINTED));
      return [from, Math.min(this.view.length, from + PRINTED)];
    }
    const above = this.at(this.scroller.scrollTop) - 4;
    const below = this.at(this.scroller.scrollTop + this.scroller.clientHeight) + 5;
    return [Math.max(0, above), Math.min(this.view.length, below)];
  }

  draw() {
    if (this.spacing === undefined) {
      this.measure();
    }
    const [from, to] = this.range();
    const start = this.tops[from];
    const end = this.tops[to];
    const top = this.printing ? start : 0;
    this.canvas.style.height = (this.printing ? end - start : this.tops[this.view.length]) + "px";
    this.drawing.style.top = start - top + "px";
    this.drawing.setAttribute("width", this.width);
    this.drawing.setAttribute("height", Math.max(0, end - start));
    this.drawing.setAttribute("viewBox", `0 ${start} ${this.width} ${Math.max(1, end - start)}`);
    const layers = Array.from({ length: 5 }, () => svgElement("g", {})); // lifelines, arrows, marks, texts, heads
    this.run.lanes.forEach((ignored, lane) => layers[0].append(svgElement("line", {
      class: "lifeline", x1: this.x(lane), x2: this.x(lane), y1: start, y2: end,
    })));
    const boxes = [];
    for (let place = from; place < to; place++) {
      const index = this.view[place];
      boxes.push(this.box(index, place, top));
      this.row(index, place, layers);
    }
    this.arrows(from, to, layers);
    this.drawing.replaceChildren(...layers);
    this.rows.replaceChildren(...boxes);
  }

  box(index, place, top) {
    const row = this.run.rows[index];
    const numbered = (row.k !== START || row.e > 0) && row.k !== HIDDEN && row.k !== EXHAUSTED && !isRemark(row) && (!row.p || row.p[0] === row.p[1]);
    const box = h("div", {
      class: "row kind-" + row.k + (index === this.selected ? " selected" : ""),
      id: "row-" + index, "data-row": index, role: "option", "aria-selected": index === this.selected,
      "aria-posinset": place + 1, "aria-setsize": this.view.length, "aria-label": this.words.label(index),
      title: [this.words.call(index), this.words.note(index)].filter(Boolean).join("\n"),
    }, h("span", { class: "number" }, numbered ? this.words.event(row) : row.k === HIDDEN ? "hidden" : ""));
    box.style.top = this.tops[place] - top + "px";
    box.style.height = this.tops[place + 1] - this.tops[place] + "px";
    if (row.k === COMMENT) {
      const comment = h("p", { class: "comment" }, this.run.texts[row.c]);
      comment.style.width = this.remarkWidth + "px";
      box.append(comment);
    }
    return box;
  }

  row(index, place, layers) {
    const row = this.run.rows[index];
    if (row.k === COMMENT) {
      return;
    }
    const y = this.tops[place] + MARK;
    const x = this.x(row.n);
    const selected = index === this.selected ? " selected" : "";
    const type = "mark kind-" + row.k + selected;
    if (row.k === BLOCKED || row.k === BROKEN || row.k === REFUSED) {
      layers[2].append(svgElement("path", { class: type, d: `M${x - 6} ${y - 6}L${x + 6} ${y + 6}M${x + 6} ${y - 6}L${x - 6} ${y + 6}` }));
    } else if (row.k === START || row.k === EXHAUSTED || row.k === OBSERVATION) {
      layers[2].append(svgElement("rect", { class: type, x: x - 5, y: y - 5, width: 10, height: 10 }));
    } else {
      layers[2].append(svgElement("circle", { class: type, cx: x, cy: y, r: 5.5 }));
    }
    if (row.p && row.p[0] > 1 && place > 0) {
      layers[0].append(svgElement("line", { class: "composed", x1: x, x2: x, y1: this.tops[place - 1] + MARK, y2: y }));
    }
    const lines = this.label(index);
    layers[2].append(svgElement("rect", {
      class: "plate kind-" + row.k + selected, x: this.labelX(index) + INDENT - 4, y: y - 10, rx: 3,
      width: 8 + Math.max(0, ...lines.map(([text, , ruler]) => ruler.width(text))), height: 4 + LINE * lines.length,
    }));
    lines.forEach(([text, name], line) =>
      layers[3].append(svgElement("text", { class: name + " kind-" + row.k, x: this.labelX(index) + INDENT, y: y + 4 + LINE * line }, text)));
  }

  arrows(from, to, layers) {
    const near = [];
    for (let place = Math.max(0, from - FAR); place < Math.min(this.view.length, to + FAR); place++) {
      near.push(this.view[place]);
    }
    const drawn = new Set();
    for (const row of [this.selected, ...near]) {
      for (const number of [...(this.words.sent.get(row) || []), ...(this.words.ended.get(row) || [])]) {
        if (!drawn.has(number)) {
          drawn.add(number);
          this.arrow(this.run.messages[number], layers, from, to);
        }
      }
    }
  }

  arrow([, sender, receiver, sent, ended, fate, marks], layers, from, to) {
    const start = sent < 0 ? -1 : this.place(sent);
    const end = ended < 0 ? -1 : this.place(ended);
    const hot = sent === this.selected || ended === this.selected;
    const type = (fate === LOST ? " lost" : "") + (marks & AGAIN ? " again" : "") + (hot ? " hot" : "");
    const x1 = this.x(sender);
    const x2 = this.x(receiver);
    if (fate === LOST && (this.run.rows[ended].k === LOSSES || (marks & AGAIN && !hot))) {
      // The time of the loss hardly matters, and an arrow to it would cross all the rows in between.
      return;
    }
    if (start >= 0 && end >= 0 && (hot || end - start <= FAR)) {
      if (end < from || start >= to) {
        return;
      }
      if (sender >= 0 && receiver >= 0 && fate !== REMOVED) {
        this.line(layers, x1, this.tops[start] + MARK, x2, this.tops[end] + MARK, fate, type);
        return;
      }
    }
    const side = sender < 0 || receiver < 0 || x1 <= x2 ? 1 : -1;
    if (start >= from && start < to && !(marks & AGAIN) && sender >= 0) {
      const y = this.tops[start] + MARK;
      this.open(layers, x1, y, x1 + side * STUB, y + STUB / 2, type + (fate === UNDER_WAY ? " flying" : ""));
    }
    if (end >= from && end < to && receiver >= 0 && fate === RECEIVED) {
      const y = this.tops[end] + MARK;
      this.line(layers, x2 - side * STUB, y - STUB / 2, x2, y, fate, type);
    }
  }

  /** Draws an open-ended line for a message that is still in flight or is received much later. */
  open(layers, x1, y1, x2, y2, more) {
    layers[1].append(svgElement("line", { class: "message" + more, x1, y1, x2, y2 }),
      svgElement("circle", { class: "message end" + more, cx: x2, cy: y2, r: 2.5 }));
  }

  line(layers, x1, y1, x2, y2, fate, more) {
    const type = "message" + more;
    if (x1 === x2) {
      const out = x1 - 30;
      layers[1].append(svgElement("path", { class: type, d: `M${x1 - 6} ${y1}C${out} ${y1} ${out} ${y2} ${x1 - 9} ${y2}` }));
      this.tip(layers, x1 - 8, y2, 1, 0, fate, type);
      return;
    }
    const length = Math.hypot(x2 - x1, y2 - y1);
    const ux = (x2 - x1) / length;
    const uy = (y2 - y1) / length;
    const way = length * (fate === LOST ? 0.6 : 1) - (fate === SENT ? 2 : 8);
    layers[1].append(svgElement("line", { class: type, x1: x1 + ux * 7, y1: y1 + uy * 7, x2: x1 + ux * way, y2: y1 + uy * way }));
    this.tip(layers, x1 + ux * way, y1 + uy * way, ux, uy, fate, type);
  }

  tip(layers, x, y, ux, uy, fate, type) {
    if (fate === LOST) {
      layers[4].append(svgElement("path", { class: type, d: `M${x - 4} ${y - 4}L${x + 4} ${y + 4}M${x + 4} ${y - 4}L${x - 4} ${y + 4}` }));
    } else {
      const point = (along, across) => `${x - ux * along - uy * across},${y - uy * along + ux * across}`;
      layers[4].append(svgElement("polygon", { class: type + " head", points: [point(-1, 0), point(8, 4), point(8, -4)].join(" ") }));
    }
  }
}
