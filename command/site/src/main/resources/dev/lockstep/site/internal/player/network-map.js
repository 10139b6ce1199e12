// A small picture of the nodes, their links, and the messages that move along them.

/** The picture, in which the reader cuts and repairs links. */
class NetworkMap extends Links {
  /** `changed()` is called after the reader has cut or repaired a link. */
  constructor(changed) {
    super();
    this.changed = changed;
    this.picture = svgElement("svg", { role: "group", "aria-label": "The network" });
    this.element = h("section", { class: "play-map", hidden: true }, this.picture, h("p", { class: "play-muted play-small" }, "Press a link to cut or repair it."));
  }

  show(view, { state, steps, plan }) {
    const cards = view.cards(state);
    this.findNodes(view, state);
    const names = this.nodes;
    this.element.hidden = names.length === 0;
    this.places = placesOf(names, 118, names.length === 3 ? 78 : 70);
    this.picture.setAttribute("viewBox", names.length === 2 ? "-170 -45 340 90" : names.length < 5 ? `-170 ${names.length === 3 ? -112 : -92} 340 186` : "-170 -104 340 208");
    const shown = [...this.places.keys()];
    const awaited = steps.filter((step) => this.route(step) && (plan.urgent.includes(step.id) || plan.background.includes(step.id)));
    this.dots = new Map(awaited.map((step) => [step.id, this.dot(this.route(step))]));
    const focused = [...this.picture.children].indexOf(document.activeElement);
    fill(this.picture, shown.flatMap((one, at) => shown.slice(at + 1).filter((other) => !this.guesses || this.known.has(Links.link(one, other))).map((other) => this.wire(one, other))),
      shown.map((name) => {
        const { word, colour } = cards.has(name) ? view.status(cards.get(name)) : { word: "", colour: "sv-grey" };
        const node = svgNode(name, this.places.get(name), colour);
        node.append(svgElement("text", { y: this.places.get(name).y < -1 ? -25 : 25, class: "play-status" }, word));
        return node;
      }), [...this.dots.values()]);
    this.picture.children[focused]?.focus({ preventScroll: true });
  }

  wire(one, other) {
    const link = NetworkMap.link(one, other);
    const [start, end] = [this.places.get(one), this.places.get(other)];
    const d = `M${start.x} ${start.y}L${end.x} ${end.y}`;
    const wire = svgElement("g", { class: "play-wire", role: "button", tabindex: 0, "aria-label": "Cut the link between " + link, "aria-pressed": this.cut.has(link) },
      svgElement("path", { d, class: "play-grip" }), svgElement("path", { d }), svgElement("text", { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }, "✕"));
    const press = (event) => {
      event.preventDefault();
      if (!this.cut.delete(link)) {
        this.cut.add(link);
      }
      this.changed();
    };
    wire.addEventListener("click", press);
    wire.addEventListener("keydown", (event) => [" ", "Enter"].includes(event.key) && press(event));
    return wire;
  }

  /** Returns the transformation that moves a dot a fraction of the way from the sender to the receiver. */
  along({ from, to }, fraction) {
    const [start, end] = [this.places.get(from), this.places.get(to)];
    return `translate(${start.x + fraction * (end.x - start.x)}px, ${start.y + fraction * (end.y - start.y)}px)`;
  }

  dot(route) {
    const dot = svgElement("g", { class: "play-dot" }, svgElement("circle", { r: 5.5 }));
    dot.style.transform = this.along(route, 0.22);
    return dot;
  }

  /** Moves the message of a step to its receiver, in the time until the step is taken. */
  deliver(step, millis) {
    const route = this.route(step);
    if (route) {
      const dot = this.picture.appendChild(this.dots.get(step.id) ?? this.dot(route));
      dot.append(svgElement("text", { y: -11 }, route.type ?? ""));
      const duration = matchMedia("(prefers-reduced-motion)").matches ? 0 : millis;
      dot.animate({ transform: this.along(route, 0.86) }, { duration, fill: "forwards", easing: "ease-in-out" });
    }
  }
}
