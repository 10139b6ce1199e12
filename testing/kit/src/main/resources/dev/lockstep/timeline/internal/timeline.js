// The interactive timeline. It keeps the visible range and the selection, and handles the pointer and the keyboard.

const MIN_SPAN = 3;
const HELP = "Click an operation, or use the arrow keys. Drag to move. Zoom with Ctrl and the wheel, a double click, or + and −.";
const OUTCOMES = { ok: "ok", failed: "failed", pending: "no answer" };

function describe(log, operation) {
  const about = ["process " + log.processes[operation.process], operation.lines, OUTCOMES[operation.outcome]];
  if (operation.rank > 0) {
    about.push("number " + figure(operation.rank) + " in the longest order");
  }
  return [
    h("span", { class: "strong" }, operation.name), " ", h("span", { class: "muted" }, about.join(" · ")),
    h("br"), h("code", {}, operation.text),
  ];
}

class Timeline {
  constructor(log) {
    this.log = log;
    this.top = log.faults.length > 0 ? 2 * AXIS : AXIS;
    // The column grows with the names, which may differ only at their ends.
    this.namesWidth = Math.min(window.innerWidth / 3, log.processes.reduce((widest, name) => Math.max(widest, 24 + 8 * String(name).length), MIN_NAMES_WIDTH));
    this.from = 0;
    this.span = 1;
    this.width = 1;
    this.scrolled = 0;
    this.marked = new Set();
    this.cycle = [];
    this.selected = null;
    this.found = null;
    this.canvas = h("canvas");
    this.whole = h("canvas", { class: "whole", "aria-hidden": "true" });
    const lanes = h("div", {}, this.canvas);
    lanes.style.minHeight = this.top + (log.lanes.length + 0.5) * LANE + "px";
    this.scroller = h("div", { class: "scroller", tabindex: 0, role: "application", "aria-label": "Timeline. " + HELP }, lanes);
    this.range = h("span", { class: "range muted" });
    this.matches = h("span", { class: "matches muted", role: "status" });
    this.selection = h("p", { class: "selection", role: "status" }, h("span", { class: "muted" }, HELP));
    this.back = h("button", { hidden: true, onclick: () => this.showMarked() }, "To the finding");
    const legend = { ok: "ok", fail: "failed", pending: "no answer", marked: "part of the finding", fault: "fault" };
    if (log.order.length > 0) {
      legend.order = "the longest order";
    }
    this.element = h("section", { class: "left" }, this.tools(), this.whole, this.scroller,
      h("p", { class: "legend" }, Object.entries(legend).map(([name, text]) => h("span", { class: name }, text))), this.selection);
    this.listen();
  }

  tools() {
    return h("div", { class: "tools" },
      h("button", { "aria-label": "Zoom in", onclick: () => this.zoom(0.5) }, "+"),
      h("button", { "aria-label": "Zoom out", onclick: () => this.zoom(2) }, "−"),
      h("button", { onclick: () => this.show(0, Infinity) }, "All"),
      this.back,
      h("input", {
        type: "search", placeholder: "Find text; Enter for the next", "aria-label": "Find operations",
        oninput: (event) => this.find(event.target.value), onkeydown: (event) => event.key === "Enter" && this.nextFound(),
      }),
      this.matches, this.range);
  }

  listen() {
    let drag = null;
    this.canvas.addEventListener("pointerdown", (event) => {
      drag = { x: event.clientX, from: this.from, moved: false };
      this.canvas.setPointerCapture(event.pointerId);
    });
    this.canvas.addEventListener("pointermove", (event) => {
      if (drag && event.buttons === 1 && (drag.moved || Math.abs(event.clientX - drag.x) > 3)) {
        drag.moved = true;
        this.show(drag.from - (event.clientX - drag.x) * this.span / this.width, this.span);
      } else {
        this.canvas.title = this.operationAt(event)?.text ?? "";
      }
    });
    this.canvas.addEventListener("click", (event) => {
      if (!drag?.moved) {
        this.click(event);
      }
      drag = null;
    });
    this.canvas.addEventListener("dblclick", (event) => this.zoom(0.25, this.positionAt(event.offsetX)));
    this.canvas.addEventListener("wheel", (event) => this.wheel(event), { passive: false });
    for (const type of ["pointerdown", "pointermove"]) {
      this.whole.addEventListener(type, (event) => event.buttons === 1
        && this.show(event.offsetX / this.whole.clientWidth * this.log.events - this.span / 2, this.span));
    }
    this.scroller.addEventListener("keydown", (event) => this.press(event));
    this.scroller.addEventListener("scroll", () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.scroller);
  }

  x(position) {
    return this.namesWidth + (position - this.from) / this.span * this.width;
  }

  y(lane) {
    return this.top + (lane + 0.75) * LANE - this.scrolled;
  }

  positionAt(x) {
    return this.from + (x - this.namesWidth) / this.width * this.span;
  }

  laneAt(y) {
    return Math.max(0, Math.round((y - this.y(0)) / LANE));
  }

  operationAt({ offsetX, offsetY }) {
    const lane = offsetY > this.top && offsetX > this.namesWidth ? this.log.lanes[this.laneAt(offsetY)] ?? [] : [];
    const operation = lane[firstUntil(lane, this.positionAt(offsetX - 1))];
    return operation?.from <= this.positionAt(offsetX + 1) ? operation : undefined;
  }

  click(event) {
    const fault = this.log.faults.findLast(({ position }) => this.x(position) <= event.offsetX + 3);
    if (fault && event.offsetY <= this.top) {
      this.selectFault(fault);
    } else {
      this.select(this.operationAt(event));
    }
  }

  wheel(event) {
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      this.zoom(Math.exp(Math.max(-50, Math.min(50, event.deltaY)) / 100), this.positionAt(event.offsetX));
    } else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      event.preventDefault();
      this.show(this.from + (event.deltaX || event.deltaY) * this.span / this.width, this.span);
    }
  }

  press(event) {
    const { operations, lanes } = this.log;
    const now = this.selected ?? operations.find((operation) => operation.from >= this.from) ?? operations.at(-1);
    const along = (step) => now && this.select(operations[now.number + (this.selected ? step : 0)]);
    const across = (step) => {
      const lane = now && lanes[now.lane + step];
      this.select(lane && (lane[firstUntil(lane, now.from)] ?? lane.at(-1)));
    };
    const action = {
      "+": () => this.zoom(0.5), "=": () => this.zoom(0.5), "-": () => this.zoom(2), 0: () => this.show(0, Infinity),
      ArrowLeft: () => along(-1), ArrowRight: () => along(1), ArrowUp: () => across(-1), ArrowDown: () => across(1),
      Home: () => this.select(operations[0]), End: () => this.select(operations.at(-1)), n: () => this.showMarked(),
    }[event.key];
    if (action && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      action();
    }
  }

  find(text) {
    const wanted = text.toLowerCase();
    const has = ({ text: call, name, process }) => name.toLowerCase() === wanted || call.toLowerCase().includes(wanted)
      || String(this.log.processes[process]).toLowerCase().includes(wanted) || wanted === "process " + this.log.processes[process];
    this.found = text ? new Set(this.log.operations.filter(has)) : null;
    this.matches.textContent = text ? count(this.found.size, "match", "matches") : "";
    this.draw();
  }

  nextFound() {
    const found = [...this.found ?? []];
    this.select(found.find((operation) => operation.from > (this.selected?.from ?? this.from)) ?? found[0]);
  }

  /** Zooms around a fixed position. By default, that is the selected operation if it is visible, or else the middle. */
  zoom(factor, fixed = this.isInView(this.selected?.from) ? this.selected.from : this.from + this.span / 2) {
    const span = Math.max(MIN_SPAN, this.span * factor);
    this.show(fixed - (fixed - this.from) * span / this.span, span);
  }

  isInView(position) {
    return position >= this.from && position <= this.from + this.span;
  }

  show(from, span) {
    this.span = Math.min(this.log.events, span);
    this.from = Math.max(-0.5, Math.min(this.log.events - 0.5 - this.span, from));
    const { units, numbers } = this.log.scale;
    const visible = numbers.slice(Math.max(0, Math.ceil(this.from)), Math.floor(this.from + this.span) + 1);
    const [first, last] = [visible.find(Number.isInteger), visible.findLast(Number.isInteger)];
    this.range.textContent = first === undefined ? "" : units + " " + figure(first) + " to " + figure(last);
    this.draw();
  }

  /** Marks the operations of a finding. The first `edges` of them form a cycle. */
  mark(operations, edges) {
    this.marked = new Set(operations);
    this.cycle = operations.slice(0, edges);
    this.back.hidden = operations.length === 0;
    this.showMarked();
  }

  showMarked() {
    const marked = [...this.marked];
    if (marked.length === 0) {
      this.show(0, Infinity);
      return;
    }
    const from = marked.reduce((least, one) => Math.min(least, one.from), Infinity);
    const to = marked.reduce((most, one) => Math.max(most, one.outcome === "pending" ? one.from : one.to), 0);
    const margin = 2 + (to - from) / 8;
    this.scrollTo(marked[0].lane);
    this.show(from - margin, to - from + 2 * margin);
  }

  scrollTo(lane) {
    if (this.y(lane) < this.top + BAR || this.y(lane) > this.scroller.clientHeight - BAR) {
      this.scroller.scrollTop = this.top + lane * LANE - this.scroller.clientHeight / 2;
    }
  }

  select(operation) {
    if (operation) {
      this.selected = operation;
      fill(this.selection, describe(this.log, operation));
      this.scrollTo(operation.lane);
      const visible = operation.to > this.from && operation.from < this.from + this.span;
      this.show(visible ? this.from : operation.from - this.span / 2, this.span);
    }
  }

  selectFault(fault) {
    this.selected = null;
    fill(this.selection, h("span", { class: "muted" }, "nemesis · line " + fault.line), h("br"), h("code", {}, fault.name, " ", fault.value));
    this.show(this.isInView(fault.position) ? this.from : fault.position - this.span / 2, this.span);
  }

  draw() {
    if (this.canvas.clientWidth > this.namesWidth) {
      this.canvas.style.height = this.scroller.clientHeight + "px";
      this.width = this.canvas.clientWidth - this.namesWidth;
      this.scrolled = this.scroller.scrollTop;
      new Drawing(this.whole, this).whole();
      new Drawing(this.canvas, this).timeline();
    }
  }
}
