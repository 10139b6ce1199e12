// The playground: the state with a button for each step, the properties, and the steps so far.

/** The smallest scale of the cards, at which their text is still legible. Cards that do not fit even then scroll. */
const MIN_ZOOM = 0.75;

/** The number of false guards that the caption of a deadlock shows. "Steps that are not possible now" lists all. */
const MAX_GUARDS_OF_DEADLOCK = 6;

function playButton(label, onclick, style = "") {
  return h("button", { type: "button", class: style, onclick }, label);
}

/** Returns a field with a text and a button that copies it. */
function copyField(label, text) {
  const field = h("input", { type: "text", readonly: true, value: text, "aria-label": label, onfocus: () => field.select() });
  const button = playButton("Copy", async () => {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = "Copied";
    } catch {
      field.focus(); // The browser does not let the page copy, so the reader has to.
    }
  });
  return h("div", { class: "play-copy" }, field, button);
}

/** Returns the places and texts of the false guards of refused steps. */
function guardsOf(steps) {
  return steps.map((step) =>
    h("div", { class: "play-guard" }, h("code", {}, step.guard), " ", h("span", { class: "play-muted" }, [steps.length > 1 && step.action, step.place].filter(Boolean).join(", "))));
}

class Player {
  /**
   * Creates a player for a StoredGraph or a LiveEngine. `host` connects it with its page: `linkTo(run)` returns the address of a state,
   * `commandFor(run)` returns the command that continues from it or null, and `moved(run)` is told the run after each change. A run has
   * a `path` and its `cuts`, and may have `undone` steps, the `titles` of its steps, and `isSolution`.
   */
  constructor(source, host) {
    this.about = source.about;
    this.host = host;
    this.game = new Game(source);
    this.view = null;
    this.wording = new Wording(this.about, (message) => this.view.describe(message));
    this.exercise = this.about.exercise && new ExercisePanel(this.about, () => this.showSolution());
    this.queue = Promise.resolve();
    this.isBusy = false;
    this.isSolution = false;
    this.zoom = 1;
    this.map = new NetworkMap(() => this.run(() => null));
    this.announcements = new Announcements(this.about, this.wording, this.map);
    this.sourcePanel = new SourcePanel(source, this.wording);
    this.autoplay = new Autoplay(this);
    this.build();
  }

  build() {
    const move = (by) => () => this.goTo(() => this.game.at + by);
    this.undo = playButton("Undo", move(-1));
    this.redo = playButton("Redo", move(1));
    // Many protocols have an action "Restart", whose button is on the card of a crashed node.
    this.restart = playButton("Start over", () => {
      this.map.cut.clear();
      this.autoplay.script = [];
      this.goTo(() => this.restartIndex());
    });
    this.counter = h("span", { class: "play-counter" });
    this.verdict = h("span", {});
    this.others = h("div", { class: "play-others" });
    this.nodes = h("div", {}, this.others);
    this.messages = h("section", { class: "play-messages", "aria-label": "Messages in flight" });
    this.board = h("div", { class: "play-board" }, h("div", { class: "play-nodes" }, this.nodes), this.messages);
    this.caption = h("div", { class: "play-caption", tabindex: -1 });
    this.tip = h("div", { class: "play-tip", hidden: true, "aria-hidden": "true" });
    this.dock = h("div", { class: "play-dock" }, this.tip, this.caption);
    this.announcer = h("div", { class: "play-unseen", role: "status" });
    this.properties = h("ul", { class: "play-properties" });
    this.history = h("ol", { class: "play-history" });
    this.refusedList = h("ul", {});
    this.refusedTitle = h("summary", {});
    this.refused = h("details", { class: "play-refused", ontoggle: () => this.showRefused() }, this.refusedTitle, this.refusedList);
    this.propertyRows = this.about.properties.map(({ name, meaning }) => {
      const status = h("span", {});
      const head = [h("code", {}, name), status];
      this.properties.append(h("li", {}, meaning ? h("details", {}, h("summary", {}, head), h("p", {}, meaning)) : h("div", {}, head)));
      return { name, status, details: this.properties.lastChild.querySelector("details") };
    });
    this.screen = h("div", { class: "play-screen" },
      h("div", { class: "play-bar" }, this.exercise ? null : this.autoplay.controls,
        this.undo, this.redo, this.restart, playButton("Link", () => this.showLink()), this.initialChooser(), this.counter, this.verdict),
      h("div", { class: "play-stage" },
        this.exercise ? null : h("div", { class: "play-overview" }, this.map.element, this.announcements.element),
        this.board),
      this.dock);
    this.details = h("details", { class: "play-details", open: true, ontoggle: () => this.game.moves.length && this.showHistory() },
      h("summary", {}, this.exercise ? "Properties and steps so far" : `The step in ${this.about.name ? "TLA+ and Java" : "the spec"}, properties, and steps so far`),
      this.sourcePanel.element,
      h("div", { class: "play-side" },
        this.propertyRows.length || this.about.unjudged.length
          ? h("section", {}, h("h3", {}, this.exercise ? "Properties of the broken version" : "Properties in this run"), this.properties, this.unjudgedNote())
          : null,
        h("section", {}, h("h3", {}, "Steps so far"), this.history),
        this.refused));
    this.element = h("div", { class: "play", onkeydown: (event) => this.onKey(event) }, this.exercise?.element, this.screen, this.details, this.announcer);
    addEventListener("resize", () => this.fit(true));
  }

  unjudgedNote() {
    const names = this.about.unjudged.map((name) => (this.propertyRows.some((row) => row.name === name) ? "a part of " + name : name));
    return names.length ? h("p", { class: "play-muted play-small" }, `Not checked here: ${names.join(", ")}. This page checks only conditions on single states and steps.`) : null;
  }

  /** Returns the number of the first step so far that violates a property (any property if `name` is left out), or -1. */
  firstViolation(name) {
    return this.game.moves.slice(0, this.game.at + 1).findIndex(({ position }) => position.violated.some((each) => each === (name ?? each)));
  }

  initialChooser() {
    const total = this.about.initialStates;
    if (total <= 1) {
      return null;
    }
    const onchange = () => {
      const initial = Math.max(0, Math.min(Math.trunc(Number(this.initial.value)) - 1, total - 1));
      this.run(() => {
        this.isSolution = false;
        return this.game.start(initial);
      });
    };
    this.initial = h("input", { type: "number", min: 1, max: total, onchange });
    return h("label", { class: "play-initial" }, "Initial state ", this.initial, ` of ${figure(total)}`);
  }

  /** Returns the move to which "Start over" goes: the end of the model's fixed opening steps, or else the initial state. */
  restartIndex() {
    const { opening } = this.about;
    return opening.every((part, index) => this.game.moves[index] && String(index ? this.game.moves[index].step.id : this.game.initial) === String(part))
      ? opening.length - 1 : 0;
  }

  onKey(event) {
    const key = event.key.toLowerCase();
    if ((event.ctrlKey || event.metaKey) && (key === "z" || key === "y") && !event.target.matches("input")) {
      event.preventDefault();
      (key === "y" || event.shiftKey ? this.redo : this.undo).click();
    } else if (key === "escape") {
      this.tip.hidden = true;
    }
  }

  /** Pauses Play, and goes to the move whose number `index()` returns. */
  goTo(index) {
    this.run(() => {
      this.autoplay.pause();
      this.game.goTo(index());
    });
  }

  /** Runs a change of the game after all earlier ones, and shows the result. The change may return a notice to show with it. */
  run(change) {
    this.queue = this.queue.then(async () => {
      this.isBusy = true;
      this.element.setAttribute("aria-busy", "true");
      const slow = setTimeout(() => this.say(["", h("p", {}, "The engine is working on this step…")]), 700);
      let notice;
      try {
        notice = await change();
      } catch (error) {
        this.autoplay.pause();
        notice = this.failure(error.message);
      }
      clearTimeout(slow);
      try {
        if (this.game.moves.length) {
          this.show();
          notice = this.autoplay.proceed() || notice;
        }
        this.say(notice || this.describePosition(), !notice);
        this.fit(this.game.at === 0);
      } catch (error) {
        this.say(this.failure("The page cannot show this state: " + error.message));
      }
      this.isBusy = false;
      this.element.setAttribute("aria-busy", "false");
    });
    return this.queue;
  }

  /** Begins with a run, as far as it is valid, or else with the model's opening. The host keeps the whole run until the reader moves. */
  open(run) {
    return this.run(async () => {
      const { game, map } = this;
      const { path, cuts = [], undone = [], titles, isSolution } = run ?? { path: this.about.opening };
      this.autoplay.pause();
      const stop = await game.follow([...path, ...undone]);
      game.tail = stop?.number ? [...path, ...undone].slice(stop.number) : [];
      game.goTo(path.length - 1);
      this.isSolution = Boolean(isSolution && this.exercise && !stop);
      this.ensureView();
      // The steps that showed a link to be known may no longer be in the run.
      const named = map.guesses ? this.view.nodes(game.position.state) : [];
      map.known = new Set(cuts.filter((link) => named.some((one) => named.some((other) => one < other && Links.link(one, other) === link))));
      map.findNodes(this.view, game.position.state);
      const links = map.nodes.flatMap((one) => map.nodes.filter((other) => other !== one).map((other) => Links.link(one, other)));
      map.cut = new Set(cuts.filter((link) => links.includes(link) && (!map.guesses || map.known.has(link))));
      this.reported = runText(this.currentRun());
      if (stop?.number < path.length) {
        return this.describeStop(stop, { path, cuts }, titles?.[stop.number]);
      }
      const unknown = cuts.find((link) => !map.cut.has(link));
      return unknown ? ["unsure", h("p", {}, h("strong", {}, `The address cuts the link between ${shortened(unknown, 60)}, which this map does not have.`))]
        : !run && path.length > 1 ? ["", h("p", {}, h("strong", {}, "Choose a step. "), `This model begins with ${count(path.length - 1, "fixed step")}, which “Steps so far” lists.`)]
          : null;
    });
  }

  /** Returns the notice about the first step of a run that was not taken. `title` is that step's title, if the page has shown it before. */
  describeStop({ number, step, error }, run, title) {
    const lead = number === 0
      ? "The link names an initial state that this page does not have, so the run begins in the first one."
      : `The run has ${count(run.path.length - 1, "step")}, but step ${number}${title ? `, “${title}”,` : ""} cannot be taken here, so this is the state before it.`;
    const { position } = this.game;
    const refusals = position.refused.filter((refusal) => number > 0 && this.wording.title(refusal) === title);
    const command = step && this.host.commandFor(run);
    return ["unsure", h("p", {}, h("strong", {}, lead), " ", error?.message ?? position.problem
      ?? (step ? "That step is beyond this model." : refusals.length ? "This condition is false:" : "The spec may have changed, or the link may be damaged.")),
    guardsOf(refusals), command ? copyField("Command that plays the whole link", command) : null];
  }

  currentRun() {
    const { path, moves, at, tail } = this.game;
    return { path, cuts: [...this.map.cut], undone: [...moves.slice(at + 1).map(({ step }) => step.id), ...tail], isSolution: this.isSolution };
  }

  /** Tells the host the run, unless it is the one that was opened or reported last. */
  report() {
    const run = this.currentRun();
    if (runText(run) !== this.reported) {
      this.reported = runText(run);
      this.host.moved({ ...run, titles: this.game.moves.map(({ step }) => step && this.wording.title(step)) });
    }
  }

  choose(step, button) {
    // A second click on the buttons of a state that is about to be replaced is not meant for the next state.
    if (this.isBusy && !this.autoplay.isOn) {
      return;
    }
    const menu = button.closest("[popover]");
    menu?.hidePopover();
    menu?.previousElementSibling.focus({ preventScroll: true });
    if (step.status !== "possible") {
      this.interrupt(() => this.describeObstacle(step));
      return;
    }
    this.run(async () => {
      this.isSolution &&= this.game.moves[this.game.at + 1]?.step.id === step.id;
      // Play may have taken a step since the click.
      const current = this.game.position.steps.find(({ id, status }) => id === step.id && status === "possible");
      if (current && !(await this.map.takeUnlessBlocked(current))) {
        this.autoplay.pause();
        const { from, to } = this.map.envelope(current);
        return ["unsure", h("p", {}, h("strong", {}, this.wording.title(current) + ". "), `The link between ${Links.link(from, to)} is cut. You can repair links on the map.`)];
      }
      return null;
    });
  }

  showSolution() {
    this.run(async () => {
      const stop = await this.game.follow(this.about.exercise.solution);
      if (stop) {
        throw stop.error || new Error("The solution does not fit this model.");
      }
      this.game.goTo(this.restartIndex());
      this.isSolution = true;
      this.exercise.showChanges();
      this.redo.focus({ preventScroll: true });
      this.exercise.changes.scrollIntoView({ block: "start" });
      const wrong = this.firstForbidden(this.game.moves.length);
      return ["", h("p", {}, h("strong", {}, `The solution has ${count(this.game.moves.length - 1 - this.game.at, this.game.at ? "further step" : "step")}.`), " Press “Next” to take each of them. ",
        wrong ? [`The real protocol does not allow step ${wrong}. `, this.jumpButton(wrong)] : null)];
    });
  }

  /** Pauses Play, whose next step would replace the notice that `notice()` returns. */
  interrupt(notice) {
    return this.run(() => {
      this.autoplay.pause();
      return notice();
    });
  }

  async showLink() {
    await this.interrupt(() => ["", h("p", {}, "This link opens the current state, with its cut links and the steps that led to it."), copyField("Link to this state", this.host.linkTo({ path: this.game.path, cuts: [...this.map.cut] }))]);
    this.caption.querySelector("button").focus({ preventScroll: true });
  }

  // ---- The position

  ensureView() {
    if (!this.view) {
      this.view = this.map.view = new StateView(this.about.settings, this.about.variables, this.game.moves[0].position.state);
      this.nodes.prepend(this.view.element);
    }
  }

  show() {
    const { game, map } = this;
    this.ensureView();
    const focus = this.rememberFocus();
    const { arrivals, delivered } = this.messagesSoFar();
    // In an exercise, a fault that the model leaves out is only a distraction.
    const steps = game.position.steps.filter((step) => !(this.exercise && step.fault && step.status === "bound"));
    const controls = new StepControls({ ...game.position, steps }, this.wording, {
      choose: (step, button) => this.choose(step, button),
      preview: (step) => this.preview(step),
      isBlocked: (step) => this.map.blocks(step),
      keyOf: (step) => (step.message ? map.locate(step).key : null),
      isRepeated: (step) => Boolean(delivered.get(map.locate(step).key)?.includes(step.actor)),
    });
    const isSpent = (key) => controls.isSpent(key, delivered.has(key));
    const inFlight = map.inFlight(game.moves[game.at]);
    // A message that waits behind others or at a cut link is not old, even if Play cannot deliver it yet.
    const queued = new Set(inFlight.filter(({ from, to, isOrdered }) => isOrdered || map.isCut(from, to)).map((message) => map.keyOf(message)));
    const isOld = (key) => (this.autoplay.isOn ? !controls.isAwaited(key) && (!queued.has(key) || isSpent(key)) : isSpent(key));
    this.view.show(game.position.state, game.before, {
      actor: game.lastStep?.actor,
      received: game.lastStep?.message && !game.lastStep.fault ? [game.lastStep.message] : [],
      isOld: (value, message) => isOld(map.keyOf(message)),
      arrival: (value) => arrivals.get(textOf(value)) ?? 0,
      hasCrashed: (name) => this.hasCrashed(name),
      messagesIn: this.messages,
      controlsOfNode: (name) => controls.ofNode(name),
      controlsOfMessage: (value, message) => (map.guesses && message.number > 1 ? null : controls.ofMessage(value, map.keyOf(message))),
    });
    const others = controls.others(this.view.nodes(game.position.state), inFlight.map((message) => map.keyOf(message)));
    fill(this.others, others && [h("h3", {}, this.board.querySelector(":is(.sv, .play-messages) .play-step") ? "Other steps" : "Steps"), others]);
    this.map.show(this.view, game.position);
    this.announcements.show(game.moves.slice(0, game.at + 1));
    // An exercise shows its changed definitions instead, and has no Java.
    this.sourcePanel.show(this.exercise ? null : game.lastStep);
    this.showBar();
    this.showProperties();
    this.showHistory();
    this.showRefused();
    this.restoreFocus(focus);
    this.report();
  }

  /**
   * Returns the order in which the messages of this run were first seen, and the receivers of the messages that stayed in the network
   * after their delivery, by the keys of the messages.
   */
  messagesSoFar() {
    const arrivals = new Map();
    const delivered = new Map();
    const { map } = this;
    this.game.moves.slice(0, this.game.at + 1).forEach((move, at, moves) => {
      move.messages ??= map.inFlight(move).map(({ value }) => textOf(value));
      move.messages.forEach((text) => arrivals.set(text, arrivals.get(text) ?? arrivals.size));
      const key = move.step?.message && map.locate(move.step, at - 1).key;
      if (key && map.copies(move, key) < map.copies(moves[at - 1], key)) {
        delivered.delete(key);
      } else if (key && !move.step.fault) {
        delivered.set(key, [...(delivered.get(key) ?? []), move.step.actor]);
      }
    });
    return { arrivals, delivered };
  }

  /** Returns whether the last step that took a node down was a crash, as opposed to a clean stop. */
  hasCrashed(name) {
    const { moves, at } = this.game;
    return moves.slice(1, at + 1).findLast(({ step }) => step.actor === name && ["crash", "stop"].includes(step.kind))?.step.kind === "crash";
  }

  /** Returns whether the style sheet puts the parts of the playground below each other. */
  get isNarrow() {
    return getComputedStyle(this.board).display === "contents";
  }

  /** Fills the rest of the window, and scales the cards down until all are in view. They do not grow again during a run, so that they stay in place. */
  fit(isFresh) {
    const { screen, nodes, dock, announcements, isNarrow } = this;
    // On a narrow screen, the banners stay in view with the caption, and the cards have the room between those and the controls.
    const home = isNarrow && !this.exercise ? dock : announcements.element;
    if (announcements.current.parentElement !== home) {
      home.prepend(announcements.current);
    }
    screen.style.setProperty("--top", `${Math.ceil(screen.getBoundingClientRect().top + scrollY)}px`);
    announcements.clients.scrollTop = announcements.clients.scrollHeight;
    const frame = nodes.parentElement;
    const bar = screen.firstChild;
    this.zoom = isFresh ? 1 : this.zoom;
    // A reader who presses the buttons on a phone needs them large, and can scroll.
    const room = () => (!isNarrow ? frame.clientHeight : this.zoom === 1 && !this.autoplay.isOn ? Infinity
      : document.documentElement.clientHeight - parseFloat(getComputedStyle(bar).top) - bar.offsetHeight - dock.offsetHeight);
    nodes.style.zoom = this.zoom;
    nodes.classList.remove("stacked");
    while (frame.scrollHeight > room() && this.zoom > MIN_ZOOM) {
      this.zoom = Math.max(MIN_ZOOM, this.zoom - 0.05);
      nodes.style.zoom = this.zoom;
    }
    if (frame.scrollHeight > room()) {
      // If one card is much fuller than the others, the cards need less room below each other.
      const tiled = frame.scrollHeight;
      nodes.classList.add("stacked");
      nodes.classList.toggle("stacked", frame.scrollHeight < tiled);
    }
  }

  showBar() {
    const { at, moves, position, initial } = this.game;
    // A disabled button would lose the focus.
    this.undo.setAttribute("aria-disabled", String(at === 0));
    this.restart.setAttribute("aria-disabled", String(at === this.restartIndex()));
    this.redo.setAttribute("aria-disabled", String(at === moves.length - 1));
    this.undo.textContent = this.isSolution ? "Back" : "Undo";
    this.redo.textContent = this.isSolution ? "Next" : "Redo";
    this.redo.classList.toggle("primary", this.isSolution && at < moves.length - 1);
    this.counter.textContent = this.isSolution ? `Step ${at} of ${moves.length - 1}` : `Step ${at}`;
    if (this.initial) {
      this.initial.value = initial + 1;
    }
    const isStuck = isDeadlock(this.about, position);
    const isViolated = isStuck || this.firstViolation() >= 0;
    const violated = isStuck ? "Deadlock" : position.violated.length ? "Violated" : "Violated earlier";
    const { headline } = this.announcements;
    this.verdict.hidden = (this.propertyRows.length === 0 && !headline && !isStuck) || Boolean(position.problem && !isViolated);
    this.verdict.className = "play-verdict " + (isViolated ? "bad" : this.exercise || headline ? "unsure" : "good");
    this.verdict.textContent = this.exercise
      ? "Broken version" + (isViolated ? ": " + violated.toLowerCase() : "")
      : isViolated ? violated : headline ?? (this.about.unjudged.length ? "Checked properties hold" : "Properties hold");
  }

  showProperties() {
    const { violated, problem } = this.game.position;
    for (const { name, status, details } of this.propertyRows) {
      const first = this.firstViolation(name);
      const isViolated = first >= 0;
      status.className = isViolated ? "bad" : problem ? "play-muted" : "good";
      status.textContent = violated.includes(name) ? "✗ violated" : isViolated ? `✗ violated at step ${first}`
        : problem ? "not checked" : this.about.unjudged.includes(name) ? "✓ checked part holds" : "✓ holds";
      if (details && isViolated) {
        details.open = true;
      }
    }
  }

  showHistory() {
    const { moves, at } = this.game;
    const wrong = this.firstForbidden(moves.length);
    fill(this.history, moves.map(({ step, position }, index) =>
      h("li", { class: index > at ? "undone" : "" },
        h("button", {
          type: "button",
          "data-key": `history ${index}`,
          "aria-current": index === at ? "step" : null,
          tabindex: index === at ? 0 : -1,
          onclick: () => this.goTo(() => index),
          onkeydown: (event) => this.onHistoryKey(event),
        },
        h("span", { class: "play-muted" }, String(index)),
        h("span", {}, step ? this.wording.title(step) : "Initial state",
          index === wrong && wrong > 0 ? h("em", { class: "unsure" }, "The real protocol forbids this step.") : null,
          position.violated.length ? h("em", { class: "bad" }, "Violates " + position.violated.join(", ")) : null)))));
    const current = this.history.children[at];
    this.history.scrollTop = current.offsetTop + current.offsetHeight - this.history.clientHeight + (at < moves.length - 1 ? 48 : 0);
  }

  onHistoryKey(event) {
    const by = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
    if (by) {
      event.preventDefault();
      this.goTo(() => this.game.at + by);
    }
  }

  showRefused() {
    const { refused } = this.game.position;
    this.refusedTitle.textContent = `Steps that are not possible now (${figure(refused.length)})`;
    fill(this.refusedList);
    if (this.refused.open && refused.length) {
      this.refusedList.append(h("li", { class: "play-muted" }, "Each step is shown with the condition in the spec that is false."));
      const byNode = refused.toSorted((one, other) => Boolean(one.message) - Boolean(other.message) || String(one.actor).localeCompare(String(other.actor)));
      appendInPages(this.refusedList, byNode,
        (step) => h("li", {}, step.message ? `${this.wording.name(step)}: ${this.wording.message(step.message)}` : this.wording.title(step), guardsOf([step])),
        (button) => h("li", {}, button));
    }
  }

  // ---- The focus

  rememberFocus() {
    const active = document.activeElement;
    if (!this.board.contains(active) && !this.history.contains(active)) {
      return null;
    }
    const row = active.closest("[data-owner]");
    return {
      isHistory: this.history.contains(active),
      isVisible: active.matches(":focus-visible"),
      key: active.dataset.key,
      owner: row?.dataset.owner,
      messageIndex: [...this.board.querySelectorAll(".of-message")].indexOf(row),
    };
  }

  /** Focuses the same button as before. If it is gone, prefers a step of the same card or message, and then the next message. */
  restoreFocus(focus) {
    if (!focus) {
      return;
    }
    const buttons = [...this.board.querySelectorAll(".play-step")].filter((button) => button.offsetParent);
    const useful = buttons.filter((button) => !button.matches(".idle, .beyond, .refused, .fault"));
    const ownerOf = (button) => button.closest("[data-owner]");
    const messages = [...this.board.querySelectorAll(".of-message")];
    const target = focus.isHistory
      ? this.history.querySelector("[aria-current]")
      : buttons.find((button) => button.dataset.key === focus.key)
        || useful.find((button) => ownerOf(button).dataset.owner === focus.owner)
        || (focus.messageIndex < 0
          ? buttons.find((button) => ownerOf(button).dataset.owner === focus.owner)
          : useful.find((button) => messages.indexOf(ownerOf(button)) >= focus.messageIndex) || useful.findLast((button) => messages.includes(ownerOf(button))))
        || useful[0] || buttons[0] || this.undo;
    target.focus({ preventScroll: !focus.isVisible || this.autoplay.isOn });
  }

  // ---- The caption. A notice is an array of a class and the caption's content.

  say([tone, ...content], withChanges = false) {
    const hadFocus = this.caption.contains(document.activeElement);
    this.tip.hidden = true;
    this.caption.className = "play-caption " + tone;
    fill(this.caption, content.flat());
    // The sentence that gives a caption its tone, such as "Solved!", comes last.
    this.caption.scrollTop = tone && withChanges ? this.caption.scrollHeight : 0;
    if (hadFocus) {
      this.caption.focus({ preventScroll: true });
    }
    const changes = withChanges && this.game.before ? this.wording.changes(this.game.before, this.game.position.state) : [];
    // A screen reader could not keep up with the steps of Play.
    const spoken = this.element.dataset.play === "running" ? [] : [...[...this.caption.children].map((part) => part.textContent), shortened(changes.join("; "), 400)];
    this.announcer.textContent = [...spoken, ...(withChanges ? this.announcements.fresh : [])].join(" ");
  }

  failure(message) {
    return ["bad", h("p", { class: "play-error" }, message)];
  }

  preview(step) {
    if (step && step !== this.previewed) {
      fill(this.tip, this.describeStep(step, "", RANK_NOTES[rankOf(step)]));
    }
    this.previewed = step;
    this.tip.hidden = !step;
  }

  describeStep(step, prefix, note) {
    const meaning = this.wording.meaning(step);
    return [
      h("p", {}, h("strong", {}, prefix + this.wording.title(step)), note ? ` (${note}) ` : " ", h("code", { class: "play-muted" }, this.wording.call(step))),
      meaning ? h("p", { class: "play-meaning" }, meaning) : null,
    ];
  }

  describeObstacle(step) {
    const title = h("strong", {}, this.wording.title(step) + ". ");
    if (!step.status) {
      return ["unsure", h("p", {}, title, "The spec does not allow this step now, because this condition is false:"), guardsOf(step.alternatives)];
    }
    const protocol = this.exercise ? "This version of the protocol" : "The protocol";
    const reason = step.status === "bound"
      ? `${protocol} allows this step, but this small model does not. ${step.why}`
      : `${protocol} allows this step, but this page stores only a part of the model, and that part ends here.`;
    return ["unsure", h("p", {}, title, reason),
      this.exercise && step.status === "bound" ? h("p", {}, "You can solve the exercise without this step.") : this.continuation([...this.game.path, step.id])];
  }

  continuation(path) {
    const command = this.host.commandFor({ path, cuts: [...this.map.cut] });
    return command ? [h("p", { class: "play-meaning" }, "This command continues from here on your computer:"), copyField("Command that continues from here", command)] : [];
  }

  /** Returns the number of the first step before move `end` that the real protocol forbids, or 0 if there is none. */
  firstForbidden(end) {
    return Math.max(0, this.game.moves.slice(0, end).findIndex((move) => move.step?.forbidden));
  }

  isFirstReceipt(index) {
    return this.game.moves.findIndex(({ step }) => step?.message && !step.fault) === index;
  }

  jumpButton(index) {
    return playButton(`Go to step ${index}`, () => this.goTo(() => index), "play-link");
  }

  compareButton() {
    const compare = () => {
      this.exercise.showChanges();
      this.exercise.changes.focus();
    };
    return this.about.exercise.changes.length ? playButton("Compare the definitions", compare, "play-link") : null;
  }

  describePosition() {
    const { position, lastStep, at, path } = this.game;
    const parts = lastStep
      ? this.describeStep(lastStep, `${at}. `, "")
      : position.problem ? [] : [h("p", {}, h("strong", {}, this.exercise ? "Choose a step. " : "Press Play, or choose a step. "), "You decide what happens next, and the spec decides what is possible."),
        this.board.querySelector(".beyond") ? h("p", { class: "play-meaning" }, "A dashed button is a step that you cannot take here. Press it to see why.") : null];
    let tone = "";
    const add = (newTone, ...content) => {
      tone = newTone;
      parts.push(h("p", {}, ...content));
    };
    const copies = (index) => this.map.copies(this.game.moves[index], this.map.locate(lastStep, at - 1).key);
    if (lastStep?.message && !lastStep.fault && !lastStep.idle && this.isFirstReceipt(at) && copies(at) > 0 && (!this.map.guesses || copies(at) >= copies(at - 1))) {
      add("", "The message stays in the network, which may deliver it again.");
    }
    const repeated = lastStep?.idle ? path.lastIndexOf(lastStep.id, at - 1) : -1;
    if (repeated > 0) {
      add("", `This step repeats step ${repeated}. All that it would store or send is already there.`);
    }
    const progress = this.autoplay.describe();
    if (progress) {
      add("", h("em", {}, progress));
    }
    if (lastStep?.why) {
      add("unsure", lastStep.why);
    }
    const wrong = this.firstForbidden(at + 1);
    if (wrong > 0 && wrong === at) {
      add("unsure", h("strong", {}, "The real protocol forbids this step. "), lastStep.forbidden, " ", this.compareButton());
    }
    const names = position.violated.join(" and ");
    if (this.exercise && names) {
      const isSolved = position.violated.includes(this.about.exercise.property);
      add(isSolved && !this.isSolution ? "good" : "unsure",
        h("strong", {}, `${isSolved && !this.isSolution ? "Solved! You have violated" : "This run violates"} ${names} in the broken version. `),
        isSolved ? "" : `The goal is to violate ${this.about.exercise.property}. `,
        wrong ? `The real protocol cannot make this run, because it forbids step ${wrong}. ` : "This run depends on what was changed for the exercise. ",
        wrong && wrong < at ? this.jumpButton(wrong) : wrong ? null : this.compareButton());
    } else if (names) {
      add("bad", h("strong", {}, `This run violates ${names}.`), position.reasons ? h("pre", {}, position.reasons.join("\n")) : null);
    }
    if (position.problem) {
      tone = "bad";
      parts.push(h("p", { class: "play-error" }, position.problem));
    } else if (isDeadlock(this.about, position)) {
      add("bad", h("strong", {}, "Deadlock: the spec allows no step in this state. "), "If it may end here, add CHECK_DEADLOCK FALSE to its configuration.",
        position.refused.length ? " These conditions are false:" : "");
      parts.push(...guardsOf(position.refused.slice(0, MAX_GUARDS_OF_DEADLOCK)));
    } else if (!names && !position.steps.some((step) => rankOf(step) === 0)) {
      const isBounded = position.steps.some((step) => rankOf(step) === 2);
      add(tone, isBounded ? "This model ends here, although the protocol could go on." : "No step can change this state.", at > 0 ? " Undo a step to try another run." : "");
      parts.push(...(isBounded && (!this.exercise || position.steps.some((step) => step.status === "unstored")) ? this.continuation(path) : []));
    }
    return [tone, ...parts];
  }
}
