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

  /** Finds the nodes of a state. There are none if the state has no map. */
  findNodes(view, state) {
    const cards = view.cards(state);
    // A card that has only buttons, such as that of the environment, is no node of the network.
    const endpoints = [...view.network.routes.values()].flatMap(({ from, to }) => [from, to]);
    const names = view.nodes(state).filter((name) => cards.get(name).values.size > 0 || view.layout.known.has(name) || endpoints.includes(name));
    this.view = view;
    this.down = names.filter((name) => view.layout.isDown(cards.get(name), view.layout.forms(cards.get(name))));
    this.nodes = names.length < 2 || names.length > MAX_MAP_NODES || view.network.holders(state).length === 0 ? [] : names;
  }

  /** Returns the sender, the receiver and the type of the message that a step delivers, or null. */
  envelope(step) {
    if (step.observedRoute || !step.message || step.fault) {
      return step.observedRoute ?? null;
    }
    const { from = this.senderOf(step.message), to = step.actor, type } = this.view.network.envelope(step.message);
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

  /** Returns the node whose step put a message into the network. Some messages do not name their sender. */
  senderOf(message) {
    const { moves, at } = this.game;
    const has = (move) => (move.network ??= new Set(this.view.messages(move.position.state).map(textOf))).has(textOf(message));
    const before = moves.findLastIndex((move, index) => index <= at && !has(move));
    return moves[before + 1]?.step?.actor;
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
    const isUnknown = game.source.about.guessesActors && this.cut.size > 0 && !step.fault && !this.route(step);
    await game.take(step);
    if (isUnknown) {
      const [before, after] = [game.before, game.position.state].map((state) => this.view.network.find(state, new Set(this.nodes)));
      const taken = [...before].filter(([id, { to, copies }]) => to === step.actor && (after.get(id)?.copies ?? 0) < copies);
      step.observedRoute = taken.map(([, message]) => message).find(({ from, to }) => this.isCut(from, to));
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
