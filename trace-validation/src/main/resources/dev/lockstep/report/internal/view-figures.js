// Draws the ring, the graph and the confirmed logs of the state view.

/** Returns the point of an ellipse around the origin that lies a fraction of a turn clockwise from its top. */
function onEllipse(turn, width, height = width) {
  return { x: width * Math.sin(2 * Math.PI * turn), y: -height * Math.cos(2 * Math.PI * turn) };
}

/** Returns a place on an ellipse for each name. Two names stand side by side. */
function placesOf(names, width, height) {
  const first = names.length % 2 ? 0 : -0.5;
  return new Map(names.map((name, at) => [name, onEllipse((at + first) / names.length, width, height)]));
}

/** Returns a node's name in a rounded box. */
function svgNode(name, { x, y }, colour) {
  const width = Math.max(32, 7.5 * name.length + 14);
  return svgElement("g", { class: "sv-node " + colour, transform: `translate(${x} ${y})` },
    svgElement("rect", { x: -width / 2, y: -16, width, height: 32, rx: 16 }), svgElement("text", {}, name));
}

/** The figures that the hints ask for, in one state. */
class ViewFigures {
  /** `nodes` maps the name of each node to the class of its badge's colour. */
  constructor(variables, state, nodes, painter) {
    this.root = viewMap("r", variables, state);
    this.nodes = nodes;
    this.painter = painter;
  }

  draw({ ring, graph }) {
    const framed = (hint, height, [shapes, summary]) => h("figure", { class: "sv-figure" },
      svgElement("svg", { viewBox: `-150 ${-height / 2} 300 ${height}`, role: "img", "aria-label": summary }, shapes), h("figcaption", {}, hint.label));
    const names = this.matches(graph?.nodes ? graph.nodes + ".$node" : "$node").map(([, { $node }]) => $node).slice(0, VIEW_CARDS);
    return [ring && framed(ring, 270, this.ring(ring)), graph && framed(graph, names.length > 2 ? 220 : 100, this.graph(graph, names))].filter(Boolean);
  }

  /** Returns each value that a pattern such as `reads.$t.$r.key` can have, with the keys that its names then stand for. */
  matches(pattern, known = {}) {
    if (/^['\d-]/.test(pattern)) {
      return [[pattern.replaceAll("'", ""), known]];
    }
    if (pattern.startsWith("$")) {
      return (pattern in known ? [known[pattern]] : [...this.nodes.keys()]).map((word) => [word, { ...known, [pattern]: word }]);
    }
    const descend = (found, segment) => found.flatMap(([value, bound]) => (value.parts ?? []).flatMap((part, at) => {
      const key = value.kind === "s" ? plainText(part, Infinity) : viewKeys(value)[at];
      return key === (segment.startsWith("$") ? bound[segment] ?? key : segment) ? [[part, { ...bound, [segment]: key }]] : [];
    }));
    return pattern.split(".").reduce(descend, [[this.root, known]]).map(([value, bound]) => [plainText(value, Infinity), bound]);
  }

  /** Returns, for each node, the highest index that it has confirmed and the highest that was sent to it. */
  progress({ confirmed, sent }) {
    const end = (pattern, node) => (pattern ? this.matches(pattern, { $node: node }) : []).reduce((highest, [index]) => Math.max(highest, Number(index) || 0), 0);
    return [...this.nodes.keys()].map((node) => ({ node, confirmed: end(confirmed, node), sent: end(sent, node) }));
  }

  /** Returns a sentence that says which nodes have confirmed an entry. */
  confirmations(hint, index) {
    const rows = this.progress(hint);
    const nodes = rows.filter(({ confirmed }) => confirmed >= index).map(({ node }) => node).join(", ") || "no node";
    return `Before the violation, ${nodes} had confirmed entry ${index} (${rows.map(({ node, confirmed }) => `${node} up to ${confirmed}`).join(", ")}).`;
  }

  /** Draws the ends of the logs as one grid. The column of the index `marked`, which may be undefined, stands out. */
  logs(hint, marked) {
    const rows = this.progress(hint);
    const ends = [...rows.flatMap(({ confirmed, sent }) => [confirmed, sent]), marked].filter((end) => end > 0).sort((one, other) => one - other);
    const first = Math.max(1, ends[0] - 2);
    const indexes = ends.at(-1) - first < VIEW_FEW + 4 ? Array.from({ length: ends.at(-1) - first + 1 }, (ignored, at) => first + at) : [...new Set(ends)];
    const cell = ({ confirmed, sent }, index) => h("td", { class: index === marked ? "sv-marked" : null },
      index <= confirmed ? h("span", { class: "sv-box sv-green sv-solid", title: "confirmed" }, "✓")
        : index <= sent ? h("span", { class: "sv-box sv-grey sv-dashed", title: "sent" }) : null);
    return ends.length === 0 ? null : h("div", { class: "sv-progress" }, h("div", { class: "sv-grid" }, h("table", {},
      h("tr", {}, h("th", { class: "sv-label" }, "entry"), indexes.map((index) => h("th", { scope: "col", class: index === marked ? "sv-marked" : "sv-index" }, String(index)))),
      rows.map((row) => h("tr", {}, h("th", { scope: "row" }, row.node), indexes.map((index) => cell(row, index)))))), h("div", { class: "sv-label" }, hint.label));
  }

  ring({ owners, points }) {
    const keys = this.matches(owners + ".$key").map(([owner, { $key }]) => ({ owner, key: $key })).sort((one, other) => one.key - other.key);
    const colour = (node) => this.painter.colour(String([...this.nodes.keys()].indexOf(node) + 1));
    const marks = this.matches(points + ".$node.$point");
    const shapes = keys.flatMap(({ owner, key }, at) => {
      const [start, end] = [-0.47, 0.47].map((side) => onEllipse((at + side) / keys.length, 80));
      return [
        svgElement("g", { class: colour(owner) },
          svgElement("path", { class: "sv-arc", d: `M${start.x} ${start.y}A80 80 0 ${Number(keys.length < 2)} 1 ${end.x} ${end.y}` }),
          svgElement("text", onEllipse(at / keys.length, 80), keys.length > 32 ? "" : key)),
        ...marks.filter(([point]) => point === key).map(([, { $node }], shift) => svgNode($node, onEllipse(at / keys.length + shift * 0.045, 114), colour($node)))];
    });
    return [shapes, keys.map(({ owner, key }) => `${key}: ${owner}`).join(", ")];
  }

  /** Returns the edges, each with the labels whose comparisons hold for its ends. */
  edges(rules, names) {
    const join = (found, [left, sign, right]) => found.flatMap((known) => this.matches(left, known)).flatMap(([one, known]) =>
      this.matches(right, known).filter(([other]) => (sign === "=" ? one === other : Number(one) < Number(other))).map(([, bound]) => bound));
    return names.flatMap((from) => names.filter((to) => to !== from).map((to) => ({
      from,
      to,
      label: Object.keys(rules).filter((label) => rules[label]?.some((rule) =>
        rule.split(", ").map((comparison) => comparison.split(" ")).reduce(join, [{ $from: from, $to: to }]).length)).join(", "),
    }))).filter((edge) => edge.label);
  }

  graph(hint, names) {
    const edges = this.edges(hint.edges ?? {}, names);
    const places = placesOf(names, 110, 85);
    const arrows = edges.map(({ from, to, label }) => {
      const reached = new Set([to]);
      reached.forEach((node) => edges.forEach((edge) => edge.from === node && reached.add(edge.to)));
      const [start, end] = [places.get(from), places.get(to)];
      const [length, angle] = [Math.hypot(end.x - start.x, end.y - start.y), Math.atan2(end.y - start.y, end.x - start.x)];
      // Each arrow bends to its left, so that two opposite arrows stay apart.
      return svgElement("g", { class: "sv-edge " + (reached.has(from) ? "sv-red" : "sv-grey") },
        svgElement("path", { d: `M17 -7Q${length / 2} -40 ${length - 18} -7m-7 -8l7 8l-11 1`, transform: `translate(${start.x} ${start.y}) rotate(${angle * 180 / Math.PI})` }),
        svgElement("text", { x: (start.x + end.x) / 2 + 34 * Math.sin(angle), y: (start.y + end.y) / 2 - 34 * Math.cos(angle) }, label));
    });
    return [[...arrows, ...[...places].map(([name, place]) => svgNode(name, place, this.nodes.get(name) ?? "sv-grey"))],
      edges.map(({ from, to, label }) => `${from} → ${to}: ${label}`).join("; ") || "No edges"];
  }
}
