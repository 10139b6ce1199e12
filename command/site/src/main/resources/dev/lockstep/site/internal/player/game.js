// The steps that the reader has taken, with undo and redo. This file does not touch the page.

/** Returns the text of a path in a link or a command, such as "0.k3f9.a81c". */
function pathText(path) {
  return path.join(".");
}

/** Returns the path that a text describes. Only a source can tell whether the path is valid. */
function parsePath(text) {
  const [initial, ...steps] = text.split(".");
  return [/^\d{1,9}$/.test(initial) ? Number(initial) : -1, ...steps];
}

/** A run of a source, which is a StoredGraph or a LiveEngine. */
class Game {
  constructor(source) {
    this.source = source;
    this.initial = 0;
    // The initial position, and then each step with the position after it. The moves after `at` have been undone.
    this.moves = [];
    this.at = 0;
    // The ids of the steps that follow the last move in a run which the source does not allow. A later version of the spec may allow them.
    this.tail = [];
  }

  get position() {
    return this.moves[this.at].position;
  }

  /** Returns the step that led to the current position, or null in an initial state. */
  get lastStep() {
    return this.moves[this.at].step;
  }

  /** Returns the state before the last step, or null in an initial state. */
  get before() {
    return this.at === 0 ? null : this.moves[this.at - 1].position.state;
  }

  get path() {
    return [this.initial, ...this.moves.slice(1, this.at + 1).map((move) => move.step.id)];
  }

  /** Begins a new run. If the source fails, the old run remains. */
  async start(initial) {
    this.moves = [{ step: null, position: await this.source.position([initial]) }];
    this.initial = initial;
    this.tail = [];
    this.at = 0;
  }

  /** Takes a step. The undone moves are discarded, unless the step is the first of them. */
  async take(step) {
    if (this.moves[this.at + 1]?.step.id !== step.id) {
      const position = await this.source.position([...this.path, step.id]);
      this.moves.splice(this.at + 1, Infinity, { step, position });
      this.tail = [];
    }
    this.at++;
  }

  goTo(index) {
    this.at = Math.max(0, Math.min(index, this.moves.length - 1));
  }

  /**
   * Plays the longest valid prefix of a path. Returns null if that is the whole path. Otherwise returns the number of the first step that
   * was not taken (0 for the initial state), the step if this model knows it, and the source's error if there was one.
   */
  async follow([first, ...ids]) {
    const initial = Number(first);
    try {
      await this.start(initial < 0 ? 0 : initial);
    } catch (error) {
      await this.start(0);
      return { number: 0, error };
    }
    if (initial < 0) {
      return { number: 0 };
    }
    for (const id of ids) {
      const step = this.position.steps.find((candidate) => candidate.id === id);
      if (step?.status !== "possible") {
        return { number: this.at + 1, step };
      }
      try {
        await this.take(step);
      } catch (error) {
        return { number: this.at + 1, error };
      }
    }
    return null;
  }
}
