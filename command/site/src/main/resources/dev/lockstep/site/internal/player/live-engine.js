// The source of positions that asks the server of `lockstep explore`.

class LiveEngine {
  base = "";

  /** Returns a source for the server from which the page came. `base` is the folder of the playground on it. */
  static async connect(base = "") {
    const engine = new LiveEngine();
    engine.base = base;
    engine.about = await engine.ask("about");
    return engine;
  }

  async position(path) {
    const json = await this.ask("position", pathText(path));
    return { ...decodePosition(json), problem: json.problem };
  }

  code() {
    return this.ask("position", "code");
  }

  normalRun() {
    return this.ask("position", "normal-run");
  }

  pathToGoal() {
    return this.ask("position", "goal");
  }

  async ask(address, body) {
    let response;
    try {
      response = await fetch(this.base + address, body === undefined ? {} : { method: "POST", body });
    } catch {
      throw new Error("The server does not answer. If you have stopped “lockstep explore”, start it again and open the address that it prints.");
    }
    if (!response.ok) {
      throw new Error(await response.text());
    }
    return response.json();
  }
}
