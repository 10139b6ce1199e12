// Paints the visible part of a timeline. Operations that share a pixel are painted once, which keeps long histories fast.

const MIN_NAMES_WIDTH = 76;
const AXIS = 22;
const LANE = 38;
const BAR = 22;
const THIN = 5;

/** The fill colour and the border colour of each kind of bar. */
const BARS = { ok: ["selected", "accent"], failed: ["raised", "lifeline"], pending: ["ground", "muted"], marked: ["gone", "bad"] };

class Drawing {
  constructor(canvas, view) {
    this.view = view;
    this.log = view.log;
    this.width = canvas.clientWidth;
    this.height = canvas.clientHeight;
    canvas.width = this.width * devicePixelRatio;
    canvas.height = this.height * devicePixelRatio;
    this.pen = canvas.getContext("2d");
    this.pen.scale(devicePixelRatio, devicePixelRatio);
    this.pen.font = "12px " + getComputedStyle(canvas).getPropertyValue("--mono");
    this.pen.textBaseline = "middle";
    this.letter = this.pen.measureText("0").width;
    this.colours = new Map();
  }

  /** Returns a colour of the theme. A canvas cannot read CSS variables, so the element's style resolves them. */
  colour(name) {
    if (!this.colours.has(name)) {
      this.pen.canvas.style.color = "var(--" + name + ")";
      this.colours.set(name, getComputedStyle(this.pen.canvas).color);
    }
    return this.colours.get(name);
  }

  box(colour, x, y, width, height) {
    this.pen.fillStyle = this.colour(colour);
    this.pen.fillRect(x, y, width, height);
  }

  text(colour, text, x, y, room) {
    const letters = Math.floor(room / this.letter);
    if (letters >= Math.min(4, text.length)) {
      this.pen.fillStyle = this.colour(colour);
      this.pen.fillText(text.length > letters ? text.slice(0, letters - 1) + "…" : text, x, y, room);
    }
  }

  /** Paints the overview strip of the whole history, with a frame around the visible part. */
  whole() {
    const scale = this.width / this.log.events;
    this.box("raised", 0, 0, this.width, this.height);
    this.log.periods.forEach(({ from, to }) => this.box("unsure-ground", from * scale, 0, (to - from) * scale, this.height));
    this.log.faults.forEach((fault) => this.box("unsure", fault.position * scale, 0, 1, 8));
    this.view.marked.forEach((operation) => this.box("bad", operation.from * scale - 1, 12, 3, 14));
    this.pen.strokeStyle = this.colour("accent");
    this.pen.lineWidth = 2;
    this.pen.strokeRect(this.view.from * scale - 4, 1, this.view.span * scale + 8, this.height - 2);
  }

  timeline() {
    const view = this.view;
    for (const { from, to } of this.log.periods) {
      this.box("unsure-ground", view.x(from), 0, view.x(to) - view.x(from), this.height);
    }
    const faults = this.log.faults.filter(({ position }) => position >= view.from && position <= view.from + view.span);
    faults.forEach((fault) => this.box("unsure", view.x(fault.position), 0, 0.5, this.height));
    const lanes = this.log.lanes.slice(view.laneAt(view.top), view.laneAt(this.height) + 1);
    lanes.forEach((lane) => this.lane(lane));
    for (const operation of [...view.marked, view.selected]) {
      if (operation && view.x(operation.to) - view.x(operation.from) < THIN) {
        this.bar(operation); // Its neighbours may have hidden it.
      }
    }
    this.order();
    view.cycle.forEach((operation, index) => this.arrow(operation, view.cycle[(index + 1) % view.cycle.length], index + 1));
    this.box("ground", 0, 0, this.view.namesWidth, this.height);
    lanes.forEach((lane) => this.processes(lane));
    this.axis(faults);
  }

  lane(lane) {
    const view = this.view;
    const painted = [-1, -1];
    for (let i = firstUntil(lane, view.from); i < lane.length && lane[i].from <= view.from + view.span; i++) {
      const faint = view.found && !view.found.has(lane[i]) ? 1 : 0;
      const right = Math.floor(view.x(lane[i].to));
      if (right > painted[faint]) {
        painted[faint] = right;
        this.pen.globalAlpha = faint ? 0.15 : 1;
        this.bar(lane[i]);
        this.label(lane[i]);
      }
    }
    this.pen.globalAlpha = 1;
  }

  bar(operation) {
    const { view, pen } = this;
    const marked = view.marked.has(operation);
    const selected = operation === view.selected;
    const [inside, border] = BARS[marked ? "marked" : operation.outcome];
    const left = Math.max(this.view.namesWidth - 8, view.x(operation.from));
    const width = Math.max(marked || selected ? THIN : 1, Math.min(this.width + 8, view.x(operation.to)) - left);
    const y = view.y(operation.lane);
    if (width < THIN) {
      this.box(border, left, y - BAR / 4, width, BAR / 2);
      return;
    }
    this.box(inside, left, y - BAR / 2, width, BAR);
    pen.strokeStyle = this.colour(selected ? "text" : border);
    pen.lineWidth = selected || marked ? 2 : 1;
    pen.setLineDash(operation.outcome === "pending" ? [4, 3] : []);
    pen.strokeRect(left, y - BAR / 2, width, BAR);
    pen.setLineDash([]);
  }

  /** Writes the label inside the bar, or to its right if the label does not fit and there is more room there. */
  label(operation) {
    const view = this.view;
    const [left, right] = [Math.max(this.view.namesWidth, view.x(operation.from)), Math.min(this.width, view.x(operation.to))];
    const next = Math.min(this.width, view.x(operation.nextFrom));
    const label = operation.name ? operation.name + " " + operation.text : operation.text;
    const [start, end] = label.length * this.letter + 8 > right - left && next - right > right - left ? [right, next] : [left, right];
    this.text(operation.outcome === "ok" ? "text" : "muted", label, start + 5, view.y(operation.lane) + 1, end - start - 8);
  }

  /** Paints an edge of the cycle, with its number in the list of reasons. Edges in opposite directions bend apart. */
  arrow(from, to, number) {
    const { view, pen } = this;
    const down = Math.sign(to.lane - from.lane);
    const side = down || (from.from < to.from ? -1 : 1);
    const x = (one) => view.x(one.from + (one.outcome === "pending" ? 0.5 : (one.to - one.from) * (0.5 + side * 0.2)));
    const [x1, y1] = [x(from), view.y(from.lane) + side * BAR / 2];
    const [x2, y2] = [x(to), view.y(to.lane) + (down ? -side : side) * BAR / 2];
    const [bendX, bendY] = [(x1 + x2) / 2 + down * 24, (y1 + y2) / 2 + (down ? 0 : side * 20)];
    const angle = Math.atan2(y2 - bendY, x2 - bendX);
    pen.strokeStyle = this.colour("bad");
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.moveTo(x1, y1);
    pen.quadraticCurveTo(bendX, bendY, x2, y2);
    for (const turn of [-0.45, 0.45]) {
      pen.moveTo(x2, y2);
      pen.lineTo(x2 - 10 * Math.cos(angle + turn), y2 - 10 * Math.sin(angle + turn));
    }
    pen.stroke();
    const width = String(number).length * this.letter + 6;
    const [left, middle] = [x1 - width / 2, y1 + side * 7];
    this.box("bad", left, middle - 7, width, 14);
    this.text("ground", String(number), left + 3, middle + 1, width);
  }

  /** Paints the longest order as a line through numbered points, each on the upper edge of its operation's bar. */
  order() {
    const { view, pen } = this;
    const all = this.log.order;
    const points = all
      .filter(({ position }, i) => (all[i + 1]?.position ?? position) >= view.from && (all[i - 1]?.position ?? position) <= view.from + view.span)
      .map(({ operation, position }) => ({ x: view.x(position), y: view.y(operation.lane) - BAR / 2 - 2, label: String(operation.rank) }));
    if (points.length * THIN > this.width) {
      return; // The line would hide the bars.
    }
    pen.strokeStyle = this.colour("good");
    pen.lineWidth = 1;
    pen.beginPath();
    points.forEach(({ x, y }) => pen.lineTo(x, y));
    pen.stroke();
    const painted = new Map();
    for (const { x, y, label } of points) {
      const width = label.length * this.letter + 6;
      if (x - width / 2 > (painted.get(y) ?? -Infinity)) {
        painted.set(y, x + width / 2);
        this.box("good", x - width / 2, y - 7, width, 14);
        this.text("ground", label, x - width / 2 + 3, y + 1, width);
      }
    }
  }

  /** Labels a lane with its first visible process, and adds an ellipsis if other processes follow. */
  processes(lane) {
    const { from, span } = this.view;
    const first = lane[firstUntil(lane, from)] ?? lane.at(-1);
    const last = lane[firstUntil(lane, from + span)] ?? lane.at(-1);
    const name = this.log.processes[first.process] + (last.process === first.process ? "" : ", …");
    const letters = Math.floor((this.view.namesWidth - 18) / this.letter);
    this.text("muted", name.length > letters ? "…" + name.slice(1 - letters) : name, 16, this.view.y(first.lane), this.view.namesWidth - 18);
  }

  axis(faults) {
    const view = this.view;
    this.box("ground", 0, 0, this.width, view.top);
    this.box("line", 0, view.top - 1, this.width, 1);
    const { unit, numbers } = this.log.scale;
    this.text("muted", unit, 16, AXIS / 2, this.view.namesWidth);
    const least = Math.max(1, view.span * 90 / this.width);
    const step = [1, 2, 5, 10].map((factor) => factor * 10 ** Math.floor(Math.log10(least))).find((one) => one >= least);
    // The ticks are shifted so that they get round numbers if the log has one event on each line.
    const known = numbers.findIndex(Number.isInteger);
    const shift = numbers[known] - known;
    for (let tick = Math.ceil((view.from + shift) / step) * step - shift; tick < view.from + view.span; tick += step) {
      const offset = tick < 0 ? -1 : numbers.slice(tick, tick + Math.ceil(step / 4)).findIndex(Number.isInteger);
      if (offset >= 0) {
        this.box("lifeline", view.x(tick + offset), 4, 1, AXIS - 6);
        this.text("muted", figure(numbers[tick + offset]), view.x(tick + offset) + 4, AXIS / 2, 90);
      }
    }
    if (this.log.faults.length > 0) {
      this.text("muted", "nemesis", 16, AXIS * 1.5, this.view.namesWidth);
    }
    const before = this.log.faults.findLast((fault) => fault.position < view.from);
    const start = (index) => index < faults.length ? view.x(faults[index].position) : this.width;
    if (before) {
      this.text("unsure", "after " + before.name, this.view.namesWidth + 5, AXIS * 1.5, start(0) - this.view.namesWidth - 8);
    }
    faults.forEach((fault, index) => {
      this.box("unsure", start(index) - 1, AXIS + 2, 2, AXIS - 2);
      this.text("unsure", fault.name, start(index) + 5, AXIS * 1.5, start(index + 1) - start(index) - 8);
    });
  }
}
