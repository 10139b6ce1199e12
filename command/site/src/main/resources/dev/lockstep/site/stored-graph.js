// Reads the stored graph of a playground, which GraphEncoder.java writes, and answers the player's questions from it.

/** Returns a position whose values are those of values.js, given one whose values are indexes into a table. */
function decodePosition(json, values = new Values(json)) {
  const decodeCall = (call) => ({
    ...call,
    args: call.args.map((index) => values.get(index)),
    message: call.message === null ? null : values.get(call.message),
  });
  const [urgent, background, requests, facts, stages] = values.get(json.plan).parts;
  const ids = (list) => list.parts.map((id) => unquoted(id.text));
  return {
    state: json.state.map((index) => values.get(index)),
    steps: json.steps.map((step) => ({
      ...decodeCall(step),
      outcome: step.outcome.map(({ name, value }) => ({ name, value: values.get(value) })),
    })),
    refused: json.refused.map(decodeCall),
    violated: json.violated,
    reasons: json.reasons,
    plan: { urgent: ids(urgent), background: ids(background), requests: ids(requests), facts: facts.parts, stages: stages.parts.map(({ text }) => text === "TRUE") },
  };
}

class StoredGraph {
  /** Loads a graph file. It is a script, because a page that is opened from a file may not fetch other files. */
  static async load(url) {
    const script = document.createElement("script");
    script.src = url;
    await new Promise((resolve, reject) => {
      script.onload = resolve;
      script.onerror = () => reject(new Error(`The file ${url} cannot be loaded.`));
      document.head.append(script);
    }).finally(() => script.remove());
    return StoredGraph.unpack(script.graph);
  }

  /** Returns the graph whose JSON has been compressed and written in Base64. */
  static async unpack(text) {
    const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
    return new StoredGraph(await new Response(stream).json());
  }

  constructor(json) {
    this.json = json;
    this.about = json.about;
    this.values = new Values(json);
    // For each state: the indexes of its values, and for each of its moves the target, or null if there is none.
    this.states = [];
    this.targets = [];
    const parents = [];
    const lastValues = json.columns.map(() => 0);
    const lastTargets = json.moves.map(() => 0);
    let next = 0;
    json.movesOfStates.forEach((moves, state) => {
      this.states.push(json.columns.map((column, slot) =>
        (column[state] === null ? this.states[parents[state]][slot] : (lastValues[slot] += column[state]))));
      this.targets.push(moves.map((move) => {
        const step = json.moves[move].step;
        if (step.status === "bound" || step.idle) {
          return step.status === "bound" ? null : state;
        }
        const difference = json.targets[next++];
        if (difference === null) {
          return null;
        }
        lastTargets[move] += difference;
        parents[lastTargets[move]] ??= state;
        return lastTargets[move];
      }));
    });
  }

  async code() {
    return this.about.code;
  }

  async normalRun() {
    return this.about.normalRun;
  }

  async pathToGoal() {
    return this.about.pathToGoal;
  }

  /** Returns the position at the end of a path, which is the index of an initial state followed by the ids of steps. */
  async position(path) {
    const { initial, moves, movesOfStates, refusals, refusalsOfStates, violatedInStates } = this.json;
    if (!Object.hasOwn(initial, path[0])) {
      throw new Error("This page stores no such initial state.");
    }
    let { target: state, violated } = initial[path[0]];
    for (let number = 1; number < path.length; number++) {
      const at = movesOfStates[state].findIndex((move) => moves[move].step.id === path[number]);
      if (at < 0 || moves[movesOfStates[state][at]].step.status === "bound") {
        throw new Error(`Step ${number} is not possible in this model.`);
      }
      if (this.targets[state][at] === null) {
        throw new Error(`Step ${number} leaves the part of the model that this page stores.`);
      }
      violated = moves[movesOfStates[state][at]].violated;
      state = this.targets[state][at];
    }
    return decodePosition({
      state: this.states[state],
      plan: this.json.plans[state],
      steps: movesOfStates[state].map((move, at) => {
        const step = moves[move].step;
        return step.status === "possible" && this.targets[state][at] === null ? { ...step, status: "unstored" } : step;
      }),
      refused: refusalsOfStates[state].map((refusal) => refusals[refusal]),
      violated: [...new Set([...(violatedInStates[state] ?? []), ...violated])],
    }, this.values);
  }
}
