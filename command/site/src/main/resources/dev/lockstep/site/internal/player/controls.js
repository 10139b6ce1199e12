// The buttons with which the reader chooses a step.

/** The most instances of an action that stand side by side. More of them go into a menu. */
const MAX_INLINE_CHOICES = 3;
const MAX_INLINE_LABEL = 8;

/** The number of entries that a menu or a list shows at first. */
const PAGE_SIZE = 40;

/** Returns 0 for a step that changes something, 1 for one that does not, 2 for one beyond the bounds, and 3 for a refused one. */
function rankOf(step) {
  return step.status === "possible" ? Number(Boolean(step.idle)) : step.status ? 2 : 3;
}

const NATURAL_ORDER = new Intl.Collator("en", { numeric: true });

const RANK_CLASSES = ["", "idle", "beyond", "refused"];
const RANK_NOTES = ["", "changes nothing", "beyond this model", "not possible now"];

/** Appends the elements for `items` to `list` one page at a time, with a button for the next page. */
function appendInPages(list, items, elementOf, wrap = (button) => button) {
  const elements = items.slice(0, PAGE_SIZE).map(elementOf);
  list.append(...elements);
  if (items.length > PAGE_SIZE) {
    const more = wrap(h("button", { type: "button", class: "play-link" }, `Show more (${figure(items.length - PAGE_SIZE)} left)`));
    more.addEventListener("click", () => {
      const [first] = appendInPages(list, items.slice(PAGE_SIZE), elementOf, wrap);
      first.tabIndex = first.matches("button") ? 0 : -1;
      first.focus();
      more.remove();
    });
    list.append(more);
  }
  return elements;
}

/**
 * Makes the buttons for the steps of one position. Each button has a `data-key` that identifies it in the next position too, so that the
 * focus can stay where it is.
 */
class StepControls {
  /** `handlers` has the functions `choose(step, button)`, `preview(step or null)`, `keyOf(step)` for its message, `isBlocked(step)` and `isRepeated(step)`. */
  constructor(position, wording, handlers) {
    this.position = position;
    this.wording = wording;
    this.handlers = handlers;
    this.planned = new Set([...position.plan.urgent, ...position.plan.background, ...position.plan.requests]);
    this.stepsByMessage = Map.groupBy(position.steps, handlers.keyOf);
    this.refusedByMessage = Map.groupBy(position.refused, handlers.keyOf);
  }

  ofNode(name) {
    const steps = (this.stepsByMessage.get(null) || []).filter((step) => step.actor === name);
    return this.row("node " + name, "Steps of " + name, this.byAction(steps));
  }

  ofMessage(value, key) {
    const steps = this.stepsByMessage.get(key) || [];
    const receipts = this.byAction(steps.filter((step) => !step.fault));
    const refusals = (this.refusedByMessage.get(key) || []).filter((step) => !step.fault);
    const deliver = receipts.length === 0 && refusals.length > 0 ? [[this.wording.receipt(refusals[0]), [{ ...refusals[0], alternatives: refusals }]]]
      : receipts.length === 1 ? [[this.wording.receipt(receipts[0][1][0]), receipts[0][1]]] : receipts;
    deliver.filter(([, group]) => group.every(this.handlers.isRepeated)).forEach((entry) => (entry[0] += " again"));
    const faults = this.byAction(steps.filter((step) => step.fault));
    const losses = faults.filter(([, [step]]) => this.wording.isLoss(step));
    if (losses.length === 1) {
      losses[0][0] = "Lose";
    }
    const row = this.row("message " + key, "Steps for " + this.wording.message(value), [...deliver, ...faults]);
    row.classList.add("of-message");
    return row;
  }

  /** Returns whether delivering a message would change nothing, or is not possible a second time. */
  isSpent(key, wasDelivered) {
    const receipts = (this.stepsByMessage.get(key) || []).filter((step) => !step.fault);
    // An exercise may need a duplicate.
    const isNeedless = (step) => this.handlers.isRepeated(step) && !this.wording.about.exercise;
    return (wasDelivered || receipts.length > 0) && receipts.every((step) => step.idle || isNeedless(step));
  }

  /** Returns whether Play would deliver a message. */
  isAwaited(key) {
    return (this.stepsByMessage.get(key) || []).some((step) => this.planned.has(step.id));
  }

  /** Returns a row for the steps that are on no card and no message, or null. */
  others(nodes, keys) {
    const steps = this.position.steps.filter((step) => (step.message ? !keys.includes(this.handlers.keyOf(step)) : !nodes.includes(step.actor)));
    return steps.length ? this.row("other", "Other steps", this.byAction(steps)) : null;
  }

  /** Groups steps by action. Faults come last. The order does not depend on the state, so that buttons move as little as possible. */
  byAction(steps) {
    const order = Object.keys(this.wording.about.actions || {});
    return [...Map.groupBy(steps, (step) => step.action).values()]
      .sort(([one], [other]) => one.fault - other.fault || order.indexOf(one.action) - order.indexOf(other.action))
      .map((group) => [this.wording.name(group[0]), group]);
  }

  row(owner, label, groups) {
    return h("div", { class: "play-steps", role: groups.length ? "group" : null, "aria-label": groups.length ? label : null, "data-owner": owner },
      groups.map(([name, steps]) => this.group(owner, name, steps)));
  }

  group(owner, name, all) {
    const key = `${owner} ${name}`;
    const order = new Map(all.map((step) => [step, [step.actor, ...step.args.map(textOf), this.wording.outcome(step)].join(" ")]));
    const steps = all.toSorted((one, other) => rankOf(one) - rankOf(other) || this.planned.has(other.id) - this.planned.has(one.id)
      || NATURAL_ORDER.compare(order.get(one), order.get(other)));
    const possible = steps.filter((step) => step.status === "possible");
    const labels = this.labels(owner, possible);
    const isShort = labels.every((label) => label && label.length <= MAX_INLINE_LABEL) && new Set(labels).size === labels.length;
    if (possible.length > MAX_INLINE_CHOICES || (possible.length > 1 && !isShort)) {
      return this.menuButton(key, name, steps, this.labels(owner, steps));
    }
    if (possible.length <= 1) {
      const [detail] = possible.length && owner === "other" ? this.labels(owner, possible, true)
        : possible.map((step) => (step.message ? this.wording.receiver(step) : step.args[0]?.kind === "a" && plainText(step.args[0]) !== step.actor && plainText(step.args[0])));
      return this.button(key, steps[0], name, detail ? h("span", { class: "play-muted" }, " " + shortened(detail, 40)) : null);
    }
    const toNodes = name === "Deliver" && new Set(possible.map((step) => step.actor)).size > 1;
    return h("span", { class: "play-choice" + (possible[0].fault ? " fault" : "") },
      h("span", { "aria-hidden": "true" }, toNodes ? "Deliver to" : name),
      possible.map((step, index) =>
        this.button(`${key} ${labels[index]}`, step, h("span", { class: "play-unseen" }, name + " "), labels[index])));
  }

  /** Returns a label for each step, with the arguments in which the steps differ, or with all arguments if `isComplete`. */
  labels(owner, steps, isComplete = false) {
    const details = steps.map((step) => this.wording.details(step));
    const differs = (textOfStep) => isComplete || steps.some((step, index) => textOfStep(step, index) !== textOfStep(steps[0], 0));
    const hasActor = differs((step) => step.actor);
    const hasMessage = owner === "other" && differs((step) => step.message && textOf(step.message));
    const shown = (details[0] || []).map((ignored, at) => differs((step, index) => details[index][at] && textOf(details[index][at].value)));
    return steps.map((step, index) =>
      [
        hasActor && step.actor,
        hasMessage && step.message && plainText(step.message, 120),
        this.wording.detailsText(details[index].filter((ignored, at) => shown[at])),
        this.wording.outcome(step),
      ].filter(Boolean).join(", "));
  }

  button(key, step, ...label) {
    const rank = this.handlers.isBlocked(step) ? RANK_CLASSES.indexOf("refused") : rankOf(step);
    const button = h("button", {
      type: "button",
      class: ["play-step", RANK_CLASSES[rank], step.fault ? "fault" : ""].join(" "),
      "data-key": key,
      "data-action": step.action,
      "aria-description": [RANK_NOTES[rank], this.wording.meaning(step)].filter(Boolean).join(". ") || null,
      onclick: () => this.handlers.choose(step, button),
    }, ...label);
    return this.previewing(button, step);
  }

  /** Shows a step's explanation while its button has the pointer or the focus. A button that appears under a resting pointer does not. */
  previewing(button, step) {
    button.addEventListener("pointermove", (event) => (event.movementX || event.movementY) && event.pointerType === "mouse" && this.handlers.preview(step));
    button.addEventListener("keyup", (event) => /^(Tab|Arrow)/.test(event.key) && this.handlers.preview(step));
    button.addEventListener("pointerleave", () => this.handlers.preview(null));
    button.addEventListener("blur", () => this.handlers.preview(null));
    return button;
  }

  menuButton(key, name, steps, labels) {
    const menu = h("div", { class: "play-menu", popover: "auto", role: "group", "aria-label": name });
    const possible = steps.filter((step) => step.status === "possible").length;
    const button = h("button", {
      type: "button",
      class: ["play-step", RANK_CLASSES[rankOf(steps[0])], steps[0].fault ? "fault" : ""].join(" "),
      "data-key": key,
      "data-action": steps[0].action,
    }, name, h("span", { class: "play-muted" }, ` ${figure(possible)}`, h("span", { class: "play-unseen" }, " choices"), h("span", { "aria-hidden": "true" }, " ▾")));
    button.popoverTargetElement = menu;
    const hasUnusual = steps.some((step) => rankOf(step) === 0 && !this.planned.has(step.id));
    const noteOf = (step) => (hasUnusual && this.planned.has(step.id) ? "the usual choice" : RANK_NOTES[rankOf(step)]);
    const entry = (step, index) =>
      this.button(key, step, labels[index] || `Choice ${index + 1}`, noteOf(step) ? h("small", {}, ` (${noteOf(step)})`) : null);
    menu.addEventListener("beforetoggle", (event) => {
      if (event.newState === "open") {
        if (!menu.hasChildNodes()) {
          const numbered = steps.map((step, index) => [step, index]);
          appendInPages(menu, numbered, ([step, index]) => entry(step, index));
          menu.firstChild.autofocus = true;
        }
        placeBeside(menu, button);
      }
    });
    menu.addEventListener("keydown", (event) => {
      if (event.key === "ArrowDown" || event.key === "ArrowUp") {
        event.preventDefault();
        (event.key === "ArrowDown" ? event.target.nextElementSibling : event.target.previousElementSibling)?.focus();
      }
    });
    menu.addEventListener("focusout", (event) => event.relatedTarget && !menu.parentElement.contains(event.relatedTarget) && menu.hidePopover());
    return h("span", {}, this.previewing(button, steps[0]), menu);
  }
}

/** Places a menu below its button and inside the window's width. It scrolls with the page. */
function placeBeside(menu, button) {
  const box = button.getBoundingClientRect();
  const width = document.documentElement.clientWidth;
  // The cards may be scaled down, which would also scale these lengths.
  menu.style.zoom = 1 / (button.currentCSSZoom ?? 1);
  const left = Math.max(8, Math.min(box.left, width - 288));
  menu.style.left = `${left + scrollX}px`;
  menu.style.top = `${box.bottom + scrollY + 4}px`;
  menu.style.maxWidth = `${Math.min(520, width - left - 8)}px`;
}
