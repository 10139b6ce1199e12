// Chooses the steps that Play takes. This file does not touch the page.

/** The number of steps for which a step may stay possible before it takes precedence over all others. */
const MAX_WAIT = 30;

/** Returns whether a step has the name that a rule gives, and begins with the given arguments. */
function isStepOf(rule, args, step) {
  return rule.step.split("(")[0].split("|").includes(step.action) && args.every((value, at) => step.args[at] && same(value, step.args[at]));
}

/** Returns the instances of the rules of some kinds that hold in a position. The class Rules computes them. */
function instancesOf(about, position, ...kinds) {
  return (about.play.rules ?? []).flatMap((rule, index) => (kinds.includes(rule.as) ? position.plan.facts[index].parts : [])
    .map(({ parts: [args, values, version, cut] }) => ({ rule, args: args.parts, values: values.parts, version: version.parts, cut: cut.parts })));
}

/** The largest number of nodes for which the links can be told apart. */
const MAX_MAP_NODES = 8;

/** The nodes of the map and its cut links. A cut link only delays its messages, so the run remains one of the spec. */
class Links {
  cut = new Set();
  nodes = [];
  /** The links that a message is known to cross, and those that the address cuts. */
  known = new Set();
  /** The names of the cards whose nodes are down. */
  down = [];
  /** The run, which Play sets. */
  game = null;

  static link(one, other) {
    return [one, other].sort().join(" and ");
  }

  isCut(one, other) {
    return this.cut.has(Links.link(one, other));
  }

  /** Returns whether the spec leaves it to the page to find out who sends and receives its messages. */
  get guesses() {
    return Boolean(this.game?.source.about.guessesActors);
  }

  /** Finds the nodes of a state. There are none if the state has no map. */
  findNodes(view, state) {
    this.view = view;
    const cards = view.cards(state);
    (this.guesses ? this.game.moves : []).forEach((move, at) => {
      // A step that names no message can still take one from a channel, which takeUnlessBlocked notices.
      move.routes ??= [...move.position.steps.map((step) => this.envelope(step, at)),
        ...this.inFlight(move).filter(({ from, to, keys, isOrdered }) => (isOrdered || keys.length > 1) && cards.has(from) && cards.has(to))];
      move.routes.filter((route) => route && route.from !== route.to).forEach(({ from, to }) => this.known.add(Links.link(from, to)));
    });
    // A card that has only buttons, such as that of the environment, is no node of the network.
    const endpoints = [...view.network.routes.values()].flatMap(({ from, to }) => [from, to]);
    const carded = view.nodes(state).filter((name) => cards.get(name).values.size > 0 || view.layout.known.has(name) || endpoints.includes(name));
    const names = [...new Set([...carded, ...[...this.known].flatMap((link) => link.split(" and "))])];
    this.down = carded.filter((name) => view.layout.isDown(cards.get(name), view.layout.forms(cards.get(name))));
    this.nodes = (this.guesses ? this.known.size === 0 : names.length < 2) || names.length > MAX_MAP_NODES || view.network.holders(state).length === 0 ? [] : names;
  }

  /** Returns the messages in flight after a move. */
  inFlight(move) {
    return (move.inFlight ??= [...this.view.network.find(move.position.state, new Set(this.view.nodes(move.position.state))).values()]);
  }

  /** Returns the text that identifies a message in flight. In a user's spec, equal messages may be in different channels. */
  keyOf(message) {
    return this.guesses ? message.id : textOf(message.value);
  }

  copies(move, key) {
    move.byKey ??= Map.groupBy(this.inFlight(move), (message) => this.keyOf(message));
    return (move.byKey.get(key) ?? []).reduce((sum, message) => sum + message.copies, 0);
  }

  /** Returns the `key` of the message of a step after move `at`, and the `keys` of its channel. If the channel is unknown, no message has that key. */
  locate({ message, channel = "", actor }, at = this.game.at) {
    // A channel is a path such as /1/"a"/"b" or /1/<<a, b>>, whose first part stands for the variable.
    const path = channel.replace(/<<|>>|"/g, "").split(/\/|, /).slice(2);
    const equal = (this.guesses ? this.inFlight(this.game.moves[at]) : [])
      .filter(({ value, keys, number }) => number < 2 && same(value, message) && path.every((key, index) => key === keys[index]));
    const found = equal.length > 1 ? equal.filter(({ to }) => to === actor) : equal;
    return found.length === 1 ? { key: found[0].id, keys: found[0].keys } : { key: textOf(message), keys: [] };
  }

  /** Returns the sender, the receiver and the type of the message that a step after move `at` delivers, or null. */
  envelope(step, at = this.game.at) {
    if (step.observedRoute || !step.message || step.fault) {
      return step.observedRoute ?? null;
    }
    const { key, keys } = this.locate(step, at);
    const ends = keys.length === 2 && keys.every((end) => this.view.layout.known.has(end)) ? keys : [];
    const { from = this.senderOf(key, at), to = step.actor, type } = this.view.network.envelope(step.message, ends);
    return from && to ? { from, to, type } : null;
  }

  /** Returns the envelope of a step if both of its ends are on the map, and otherwise null. */
  route(step) {
    const envelope = this.envelope(step);
    return this.nodes.includes(envelope?.from) && this.nodes.includes(envelope.to) ? envelope : null;
  }

  /** Returns the node whose links are exactly the cut ones, or undefined. It cannot reach a node that the map lacks either. */
  get cutOffNode() {
    const alone = this.nodes.filter((node) => this.nodes.every((other) => other === node || this.isCut(node, other)));
    return alone.length === 1 && this.cut.size === this.nodes.length - 1 ? alone[0] : undefined;
  }

  /** Returns the node whose step put a message into the network, if that is known. Some messages do not name their sender. */
  senderOf(key, at) {
    const { moves } = this.game;
    const before = moves.findLastIndex((move, index) => index <= at && this.copies(move, key) === 0);
    const sends = moves.slice(before + 1, at + 1).filter((move, index) => index === 0 || this.copies(move, key) > this.copies(moves[before + index], key));
    return this.guesses && new Set(sends.map(({ step }) => step?.actor)).size > 1 ? undefined : sends[0]?.step?.actor;
  }

  blocks(step) {
    const { from, to } = (this.cut.size > 0 && this.envelope(step)) || {};
    return from !== to && (this.isCut(from, to) || [from, to].includes(this.cutOffNode));
  }

  /**
   * Takes a step unless it receives a message over a cut link, and returns whether it did. If a spec declares no routes, this may only
   * become clear after the step, which is then taken back.
   */
  async takeUnlessBlocked(step) {
    const { game } = this;
    if (this.blocks(step)) {
      return false;
    }
    const isUnknown = this.guesses && this.cut.size > 0 && !step.fault && !this.route(step);
    await game.take(step);
    if (isUnknown) {
      const [before, after] = game.moves.slice(game.at - 1);
      step.observedRoute = this.inFlight(before).find(({ id, from, to }) => this.isCut(from, to) && this.copies(after, id) < this.copies(before, id) && to === step.actor);
      if (step.observedRoute) {
        game.moves.splice(game.at--);
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the links that an instance of a rule names are all cut, or end at one of the nodes `silent`. They lead from one node to
   * another, or to a set of others.
   */
  severs([one, others], silent = []) {
    const links = (others.parts ?? [others]).map((other) => [plainText(one), plainText(other)]);
    return links.length > 0 && links.every((ends) => this.isCut(...ends) || ends.some((end) => silent.includes(end)));
  }
}

/**
 * A fair scheduler. It follows the order of the position's plan, with two exceptions: a step that has waited too long goes first, and in a
 * state that comes back, the steps take turns. The choice depends only on the run so far and on the cut links.
 */
class Scheduler {
  /** `network` is a Links. */
  constructor(game, network) {
    this.game = game;
    this.about = game.source.about;
    this.network = network;
  }

  /** Returns the next step, or undefined if there is nothing to do. A step that the page does not store is the last resort. */
  next() {
    const { position, moves, at } = this.game;
    const planned = ({ plan }) => [...plan.urgent, ...plan.background];
    const stateOf = (move) => (move.text ??= move.position.state.map(textOf).join());
    const takenHere = moves.slice(1, at + 1).filter((ignored, index) => stateOf(moves[index]) === stateOf(moves[at]));
    const overdue = ({ id }) => Math.max(MAX_WAIT,
      at - moves.findLastIndex((move, index) => index <= at && (move.step?.id === id || !planned(move.position).includes(id))));
    return this.best([...this.steps(planned(position)), ...this.timeouts()].filter((step) => !this.network.blocks(step)),
      (step) => [-overdue(step), Number(!position.plan.urgent.includes(step.id)), takenHere.filter((move) => move.step.id === step.id).length]);
  }

  /** Returns the steps that are due because a node cannot hear another. It cannot tell a cut link from a node that is down. */
  timeouts() {
    const { position } = this.game;
    return instancesOf(this.about, position, "timeout")
      .map(({ rule, args, cut }) => (rule.cut ? { rule, args, cut } : { rule, args: args.slice(0, -1), cut: [args[0], args.at(-1)] }))
      .filter(({ cut }) => this.network.severs(cut, this.network.down))
      .flatMap(({ rule, args }) => position.steps.filter((step) => step.status !== "bound" && !step.idle && isStepOf(rule, args, step)));
  }

  /** Returns a request, or undefined if none is possible. The actions take turns, and so do the arguments of each. */
  request() {
    const { position, moves, at } = this.game;
    const sent = (member, value) => moves.slice(1, at + 1).filter((move) => move.step[member] === value).length;
    return this.best(this.steps(position.plan.requests).filter((step) => !this.network.blocks(step)),
      ({ action, id }) => [sent("action", action), this.about.play.requests.indexOf(action), sent("id", id)]);
  }

  steps(ids) {
    const byId = new Map(this.game.position.steps.map((step) => [step.id, step]));
    return ids.map((id) => byId.get(id));
  }

  best(steps, rankOfStep) {
    return steps.map((step) => [[rankOf(step), ...rankOfStep(step)], step]).sort(([one], [other]) => compareNumbers(one, other))[0]?.[1];
  }
}

/** The number of steps after which Play pauses, because a run without end would fill the memory. */
const MAX_UNATTENDED_STEPS = 200;

/** Play without its clock and buttons. It follows the normal run or the path to the goal while it can, and otherwise the scheduler. */
class Play {
  constructor(game, links) {
    this.game = game;
    this.links = links;
    links.game = game;
    this.goal = game.source.about.goal;
    this.scheduler = new Scheduler(game, links);
    this.isOn = false;
    // The steps of the normal run, once the reader has asked for it.
    this.script = [];
    // The position in which Play paused because it had taken MAX_UNATTENDED_STEPS steps.
    this.tiredAt = null;
  }

  /** Returns whether all steps so far are those of the normal run. */
  get followsScript() {
    return this.script.length > 0 && this.game.path.slice(1).every((id, at) => this.script[at]?.id === id);
  }

  /** Returns whether the run so far lies on the path to the goal. A cut link changes what the nodes do, so the path no longer applies. */
  get headsForGoal() {
    return !this.followsScript && this.links.cut.size === 0 && this.game.path.every((id, at) => this.pathToGoal?.[at] === String(id));
  }

  get isAtGoal() {
    return this.headsForGoal && this.game.at === this.pathToGoal.length - 1;
  }

  /** Switches Play on. If there is nothing else to do, it begins with a request. */
  async resume(withRequest) {
    this.pathToGoal ??= this.goal && await this.game.source.pathToGoal();
    this.isOn = true;
    this.stepsLeft = MAX_UNATTENDED_STEPS;
    this.wantsRequest = withRequest || !this.usual();
  }

  pause() {
    this.isOn = false;
    this.wantsRequest = false;
  }

  usual() {
    const id = this.followsScript ? this.script[this.game.at]?.id : this.headsForGoal && this.pathToGoal[this.game.at + 1];
    const [scripted] = this.scheduler.steps([id]);
    return scripted && !this.links.blocks(scripted) ? scripted : this.scheduler.next();
  }

  /** Returns the step that Play takes next, or undefined if it is paused or has nothing to do. */
  next() {
    // A request waits for the urgent steps, because a stored graph has few runs in which it does not.
    const request = this.wantsRequest ? this.scheduler.request() : undefined;
    const usual = this.isOn ? this.usual() : undefined;
    const { urgent, requests } = this.game.position.plan;
    return request && !urgent.includes(usual?.id) && !requests.includes(usual?.id) ? request : usual;
  }

  /** Takes a step, and pauses where the reader should have a look: at the first violation, and at the end of a prepared run. */
  async take(step) {
    const { game } = this;
    const isRequest = game.position.plan.requests.includes(step.id);
    if (!(await this.links.takeUnlessBlocked(step))) {
      const other = this.next();
      return other?.status === "possible" ? this.take(other) : undefined;
    }
    this.wantsRequest &&= !isRequest;
    this.tiredAt = this.stepsLeft === 1 ? game.position : null;
    const isFirstViolation = game.moves.findIndex(({ position }) => position.violated.length > 0) === game.at;
    const isNotable = this.headsForGoal ? this.isAtGoal && this.goal.pauses : isFirstViolation || (this.followsScript && game.at === this.script.length);
    if (--this.stepsLeft === 0 || isNotable) {
      this.pause();
    }
  }
}

/** Compares two lists of numbers by their first difference. */
function compareNumbers(one, other) {
  return one.map((number, at) => number - other[at]).find(Boolean) ?? 0;
}
