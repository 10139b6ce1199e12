// Decides which cards the state view has, and which values go on each of them.

const VIEW_BADGE = /(^|\.)pc$|(role|state|status|phase|mode)$/i;
const VIEW_DOWN = /^(crashed|down|dead)$/i;
/** The names of flags that say that a process runs. `caughtUp` and `gaveUp` are not among them. */
const VIEW_UP = /^(up|alive|isAlive)$|^([a-z]|is|node|server|process|replica|leader|client|tm|rm)Up$/;

/** The cards of a spec. The families of nodes are those of the Java class Nodes, as for the lanes of diagrams. */
class ViewCards {
  constructor(settings, variables, painter, state) {
    this.settings = settings;
    this.hints = settings.hints;
    this.variables = variables;
    this.order = [...variables.entries()].sort(([, one], [, other]) => settings.order.indexOf(one) - settings.order.indexOf(other));
    this.painter = painter;
    this.hintsByPath = new Map(Object.entries(this.hints.variables ?? {}));
    this.owners = new Map(Object.entries(this.hints.cards ?? {}).flatMap(([card, names]) => names.map((name) => [name, card])));
    const isLabel = (name) => this.hints.nodes?.includes(name) ?? /^\w+$/.test(name);
    this.families = settings.families.map(({ name, nodes }) => ({ name: name === "ProcSet" ? "process" : isLabel(name) ? name : "", nodes }));
    this.known = new Set(this.families.flatMap((family) => family.nodes));
    this.faulty = new Set(settings.faulty);
    this.known.forEach((node) => painter.names.add(node));
    painter.nodes = this.known;
    // A queue or an array may have an entry for each of the nodes 1..N by chance, so only the spec can tell.
    this.ofNodes = new Set(variables.filter((name, at) => this.mayBeOfNodes(name) && settings.ofNodes.includes(name) && this.hasNodeKeys(state[at])));
    // A node's sequence that has an entry for each node from the start is a table.
    this.tables = new Set(variables.filter((name, at) => this.ofNodes.has(name)
      && state[at].parts.every((part) => part.kind === "q" && part.parts.length > 1 && part.parts.length === state[at].parts.length && this.hasNodeKeys(part))));
    const endpoints = Object.values(this.hints.routes ?? {}).flatMap((route) => [route.from, route.to]);
    this.processes = [...new Set([...Object.keys(this.hints.cards ?? {}),
      ...settings.processes.filter((name) => !this.hints.cards || endpoints.includes(name))])];
  }

  hint(path) {
    return this.hintsByPath.get(path) ?? {};
  }

  mayBeOfNodes(name) {
    const hint = this.hint(name);
    return !this.owners.has(name) && !hint.by && !hint.paged && hint.show !== "boxes";
  }

  hasNodeKeys(value) {
    return viewIsMap(value) && viewKeys(value).every((key) => this.known.has(key));
  }

  isOfNodes(name, value) {
    return viewIsMap(value) && (this.ofNodes.has(name)
      || (this.mayBeOfNodes(name) && value.kind !== "q" && !value.keys.some(viewIsNumber) && this.hasNodeKeys(value)));
  }

  /**
   * Returns the cards of a state by name, each as `{name, family, values}`, where `values` maps paths to values.
   * The card of the remaining variables has the name null.
   */
  of(state, network) {
    const cards = new Map();
    const card = (name, family = "") => cards.get(name) ?? cards.set(name, { name, family, values: new Map() }).get(name);
    this.processes.forEach((name) => card(name));
    this.families.forEach((family) => family.nodes.forEach((node) => card(node, family.name)));
    const rest = new Map();
    this.order.forEach(([at, name]) => {
      if (network.includes(name)) {
        return;
      }
      const hint = this.hint(name);
      const value = this.prepared(state[at], hint);
      const shares = this.shares(name, value, hint);
      if (shares) {
        shares.forEach(([node, part]) => card(node).values.set(name, part));
      } else {
        (this.owners.has(name) ? card(this.owners.get(name)).values : rest).set(name, value);
      }
    });
    if (rest.size) {
      // If a single process does everything that the nodes do not, the remaining variables are its own.
      card(!this.hints.cards && !this.hints.shared && this.processes.length === 1 && this.settings.processes.length > 0 ? this.processes[0] : null).values = rest;
    }
    cards.forEach((each) => (each.items = this.items(each)));
    return cards;
  }

  /** Joins the pages of a table, and turns tuples into records if the hint names their positions. */
  prepared(value, hint) {
    if (hint.paged && viewIsMap(value) && value.parts.every(viewIsMap)) {
      value.joined ??= viewMap("f", value.parts.flatMap(viewKeys), value.parts.flatMap((page) => page.parts));
      return value.joined;
    }
    const isTuple = (part) => part.kind === "q" && part.parts.length === hint.fields?.length;
    return value.kind === "s" && value.parts.some(isTuple)
      ? { ...value, text: null, parts: value.parts.map((part) => (isTuple(part) ? viewMap("r", hint.fields, part.parts) : part)) } : value;
  }

  /** Returns pairs of a node and its part of a variable, or null if the variable does not belong to the nodes. */
  shares(name, value, hint) {
    const nodes = [...this.known];
    const owner = (part) => viewPart(part, hint.by) && plainText(viewPart(part, hint.by));
    if (hint.by && value.parts?.every((part) => this.known.has(owner(part)))) {
      return nodes.map((node) => [node, viewFiltered(value, (part) => owner(part) === node)]);
    }
    const isTag = hint.show === "tag" || (!hint.show && VIEW_DOWN.test(name));
    if (isTag && value.kind === "s" && nodes.length && value.parts.every((part) => this.known.has(plainText(part)))) {
      const members = new Set(value.parts.map((part) => plainText(part)));
      return nodes.map((node) => [node, { kind: "a", text: members.has(node) ? "TRUE" : "FALSE" }]);
    }
    return this.isOfNodes(name, value) ? viewKeys(value).map((node, at) => [node, value.parts[at]]) : null;
  }

  /** Returns the values of a card by path. A record that holds the whole state of a node is split into its fields. */
  items(card) {
    return new Map([...card.values].flatMap(([name, value]) => {
      const isSplit = this.painter.isRecord(value) && ([...this.hintsByPath.keys()].some((path) => path.startsWith(name + "."))
        || (!this.hintsByPath.has(name) && card.name !== null && (card.values.size === 1 || value.parts.length > 4)));
      return isSplit ? this.painter.fields(value).map((field) => [name + "." + field, viewPart(value, field)]) : [[name, value]];
    }));
  }

  /** Returns the value of a path as a card sees it: its own, or else that of a variable that does not belong to the nodes. */
  lookUp(cards, card, path) {
    const [name, ...fields] = path.split(".");
    const value = card?.values.get(name) ?? cards.get(this.owners.get(name) ?? null)?.values.get(name);
    return fields.reduce(viewPart, value);
  }

  static holds(condition, lookUp) {
    return Object.entries(condition).some(([path, wanted]) => {
      const value = lookUp(path);
      return value?.kind === "a" && [wanted].flat().some((each) => String(each) === viewWord(value));
    });
  }

  /** Returns how each item of a card is shown. Unless the hints choose them, the first fitting names give the badge and the term. */
  forms(card) {
    const forms = new Map([...card.items.keys()].map((path) => [path, this.hint(path).show ?? (this.tables.has(path) ? "table" : undefined)]));
    const guess = (form, fits) => {
      const found = [...card.items].find(([path, value]) => !forms.get(path) && value.kind === "a" && fits(path, value));
      if (found && card.name !== null && ![...forms.values()].includes(form)) {
        forms.set(found[0], form);
      }
    };
    guess("badge", (path, value) => VIEW_BADGE.test(path) && !viewIsNumber(value) && !/^(TRUE|FALSE)$/.test(value.text));
    guess("term", (path, value) => VIEW_TERM.test(path.split(".").at(-1)) && !/termina/i.test(path) && viewIsNumber(value));
    guess("tag", (path, value) => VIEW_DOWN.test(path) && /^(TRUE|FALSE)$/.test(value.text));
    return forms;
  }

  isDown(card, forms) {
    if (this.hints.down) {
      const own = (path) => path.split(".").slice(1).reduce(viewPart, card.values.get(path.split(".")[0]));
      return ViewCards.holds(this.hints.down, own);
    }
    return card.name !== null && [...card.items].some(([path, value]) => {
      const name = path.split(".").at(-1);
      return value.kind === "a" && ((forms.get(path) === "badge" && VIEW_DOWN.test(viewWord(value)))
        || (VIEW_UP.test(name) && value.text === "FALSE") || (VIEW_DOWN.test(name) && value.text === "TRUE"));
    });
  }
}
