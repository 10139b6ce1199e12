// Plays a playground with the scripts of the page, as a reader does. The class ScriptedReader appends this file to those scripts, runs
// them in Node.js, and answers their questions: each question is a line of the output, and each answer is a line of the input.

/** The number of steps that Play gets after a cut, and again after the request that follows it. */
const STEPS_AFTER_CUT = 40;

/** The number of steps that Play gets after a crash, and again after each piece of its advice. */
const STEPS_AFTER_CRASH = 80;

const MAX_ADVICE = 8;

const answers = require("node:readline").createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** The engine of `lockstep explore`, with a pipe in place of its server. */
class PipedEngine extends LiveEngine {
  async ask(address, body) {
    console.log(body ?? address);
    return JSON.parse((await answers.next()).value);
  }
}

class Reader {
  static async open(source) {
    const reader = new Reader();
    const { about } = source;
    reader.game = new Game(source);
    await reader.game.follow(about.opening);
    reader.view = new StateView(about.settings, about.variables, reader.game.moves[0].position.state);
    reader.links = new Links();
    reader.links.findNodes(reader.view, reader.game.position.state);
    reader.play = new Play(reader.game, reader.links);
    reader.story = new Story(about, new Wording(about, (message) => reader.view.describe(message)), reader.links);
    reader.progress = new Progress(reader.play, reader.story);
    return reader;
  }

  banners() {
    return this.story.banners(this.game.moves.slice(0, this.game.at + 1));
  }

  /** Lets Play run until it pauses or waits, until `isDone()`, or for a number of steps. */
  async watch(steps, isDone) {
    for (let left = steps; left > 0 && !isDone(); left--) {
      const step = this.play.next();
      if (step?.status !== "possible") {
        return;
      }
      await this.play.take(step);
      this.links.findNodes(this.view, this.game.position.state);
    }
  }

  /** Presses Play, and returns the path that it takes. */
  async playToGoal() {
    await this.play.resume(false);
    await this.watch(MAX_UNATTENDED_STEPS, () => this.play.isAtGoal);
    return this.game.path.map(String);
  }

  async follow(path) {
    await this.game.follow(path);
    this.links.findNodes(this.view, this.game.position.state);
  }

  /** Follows a path, takes a crash, and presses Play. Wherever Play does not go on, the reader takes the step that it suggests. */
  async crash(step, path) {
    const { game, links, play, progress } = this;
    links.cut.clear();
    await this.follow([...path, step.id]);
    const run = { step: this.story.wording.call(step), after: path.length - 1, said: [], advice: [] };
    const isReached = () => progress.reachedAt !== undefined;
    let isRuledOut = false;
    const look = () => {
      isRuledOut ||= progress.obstacles()[0]?.kind === "outcome";
      return isReached();
    };
    await play.resume(false);
    for (;;) {
      await this.watch(STEPS_AFTER_CRASH, look);
      if (isReached()) {
        return { ...run, path: game.path.map(String), end: isRuledOut ? ["goal", "outcome"] : ["goal"] };
      }
      // The usual positions lack the steps that a bound stops.
      game.moves[game.at].position = decodePosition(await game.source.ask("all " + pathText(game.path)));
      run.said.push(progress.describe());
      const obstacles = progress.obstacles();
      const remedy = obstacles.find((obstacle) => obstacle.step);
      if (!remedy || run.advice.length === MAX_ADVICE) {
        return { ...run, path: game.path.map(String), end: obstacles.map(({ kind }) => kind) };
      }
      run.advice.push(remedy.kind);
      await game.take(remedy.step);
      links.findNodes(this.view, game.position.state);
      play.stepsLeft = MAX_UNATTENDED_STEPS;
    }
  }

  /** Follows a path, cuts the links of a node, presses Play and then "Send a request", and returns what the reader has seen. */
  async cutOff(node, path) {
    const { game, links, play } = this;
    await this.follow(path);
    links.cut = new Set(links.nodes.filter((other) => other !== node).map((other) => Links.link(node, other)));
    const shown = new Set();
    const timeouts = new Set();
    const unrouted = new Set();
    const look = () => {
      this.banners().forEach(({ text }) => shown.add(text));
      const step = play.next();
      if (step && play.scheduler.timeouts().includes(step)) {
        timeouts.add(step.action);
      }
      if (step?.message && !step.fault && !links.route(step)) {
        unrouted.add(step.action);
      }
      return false;
    };
    for (const withRequest of [false, true]) {
      await play.resume(withRequest);
      await this.watch(STEPS_AFTER_CUT, look);
    }
    look();
    return {
      node,
      after: path.length - 1,
      path: game.path.map(String),
      timeouts: [...timeouts],
      unrouted: [...unrouted],
      shown: [...shown],
      atEnd: this.banners().map(({ text }) => text),
    };
  }
}

async function main() {
  // The view builds a few elements, which nobody looks at here.
  globalThis.document = { createElement: () => ({ append() {}, setAttribute() {}, addEventListener() {} }) };
  document.createElementNS = document.createElement;
  globalThis.ResizeObserver = class {};
  const engine = new PipedEngine();
  engine.about = await engine.ask("about");
  const reader = await Reader.open(engine);
  const toGoal = await reader.playToGoal();
  const opening = engine.about.opening.length;
  const lengths = new Set((await engine.ask("moments")).map((part) => opening + Math.round(part * (toGoal.length - opening))));
  const cuts = [];
  for (const node of [...reader.links.nodes]) {
    for (const length of lengths) {
      cuts.push(await reader.cutOff(node, toGoal.slice(0, length)));
    }
  }
  const crashes = [];
  // A crash in the last step would come after the goal.
  for (const length of new Set([opening + 1, ...lengths].map((each) => Math.max(opening, Math.min(each, toGoal.length - 1))))) {
    const path = toGoal.slice(0, length);
    await reader.follow(path);
    const isFirst = reader.game.moves.every(({ step }) => step?.kind !== "crash");
    for (const step of reader.game.position.steps.filter(({ kind, idle }) => isFirst && kind === "crash" && !idle)) {
      crashes.push(await reader.crash(step, path));
    }
  }
  console.log(JSON.stringify({ toGoal, cuts, crashes }));
}

main();
