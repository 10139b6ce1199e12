// The state view: one card for each node, and the messages in flight between the cards.

/** The number of cards that are drawn before the rest is folded. */
const VIEW_CARDS = 16;

class StateView {
  /** Creates an empty view, whose cards are laid out for `initialState`. `settings` come from the Java class ViewSettings. */
  constructor(settings, variables, initialState) {
    this.settings = settings;
    this.variables = variables;
    this.folds = new ViewFolds((place) => {
      this.draw();
      [this.element, this.shown.options.messagesIn].flatMap((part) => [...(part?.querySelectorAll(".sv-more") ?? [])]).find((button) => button.dataset.fold === place)?.focus();
    });
    this.painter = new ViewPainter(settings, this.folds);
    this.network = new ViewNetwork(settings, variables, this.painter);
    this.layout = new ViewCards(settings, variables, this.painter, initialState);
    this.arrows = svgElement("svg", { class: "sv-arrows", "aria-hidden": "true" });
    this.figures = h("div", { class: "sv-figures" });
    this.board = h("div", { class: "sv-board" });
    this.footer = h("div", { class: "sv-footer" });
    this.grids = h("div", { class: "sv-grids" });
    this.element = h("div", { class: "sv" }, this.figures, this.grids, this.board, this.footer);
    this.observer = new ResizeObserver(() => ViewNetwork.drawArrows(this.board, this.arrows));
  }

  cards(state) {
    this.addEndpoints(() => [...this.network.find(state, this.layout.known).values()].map(({ value }) => value));
    return this.layout.of(state, this.network.holders(state));
  }

  /** Gives a card to each sender and receiver of `messages()`, as in `to |-> "hub"`, unless the hints declare the nodes. */
  addEndpoints(messages) {
    const { known, processes } = this.layout;
    const ends = this.settings.hints.nodes ? [] : messages().map((value) => this.network.envelope(value));
    processes.push(...new Set(ends.flatMap(({ from, to }) => [from, to]).filter((name) => name && !known.has(name) && !processes.includes(name))));
  }

  /** Returns the names of the processes that have a card. */
  nodes(state) {
    return [...this.cards(state).keys()].filter((name) => name !== null);
  }

  /** Returns the word of a card's badge, which may be empty, and the class of its colour. */
  status(card) {
    const forms = this.layout.forms(card);
    const value = [...card.items].find(([path]) => forms.get(path) === "badge")?.[1];
    const word = value && !this.painter.isNone(value) ? plainText(value, 16) : "";
    return this.condition(card, forms) ?? { word, colour: word ? this.painter.colour(word) : "sv-grey" };
  }

  /** Returns the word and the colour for a node that does not follow the protocol, or null. Only the run can tell a crash from a clean stop. */
  condition(card, forms) {
    const hasCrashed = Object.values(this.settings.hints.actions ?? {}).includes("stop") ? this.shown?.options.hasCrashed?.(card.name) : undefined;
    if (this.layout.isDown(card, forms)) {
      return hasCrashed === false ? { word: "stopped", colour: "sv-grey" } : { word: hasCrashed ? "crashed" : "down", colour: "sv-red" };
    }
    return this.layout.faulty.has(card.name) ? { word: "faulty", colour: "sv-red" } : null;
  }

  /** Returns the type and the endpoints of a message, such as "Vote s2 → s1". */
  describe(message) {
    const { type, from, to } = this.network.envelope(message);
    return ((type ?? (message.kind === "r" && (from || to) ? "message" : plainText(message, 40))) + " " + ViewNetwork.route(from, to)).trim();
  }

  /**
   * Shows a state, and marks how it differs from `before`, which may be null. All options may be left out:
   * `actor` names the node that took the step, `received` and `lost` list the messages that it received or lost,
   * `rejected` is the text of a call that the spec does not allow in this state, `isOld(value, message)` selects messages to fold,
   * `arrival(message)` returns a number by which the messages of a receiver are ordered, so that they keep their places,
   * `hasCrashed(name)` tells whether a node that is down has crashed, `messagesIn` is an element for the messages, apart from the cards,
   * and `controlsOfNode(name)` and `controlsOfMessage(value, message)` return an element to put on a card or a message, or null.
   */
  show(state, before, options = {}) {
    this.shown = { state, before, options };
    this.draw();
  }

  draw() {
    const { state, before, options } = this.shown;
    const oldCards = before ? this.cards(before) : null;
    const cards = this.cards(state);
    const messages = this.network.compare(state, before, new Set(cards.keys()), options);
    const hasNetwork = this.network.holders(state).length > 0;
    // The drawing of the cards collects what the footer explains.
    this.drawing = { cards, oldCards, folded: new Set(), grids: new Map(), legend: new Set() };
    const inboxes = Map.groupBy(messages, ({ from, to }) => [to, to === undefined ? from : undefined].find((name) => cards.has(name)));
    const entries = [...cards.values()].map((card) => ({ card, changed: card.name === null || card.name === options.actor || this.hasChanged(card) }));
    const [shown, more] = this.folds.choose("cards", entries, VIEW_CARDS);
    const names = new Set(shown.map(({ card }) => card.name));
    const others = [...inboxes].filter(([name]) => !names.has(name)).flatMap(([, list]) => list);
    const hasInboxes = hasNetwork && !options.messagesIn && [...names].some((name) => name !== null);
    const items = new Map(shown.map(({ card }) => [card, this.items(card)]));
    this.drawing.grids = ViewGrid.select([...items.values()].flat());
    // The card of the remaining variables is left out if all of them are folded.
    const drawn = shown.map(({ card }) => [card, this.card(card, items.get(card), options)])
      .filter(([card, element]) => card.name !== null || shown.length === 1 || element.querySelector(".sv-body, .sv-heading > :not(.sv-name)"));
    const inbox = (name) => (inboxes.has(name) ? this.network.inbox("inbox/" + name, inboxes.get(name), options) : null);
    const rows = drawn.map(([card, element]) => h("div", { class: "sv-row" + (card.name === null ? " sv-wide" : "") }, element,
      options.messagesIn ? null : inbox(card.name)));
    const rest = others.length ? this.network.inbox("inbox", others, options, VIEW_FEW) : null;
    if (options.messagesIn) {
      fill(options.messagesIn, hasNetwork ? [h("h3", {}, this.traffic(messages)), ...[...names].map(inbox), rest] : null);
    } else if (rest) {
      rows.push(h("div", { class: "sv-row sv-wide sv-others" }, h("div", { class: "sv-label" }, others.length < messages.length ? "other messages" : "messages"), rest));
    }
    const { hints } = this.settings;
    fill(this.grids, hints.logs && this.figuresOf(state).logs(hints.logs, this.markedEntry(options.rejected)),
      [...this.drawing.grids.values()].map((sequences) => new ViewGrid(this.painter, sequences).draw()));
    if (hints.ring || hints.graph) {
      fill(this.figures, this.figuresOf(state).draw(hints));
    }
    this.board.className = "sv-board" + (hasInboxes ? " sv-networked" : options.messagesIn || (cards.size > 2 && !rows.some((row) => row.querySelector(".sv-sequence"))) ? " sv-tiled" : "");
    fill(this.board, rows, this.arrows);
    fill(this.footer, more, this.foldButton(), hasNetwork && !options.messagesIn ? h("span", {}, this.traffic(messages)) : null,
      [...this.drawing.legend].sort().map((sentence) => h("span", {}, sentence)));
    // Observing the rows draws the arrows as soon as the rows have a size, and again whenever it changes.
    this.observer.disconnect();
    rows.forEach((row) => this.observer.observe(row));
    ViewNetwork.drawArrows(this.board, this.arrows);
  }

  figuresOf(state) {
    const cards = this.cards(state);
    return new ViewFigures(this.variables, state, new Map([...this.layout.known].map((name) => [name, this.status(cards.get(name)).colour])), this.painter);
  }

  /** Returns the index that the hints mark among the arguments of a call, such as 45 in "Send(n1, commit=45)", or undefined. */
  markedEntry(call = "") {
    const [, , index] = [...call.matchAll(/(\w+)=([1-9]\d*)[,)]/g)].find(([, name]) => name === this.settings.hints.logs?.mark) ?? [];
    return index && Number(index);
  }

  /** Returns a sentence about the entry that a rejected call names, or null. */
  describeEntry(state, call) {
    const index = this.markedEntry(call);
    return index ? this.figuresOf(state).confirmations(this.settings.hints.logs, index) : null;
  }

  hasChanged(card) {
    const old = this.drawing.oldCards?.get(card.name);
    return Boolean(old) && [...card.values].some(([name, value]) => !old.values.has(name) || !same(value, old.values.get(name)));
  }

  traffic(messages) {
    const number = messages.filter((message) => !message.isGone).reduce((sum, message) => sum + message.copies, 0);
    return (number ? count(number, "message") : "No messages") + " in the network.";
  }

  foldButton() {
    const { size } = this.drawing.folded;
    return size ? this.folds.button("variables", this.folds.extra("variables") ? 0 : size, "Show " + count(size, "more variable"), "Show fewer variables") : null;
  }

  items(card) {
    const forms = this.layout.forms(card);
    return [...card.items].map(([path, value]) => this.item(card, path, value, forms.get(path))).filter(Boolean);
  }

  card(card, items, options) {
    const forms = this.layout.forms(card);
    const inHeading = ["badge", "term", "tag"].flatMap((form) => items.filter((item) => item.form === form));
    const isDown = this.layout.isDown(card, forms);
    const isActor = card.name !== null && card.name === options.actor;
    const title = card.name ?? this.settings.hints.shared ?? (this.drawing.cards.size > 1 ? "shared" : "state");
    const isNumber = /^\d+$/.test(title);
    const family = !isNumber && this.layout.families.length > 1 ? card.family : "";
    const condition = this.condition(card, forms);
    const says = (word) => word === condition?.word || (isDown && VIEW_DOWN.test(word));
    const isSaid = inHeading.some((item) => item.form === "badge" ? says(plainText(item.value)) : item.form === "tag" && says(item.label));
    const controls = card.name === null ? null : options.controlsOfNode?.(card.name);
    const inGrid = items.filter((item) => this.drawing.grids.get(item.path)?.includes(item));
    const body = this.body(items.filter((item) => !inHeading.includes(item) && !inGrid.includes(item)));
    return h("div", { class: "sv-card" + (isDown ? " sv-down" : "") + (isActor ? " sv-actor" : ""), role: "group", "aria-label": title, "data-node": card.name },
      h("div", { class: "sv-heading" }, h("span", { class: "sv-name" }, isNumber ? (card.family || "node") + " " + title : title), " ", family ? h("span", { class: "sv-label" }, family) : null,
        inHeading.flatMap((item) => [" ", this.headingItem(item)]), condition && !isSaid ? h("span", { class: "sv-badge " + condition.colour }, condition.word) : null,
        isActor ? h("span", { class: "unseen" }, " took the step") : null),
      body.length ? h("div", { class: "sv-body" }, body) : null,
      controls ? h("div", { class: "sv-controls" }, controls) : null);
  }

  /** Returns what is needed to draw one value of a card, or null if the value is folded. */
  item(card, path, value, form) {
    const { cards, oldCards, folded, legend } = this.drawing;
    const hint = this.layout.hint(path);
    const oldCard = oldCards?.get(card.name);
    const was = oldCard?.items.get(path) ?? (oldCard && this.layout.lookUp(oldCards, oldCard, path));
    const old = was && !same(value, was) ? was : undefined;
    const lookUp = (other, isBefore) => (isBefore && oldCard ? this.layout.lookUp(oldCards, oldCard, other) : this.layout.lookUp(cards, card, other));
    if (form === "folded" || (hint.when && !ViewCards.holds(hint.when, lookUp)) || (hint.hideEmpty && !old && this.painter.isEmpty(value, hint))) {
      folded.add(path);
      if (!this.folds.extra("variables")) {
        return null;
      }
    }
    const label = hint.label ?? path.split(".").at(-1);
    const isBoxes = (value.kind === "q" && form !== "table" && (!old || old.kind === "q" || old.kind === "a"))
      || (form === "boxes" && viewIsIndexed(value));
    const labelOf = (other) => this.layout.hint(other).label ?? other.replaceAll(".", " ");
    const shownHint = { ...hint, show: form, fields: hint.fields?.filter((field) => field !== hint.by) };
    const context = { place: JSON.stringify([card.name, path]), hint: shownHint, depth: 0, lookUp, labelOf, legend };
    const isNew = Boolean(oldCard) && !was;
    return { node: card.name, path, label, value, old, isNew, context, form: isBoxes ? "boxes" : value.kind === "a" || form === "badge" || form === "term" ? form : undefined };
  }

  headingItem({ path, label, value, old, form, context }) {
    if (form === "tag") {
      const isSet = !this.painter.isEmpty(value, context.hint);
      const tag = this.painter.badge({ kind: "a", text: label });
      return old ? h("span", { class: "sv-change" }, isSet ? ["+ ", tag] : h("s", { class: "sv-old", title: "no longer " + label }, label)) : isSet ? tag : null;
    }
    const now = form === "badge" ? this.painter.badge(value, context.hint)
      : h("span", { class: "sv-term " + this.painter.colour(plainText(value)) }, this.painter.text(value, context.hint));
    const shown = old ? this.painter.change(old, value, now, context.hint) : now;
    return h("span", { title: path }, form === "badge" && !context.hint.label ? shown : this.painter.pair(label, shown));
  }

  /** Draws the values below the heading: first the sequences, then the short values, then the tables. */
  body(items) {
    const labelled = (item, shown, className) => h("div", { class: className + (item.isNew ? " sv-change" : ""), title: item.label === item.path ? null : item.path },
      h("span", { class: "sv-label" }, item.label), " ", shown);
    const tables = new Map();
    const [boxes, facts] = [[], []];
    for (const item of items) {
      const { value, old, context } = item;
      if (item.form === "boxes") {
        const isCompared = !old || viewIsIndexed(old);
        const row = new ViewBoxes(this.painter, context).draw(value, isCompared ? old : undefined);
        boxes.push(labelled(item, isCompared ? row : this.painter.change(old, value, row, context.hint), "sv-sequence" + (context.hint.colour && context.hint.prefix ? " sv-log" : "")));
      } else if (!this.painter.isRecord(value) && !context.hint.keys && this.painter.fitsInRow(value) && (!old || (viewIsMap(old) && viewKeys(old).join() === viewKeys(value).join()))) {
        const keys = viewKeys(value).join("\n");
        tables.set(keys, [...(tables.get(keys) ?? []), item]);
      } else {
        facts.push(labelled(item, this.painter.value(value, old, context), "sv-fact"));
      }
    }
    return [...(boxes.length ? [h("div", { class: "sv-sequences" }, boxes)] : []), ...facts, ...[...tables.values()].map((rows) => h("div", { class: "sv-scroll" }, this.painter.rows(rows)))];
  }
}
