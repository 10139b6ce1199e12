// Says how far a run has come on the way to the goal, and why Play does not go on. This file does not touch the page.

/** The number of steps without progress after which Play says what holds it up, although it still finds steps to take. */
const MAX_STEPS_WITHOUT_PROGRESS = 30;

/** Returns whether `check` would report a position as a deadlock. A step that changes nothing or violates a constraint is still a step. */
function isDeadlock(about, { steps, violated, problem }) {
  return about.checksDeadlock && steps.length === 0 && violated.length === 0 && !problem;
}

class Progress {
  /** `story` is the Story of the run that `play` plays. */
  constructor(play, story) {
    this.play = play;
    this.game = play.game;
    this.story = story;
    this.stages = play.goal?.stages ?? [];
  }

  get run() {
    return this.game.moves.slice(0, this.game.at + 1);
  }

  /** Returns the numbers of the steps that have passed the stages of the goal. The class GoalSearch counts them in the same way. */
  passed() {
    const numbers = [];
    for (const [at, { step, position }] of this.run.entries()) {
      const fits = (stage) => !stage.step || (numbers.at(-1) !== at && stage.step.split("|").includes(step.action));
      while (step && !step.idle && position.plan.stages[numbers.length] && fits(this.stages[numbers.length])) {
        numbers.push(at);
      }
    }
    return numbers;
  }

  /** Returns the number of the step that reached the goal, or undefined. */
  get reachedAt() {
    return this.passed()[this.stages.length - 1];
  }

  /** Returns what keeps Play from the goal, the most telling first. Each obstacle has a kind, a sentence, and perhaps a step that removes it. */
  obstacles() {
    const { links, scheduler } = this.play;
    const { about, wording } = this.story;
    const { steps, plan } = this.game.position;
    const stage = this.stages[this.passed().length];
    if (stage?.unless && this.story.banners(this.run).some(({ text }) => text.startsWith(stage.unless + ":"))) {
      return [{ kind: "outcome", text: `The outcome “${stage.unless}” rules out the goal in this run.` }];
    }
    const repairs = steps.filter((step) => step.kind === "repair" && !step.idle);
    const down = links.down.map((node) => {
      const step = repairs.find(({ actor }) => actor === node);
      const name = node.replace(/^\d+$/, "Node $&");
      return step && step.status !== "bound"
        ? { kind: "repair", step, text: `${name} is down, and stays down until you choose “${wording.name(step)}” on its card.` }
        : { kind: "down", text: `${name} is down, and this model has no step that restarts it now.` };
    });
    const fault = repairs.find((step) => step.status !== "bound" && !links.down.includes(step.actor));
    const isAutomatic = ({ action, fault, kind }) => !fault && kind !== "repair" && ![about.play.manual, about.play.requests].flat().includes(action);
    const bounded = steps.find((step) => step.status === "bound" && isAutomatic(step));
    const needed = stage?.step?.split("|") ?? [];
    const manual = steps.find((step) => needed.includes(step.action) && rankOf(step) === 0 && !isAutomatic(step) && !plan.requests.includes(step.id));
    const request = scheduler.request();
    return [
      links.cut.size > 0 && steps.some((step) => links.blocks(step) && [...plan.urgent, ...plan.background].includes(step.id))
        && { kind: "cut", text: "A message waits until you repair its link." },
      ...down,
      fault && { kind: "repair", step: fault, text: `A fault lasts until you choose “${wording.title(fault)}”.` },
      manual && { kind: "manual", step: manual, text: `The goal needs the step “${wording.name(manual)}”, which Play leaves to you.` },
      request && { kind: "request", step: request, text: "“Send a request” gives the nodes new work." },
      bounded && { kind: "bound", text: `The bounds of this model do not allow “${wording.title(bounded)}”.` },
      needed.length > 0 && !steps.some((step) => needed.includes(step.action) && rankOf(step) === 0)
        && { kind: "stage", text: `The goal needs the step “${inWords(needed[0])}”, which is not possible now.` },
    ].filter(Boolean);
  }

  /** Returns the beginning of a sentence that says how Play is held up, or an empty text if it is not. */
  delay() {
    const { play, game } = this;
    if (!play.isOn) {
      return play.tiredAt === game.position ? `Play has paused after ${MAX_UNATTENDED_STEPS} steps` : "";
    }
    if (!play.next()) {
      return "Play has nothing to do";
    }
    const since = Math.max(this.passed().at(-1) ?? 0, this.run.findLastIndex(({ step }) => step?.kind === "repair"));
    return play.goal && this.reachedAt === undefined && !play.headsForGoal && game.at - since >= MAX_STEPS_WITHOUT_PROGRESS
      ? `Play has come no nearer in ${game.at - since} steps` : "";
  }

  /** Returns some sentences for the caption, or an empty text. */
  describe() {
    const { play, game, reachedAt } = this;
    const title = `“${play.goal?.title}”`;
    const delay = this.delay();
    const reached = reachedAt === undefined || !play.pathToGoal ? ""
      : reachedAt === game.at ? `Play has reached its goal: ${title}.` : `The goal was reached in step ${reachedAt}.`;
    if (!delay) {
      return reached || (play.headsForGoal && game.at > 0 ? `Play is heading for its goal: ${title}.` : "");
    }
    const isShort = play.goal && reachedAt === undefined;
    const stages = this.stages.length > 1 ? `has passed ${this.passed().length} of the ${this.stages.length} stages of` : "has not reached";
    const reasons = this.obstacles().filter(({ kind }) => isShort || kind !== "bound").slice(0, 2).map(({ text }) => text).join(" ");
    const advice = isShort ? "The goal needs other choices than this run has made. After “Start over”, Play shows them."
      : game.position.steps.some((step) => rankOf(step) === 0) && "You can choose a step yourself.";
    return [reached, delay + (isShort ? `, and ${stages} its goal, ${title}.` : "."), reasons || advice].filter(Boolean).join(" ");
  }
}
