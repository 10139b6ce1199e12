// Finds the messages in flight for the state view, and draws them and their arrows.

/** The number of senders whose arrows fit side by side. */
const VIEW_TRACKS = 6;

/** The network of a spec: sets, bags, channels or inboxes of messages. */
class ViewNetwork {
  constructor(settings, variables, painter) {
    this.hints = settings.hints;
    this.settings = settings;
    this.carriers = new Set();
    this.usual = settings.envelope;
    this.variables = variables;
    this.painter = painter;
    this.routes = new Map(Object.entries(this.hints.routes ?? {}));
  }

  /** Returns the names of the variables that hold messages. */
  holders(state) {
    const placed = Object.values(this.hints.cards ?? {}).flat();
    return this.hints.network ?? this.variables.filter((name, at) => !placed.includes(name) && !Object.hasOwn(this.hints.variables ?? {}, name)
      && this.settings.carriers.includes(name)
      && (this.settings.networks.includes(name) ? this.isContainer(state[at]) && !this.isTopology(name, state[at]) : this.hasEnvelopes(name, state[at])));
  }

  /** Returns whether a variable such as `network` holds only nodes, as links, neighbours or partitions do. */
  isTopology(name, value) {
    const atoms = (part) => (part.parts ? part.parts.flatMap(atoms) : [part]);
    const found = /msg|message|chan|box/i.test(name) ? [] : atoms(value);
    return found.length > 0 && found.every((atom) => !viewIsNumber(atom) && this.painter.nodes.has(viewWord(atom)));
  }

  isContainer(value) {
    return value.kind === "s" || this.isBag(value) || (value.kind === "q" && !value.parts.some(viewIsNumber))
      || (viewIsMap(value) && !this.painter.isRecord(value) && value.parts.every((part) => part.kind !== "a"));
  }

  isBag(value) {
    return value.kind === "f" && value.parts.every(viewIsNumber) && value.keys.every((key) => key.kind === "r");
  }

  /** Returns whether a variable with an ordinary name holds, or has held, only collections of records with a type and both endpoints. */
  hasEnvelopes(name, value) {
    const isEnvelope = (part) => Object.values(this.usual).every((fields) => this.field(part, fields));
    const elements = (part) => (this.isBag(part) ? part.keys : !part.keys && part.parts?.some(isEnvelope) ? part.parts : part.parts?.flatMap(elements) ?? [part]);
    const found = this.carriers.has(name) ? [] : elements(value);
    return (found.length > 0 && found.every(isEnvelope) ? this.carriers.add(name) : this.carriers).has(name);
  }

  field(value, names) {
    return value.kind === "r" ? names.find((name) => viewPart(value, name)?.kind === "a") : undefined;
  }

  /** Returns the type and the endpoints of a message, and the fields that hold them. `keys` are the keys of its channel. */
  envelope(value, keys = []) {
    const typeField = this.field(value, this.usual.type);
    const type = typeField && viewWord(viewPart(value, typeField));
    const route = this.routes.get(type) ?? this.routes.get("*") ?? {};
    const channel = keys.length === 1 ? [undefined, keys[0]] : this.hints.channels === "to-from" ? [keys[1], keys[0]] : keys;
    const used = [typeField];
    const end = (declared, names, ofChannel) => {
      if (declared && !declared.startsWith("$")) {
        return declared;
      }
      const field = this.field(value, declared ? [declared.slice(1)] : names);
      used.push(field);
      return field ? viewWord(viewPart(value, field)) : ofChannel;
    };
    return { type, from: end(route.from, this.usual.from, channel[0]), to: end(route.to, this.usual.to, channel[1]), used };
  }

  static route(from, to) {
    return from && to ? from + " → " + to : from ? "from " + from : to ? "to " + to : "";
  }

  /** Returns the messages in flight by an identifier, each with its envelope, its number of copies and whether its channel is ordered. */
  find(state, nodes) {
    const found = new Map();
    const repeats = new Map();
    let holder;
    let hint;
    const add = (value, keys, copies, isOrdered) => {
      const id = [holder, ...keys, textOf(value)].join("\n");
      // Equal messages in an ordered channel are listed separately, because others may stand between them.
      const number = isOrdered ? repeats.set(id, (repeats.get(id) ?? 0) + 1).get(id) : 0;
      const message = found.get(id + "\n" + number) ?? { id, keys, number, value, ...this.envelope(value, keys), copies: 0, isOrdered, hint };
      message.copies += copies;
      found.set(id + "\n" + number, message);
    };
    const isChannel = (key) => key.kind === "q" && key.parts.length === 2 && key.parts.every((part) => nodes.has(plainText(part)));
    const visit = (value, keys) => {
      if (value.kind === "a" || (this.painter.isRecord(value) && value.parts.some((part) => part.kind === "a"))) {
        if (!this.painter.isNone(value)) {
          add(value, keys, 1, false);
        }
      } else if (value.kind === "s") {
        value.parts.forEach((part) => add(part, keys, 1, false));
      } else if (value.kind === "f" && value.parts.every(viewIsNumber)) {
        value.keys.forEach((key, at) => Number(value.parts[at].text) > 0 && add(key, keys, Number(value.parts[at].text), false));
      } else if (value.kind === "q" && !(keys.length < 2 && value.parts.every((part, at) => nodes.has(String(at + 1)) && this.holdsMessages(part)))) {
        value.parts.forEach((part) => add(part, keys, 1, true));
      } else {
        value.parts.forEach((part, at) => visit(part, value.kind === "f" && isChannel(value.keys[at])
          ? value.keys[at].parts.map((end) => plainText(end)) : [...keys, viewKeys(value)[at]]));
      }
    };
    for (holder of this.holders(state)) {
      hint = this.hints.variables?.[holder];
      visit(state[this.variables.indexOf(holder)], []);
    }
    return found;
  }

  /** Returns whether an element of a sequence is a channel or an inbox, as opposed to a message that is a tuple or a record. */
  holdsMessages(part) {
    const form = (inner) => (inner.kind === "a" ? viewIsNumber(inner) : inner.kind);
    return part.kind === "s" || part.kind === "f" || (part.kind === "q" && part.parts.every((inner) => form(inner) === form(part.parts[0])));
  }

  /** Returns the messages of a state and those that the step removed. Each has `changed` if the step sent, received or removed it. */
  compare(state, before, nodes, { received = [], lost = [] }) {
    const now = this.find(state, nodes);
    const was = before ? this.find(before, nodes) : now;
    const fates = new Map([...lost.map((value) => [textOf(value), "lost"]), ...received.map((value) => [textOf(value), "received"])]);
    // If a step removes a message from one channel, it does not receive the equal messages of other channels.
    const taken = new Set([...was].filter(([id, { copies }]) => (now.get(id)?.copies ?? 0) < copies).map(([, { value }]) => textOf(value)));
    const gone = [...was].filter(([id]) => !now.has(id)).map(([, message]) => ({ ...message, isGone: true }));
    return [...gone, ...[...now].map(([id, message]) => ({ ...message, copiesBefore: was.get(id)?.copies ?? 0 }))].map((message) => ({
      ...message,
      changed: message.isGone || message.copies < message.copiesBefore ? fates.get(textOf(message.value)) ?? "removed"
        : message.copies > message.copiesBefore ? "new"
          : !message.isOrdered && !taken.has(textOf(message.value)) && fates.get(textOf(message.value)) === "received" && "received",
    }));
  }

  /** Draws the messages for one receiver. Changed messages are shown first, then those that the reader can act on, then those of later terms. */
  inbox(place, messages, options, room = 3) {
    const term = ({ value }) => (value.kind === "r"
      ? Number(value.parts.find((part, at) => VIEW_TERM.test(value.names[at]) && !/last|prev/i.test(value.names[at]) && viewIsNumber(part))?.text ?? 0) : 0);
    const ranked = messages.map((message) => ({ message, isOld: !message.changed && Boolean(options.isOld?.(message.value, message)), term: message.isOrdered ? 0 : term(message) }))
      .sort((one, other) => Boolean(other.message.changed) - Boolean(one.message.changed) || one.isOld - other.isOld || other.term - one.term);
    const changed = messages.filter((message) => message.changed && !message.isGone).length;
    const few = Math.min(ranked.filter((each) => !each.isOld).length, Math.max(room, options.controlsOfMessage ? 8 : Math.min(changed, 6)));
    const chosen = new Set(ranked.slice(0, few + this.painter.folds.extra(place)).map((each) => each.message));
    const shown = (messages.some((message) => message.isOrdered) ? messages : ranked.map((each) => each.message)).filter((message) => chosen.has(message));
    if (options.arrival && !messages.some((message) => message.isOrdered)) {
      shown.sort((one, other) => options.arrival(one.value) - options.arrival(other.value));
    }
    const hidden = ranked.filter((each) => !chosen.has(each.message));
    const words = hidden.every((each) => each.isOld) ? count(hidden.length, "older message") : count(hidden.length, "more message");
    // Apart from the cards, nothing else says whose messages are folded.
    const owner = options.messagesIn && place.includes("/") ? (messages[0].to === undefined ? " from " : " to ") + place.slice("inbox/".length) : "";
    return h("div", { class: "sv-inbox" }, shown.map((message, at) => this.draw(message, place + "/" + at, options)),
      messages.length > few ? this.painter.folds.button(place, hidden.length, words + owner) : null);
  }

  draw(message, place, options) {
    const { value, type, from, to, used, copies, copiesBefore, changed, isGone } = message;
    const context = { place, hint: { none: message.hint?.none }, depth: 1, quiet: true };
    const fields = value.kind === "r" ? this.painter.fields(value, message.hint).filter((field) => !used.includes(field))
      .sort((one, other) => (viewPart(value, one).kind !== "a") - (viewPart(value, other).kind !== "a")) : [];
    const controls = isGone ? null : options.controlsOfMessage?.(value, message);
    return h("div", { class: "sv-message" + (changed ? " sv-" + changed : "") + (isGone ? " sv-gone" : ""), "data-from": from, "data-to": to },
      h("div", { class: "sv-envelope" }, h("b", {}, type ?? (value.kind === "r" ? "message" : plainText(value, 60))), " ",
        from || to ? h("span", { class: "sv-route" }, ViewNetwork.route(from, to)) : null, " ",
        copies > 1 || copiesBefore > 1 ? h("span", {}, (changed && copiesBefore && copiesBefore !== copies ? "×" + copiesBefore + " → " : "") + "×" + copies) : null, " ",
        changed ? h("span", { class: "sv-note" }, changed) : null),
      fields.length ? h("div", { class: "sv-record" }, fields.flatMap((field) =>
        [this.painter.pair(field, this.painter.value(viewPart(value, field), undefined, this.painter.inside(context, field))), " "])) : null,
      controls ? h("div", { class: "sv-controls" }, controls) : null);
  }

  /** Draws an arrow from the sender's card to each shown message, and on to the receiver's card. The elements must have been laid out. */
  static drawArrows(board, picture) {
    const origin = board.getBoundingClientRect();
    const cards = new Map([...board.querySelectorAll(".sv-card[data-node]")].map((card) => [card.dataset.node, card.getBoundingClientRect()]));
    const messages = [...board.querySelectorAll(".sv-message")].filter((message) => cards.has(message.dataset.from) || cards.has(message.dataset.to));
    const isChanged = (message) => message.matches(".sv-new, .sv-received, .sv-removed, .sv-lost");
    const senders = [...new Set([...messages.filter(isChanged), ...messages].map((message) => message.dataset.from))].filter((name) => cards.has(name))
      .slice(0, VIEW_TRACKS).sort((one, other) => cards.get(one).top - cards.get(other).top);
    const arrows = [...messages.filter((message) => !isChanged(message)), ...messages.filter(isChanged)].map((message) => {
      const box = message.getBoundingClientRect();
      const [sender, receiver] = [cards.get(message.dataset.from), cards.get(message.dataset.to)];
      const edge = (receiver ?? sender).right - origin.left;
      const isBeside = box.left - origin.left > edge;
      const y = box.top - origin.top + 12;
      const track = senders.indexOf(message.dataset.from);
      const x = edge + 12 + Math.max(0, track) * Math.min(8, 20 / Math.max(1, senders.length - 1));
      const start = track < 0 ? y : sender.bottom - origin.top - 9;
      const bend = Math.sign(y - start) * Math.min(5, Math.abs(y - start) / 2);
      const line = (track < 0 ? `M${x} ${y}` : `M${edge} ${start}H${x - 5}Q${x} ${start} ${x} ${start + bend}V${y - bend}Q${x} ${y} ${x + (receiver || !isBeside ? -5 : 5)} ${y}`)
        + (receiver || !isBeside ? `H${edge + 6}` : "");
      const arrow = svgElement("g", { class: message.className.replace("sv-message", "sv-arrow") });
      arrow.append(svgElement("path", { d: line, class: "sv-line" }));
      if (isBeside) {
        arrow.append(svgElement("path", { d: `M${x - 3} ${y}H${box.left - origin.left}`, class: "sv-leader" }));
      }
      if (receiver || !isBeside) {
        arrow.append(svgElement("path", { d: `M${edge} ${y}l8 -4v8z`, class: "sv-tip" }));
      }
      if (track >= 0) {
        arrow.append(svgElement("circle", { cx: edge, cy: start, r: 3, class: "sv-tip" }));
      }
      return arrow;
    });
    picture.replaceChildren(...arrows);
  }
}
